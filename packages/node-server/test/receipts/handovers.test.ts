import { verifyHandovers } from "@quorumbook/betting-core";
import { expect, test } from "vitest";
import {
  nextReceiptKeyFile,
  publicKeyIn,
  receiptKeyFile,
  receiptKeyFor,
  receiptKeyOf,
  retiredIn,
  verifierKeyOf,
} from "../../src/receipts/receipt-key.ts";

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
