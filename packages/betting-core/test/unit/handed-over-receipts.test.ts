// A receipt that a later key has signed, checked by somebody who has saved an earlier one.

import { generateKeyPairSync, sign } from "node:crypto";
import { expect, test } from "vitest";
import {
  betId,
  checkpointBody,
  makeReceipt,
  type Receipt,
  signedCheckpoint,
  toBase64,
  verifierKey,
  verifyReceipt,
} from "../../src/index.ts";
import { deskWith, match, RESULT } from "../contract/desk.ts";

function signer() {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const key = verifierKey("book", publicKey.export({ type: "spki", format: "der" }).subarray(-32));
  return { key, signed: (text: string) => sign(null, Buffer.from(text), privateKey) };
}

const [saved, later] = [signer(), signer()];
const WORDS = `quorumbook hands over to\n${later.key}\n`;
const HANDOVER = { key: saved.key, handover: toBase64(saved.signed(WORDS)) };
const chainOf = (length: number) => [
  ...Array.from({ length: length - 1 }, () => ({ key: "older", handover: "" })),
  HANDOVER,
];

function verdictWith(retired: unknown, trusted = saved.key) {
  const desk = deskWith(match([RESULT]));
  desk.place(1, 1, 100);
  const { history } = desk.book;
  const body = checkpointBody({ origin: "book", size: history.size, root: history.root() });
  const receipt = makeReceipt(
    desk.book,
    betId(1),
    history.size,
    signedCheckpoint(body, later.key, later.signed(body)),
  );
  return verifyReceipt({ ...receipt, keys: { key: later.key, retired } } as Receipt, trusted);
}

test("the verdict names the key that has signed, if that is not the given one", async () => {
  expect(await verdictWith(chainOf(256))).toMatchObject({ valid: true, signedBy: later.key });
  expect(await verdictWith([HANDOVER], later.key)).not.toHaveProperty("signedBy");
});

test.each([
  [
    "a handover that the later key has signed itself",
    [{ ...HANDOVER, handover: toBase64(later.signed(WORDS)) }],
  ],
  ["a handover without a key", [{ handover: "" }, HANDOVER]],
  ["a key without its handover", [{ key: "older" }, HANDOVER]],
  ["257 handovers", chainOf(257)],
  ["no list of handovers", null],
])("with %s, the later key stays unknown", async (_, retired) => {
  expect(await verdictWith(retired)).toEqual({ valid: false, fault: "unknown_key" });
});
