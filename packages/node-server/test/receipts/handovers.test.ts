import { betId, openBookmaker, type Receipt, verifyHandovers, verifyReceipt } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import { Notary } from "../../src/features/receipts/notary.ts";
import {
  nextReceiptKeyFile,
  publicKeyIn,
  receiptKeyFile,
  receiptKeyFor,
  receiptKeyOf,
  retiredIn,
  verifierKeyOf,
} from "../../src/security/receipt-key.ts";

const keysIn = (pem: string) => ({ key: verifierKeyOf(receiptKeyOf(pem), "house"), retired: retiredIn(pem) });
const first = receiptKeyFile(receiptKeyFor("house", "a secret"), "house");
const second = nextReceiptKeyFile(first, "a restored book keeps the name in its file");
const third = nextReceiptKeyFile(second, "house");

test("the present key follows from each earlier one", async () => {
  for (const pem of [first, second, third])
    expect(await verifyHandovers(keysIn(pem).key, keysIn(third))).toBe(true);
  expect(publicKeyIn(keysIn(first).key).export({ format: "jwk" }).x).toBe(
    receiptKeyOf(first).export({ format: "jwk" }).x,
  );
});

test("no key follows from a later one, past a gap, or without its handover", async () => {
  const [trusted, { key, retired }] = [keysIn(first).key, keysIn(third)];
  const rival = keysIn(nextReceiptKeyFile(first, "house"));
  expect(await verifyHandovers(key, keysIn(second))).toBe(false);
  expect(await verifyHandovers(keysIn(second).key, rival)).toBe(false);
  expect(await verifyHandovers(trusted, { key, retired: retired.slice(0, 1) })).toBe(false);
  expect(await verifyHandovers(trusted, { key: rival.key, retired })).toBe(false);
  for (const handover of ["", "?"])
    expect(await verifyHandovers(trusted, { key, retired: [{ key: trusted, handover }] })).toBe(false);
});

async function receiptUnder(pem: string): Promise<Receipt> {
  const book = openBookmaker({ welcomeCents: 100 });
  book.bet({
    customer: "ann",
    question: book.ask({ text: "Rain?", answers: ["Yes", "No"] }),
    pick: "Yes",
    stakeCents: 100,
  });
  const notary = new Notary({
    book: () => book.core,
    key: receiptKeyOf(pem),
    retired: retiredIn(pem),
    origin: "house",
    now: () => 0,
  });
  return (await notary.receipt(betId(1)))!;
}

test("a receipt verifies with any key that was kept, and says which has signed it", async () => {
  const receipt = await receiptUnder(third);
  for (const pem of [first, second])
    expect(await verifyReceipt(receipt, keysIn(pem).key)).toMatchObject({
      valid: true,
      signedBy: keysIn(third).key,
    });
  expect(await verifyReceipt(receipt, keysIn(third).key)).not.toHaveProperty("signedBy");
  expect(await receiptUnder(first)).not.toHaveProperty("keys");
});

test("the thief of an earlier key makes no receipt for a later one, whatever handovers it carries", async () => {
  const forged = await receiptUnder(nextReceiptKeyFile(first, "house"));
  const key = forged.keys?.key;
  for (const keys of [
    forged.keys,
    keysIn(third),
    { ...keysIn(third), key },
    { key, retired: [null] },
    { key },
    null,
  ])
    expect(await verifyReceipt({ ...forged, keys } as Receipt, keysIn(second).key)).toEqual({
      valid: false,
      fault: "unknown_key",
    });
});
