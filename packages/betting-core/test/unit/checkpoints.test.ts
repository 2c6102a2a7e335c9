// The form of signed checkpoints and their keys, and the handover from one key to the next.

import { generateKeyPairSync, hash, sign } from "node:crypto";
import { expect, test } from "vitest";
import { openCheckpoint, signedCheckpoint, toBase64, verifierKey, verifyHandovers } from "../../src/index.ts";

const zeros = (count: number) => new Uint8Array(count);
const ROOT = toBase64(zeros(32));
const BODY = `book\n7\n${ROOT}\n`;
const [first, second, third] = [signer(), signer(), signer()];
const NOTE = first.note(BODY);
const witness = (bytes: number) => `\u2014 witness ${toBase64(zeros(bytes))}\n`;

function signer() {
  const { publicKey, privateKey } = generateKeyPairSync("ed25519");
  const key = verifierKey("book", publicKey.export({ type: "spki", format: "der" }).subarray(-32));
  const signed = (text: string) => sign(null, Buffer.from(text), privateKey);
  return {
    key,
    note: (body: string) => signedCheckpoint(body, key, signed(body)),
    handsTo: (next: string) => ({ key, handover: toBase64(signed(`quorumbook hands over to\n${next}\n`)) }),
  };
}

/** A key whose id is right, whatever else is wrong with it. */
function keyWith(name: string, type: number, length: number): string {
  const typed = Uint8Array.of(type, ...zeros(length));
  return `${name}+${hash("sha256", Buffer.concat([Buffer.from(`${name}\n`), typed])).slice(0, 8)}+${toBase64(typed)}`;
}

test.each([
  ["no final line break", `${NOTE.trimEnd()} `],
  ["a space in its origin", first.note(`my book\n7\n${ROOT}\n`)],
  ["a negative size", first.note(`book\n-7\n${ROOT}\n`)],
  ["a short root", first.note(`book\n7\n${toBase64(zeros(31))}\n`)],
  ["a fourth line", first.note(`${BODY}more\n`)],
  ["a signature that is not base64", `${NOTE}\u2014 witness A\n`],
  ["a key id without a signature", NOTE + witness(4)],
  ["101 signatures", NOTE + witness(5).repeat(100)],
])("a note with %s is malformed", async (_, note) => {
  expect(await openCheckpoint(note, first.key)).toBe("malformed");
});

test("a note may have 100 signatures", async () => {
  expect(await openCheckpoint(NOTE + witness(5).repeat(99), first.key)).toEqual({
    origin: "book",
    size: 7,
    root: zeros(32),
  });
});

test.each([
  ["another owner", "unknown_key", keyWith("book", 1, 32)],
  ["a space in its name", "malformed", keyWith("my book", 1, 32)],
  ["another algorithm", "malformed", keyWith("book", 2, 32)],
  ["31 bytes", "malformed", keyWith("book", 1, 31)],
  ["an id that is not hexadecimal", "malformed", first.key.replace("+", "+zz")],
  ["the id of another name", "malformed", `other-${first.key}`],
])("a key with %s gives %s", async (_, fault, key) => {
  expect(await openCheckpoint(NOTE, key)).toBe(fault);
});

test.each<[string, (...values: never[]) => unknown, unknown[]]>([
  ["body must be a string", signedCheckpoint, [7, first.key, zeros(64)]],
  ["key must be a string", signedCheckpoint, [BODY, 7, zeros(64)]],
  ["signature must be a Uint8Array", signedCheckpoint, [BODY, first.key, "signed"]],
  ["not a verifier key", signedCheckpoint, [BODY, "book", zeros(64)]],
  ["name must be a string", verifierKey, [7, zeros(32)]],
  ["not a name and key", verifierKey, ["my book", zeros(32)]],
  ["key of Ed25519", verifierKey, ["book", zeros(31)]],
  ["note must be a string", openCheckpoint, [7, first.key]],
  ["trusted must be a string", verifyHandovers, [7, { key: first.key }]],
])("a caller's mistake is named: %s", async (message, called, values) => {
  await expect(Promise.resolve().then(() => Reflect.apply(called, undefined, values))).rejects.toThrow(
    message,
  );
});

test("whoever trusts one key of a chain of handovers can trust its last", async () => {
  const keys = { key: third.key, retired: [first.handsTo(second.key), second.handsTo(third.key)] };
  for (const { key } of [first, second, third]) expect(await verifyHandovers(key, keys)).toBe(true);
});

test.each([
  ["comes from a stranger", second.key, third.handsTo(second.key)],
  ["names another successor", second.key, first.handsTo(third.key)],
  ["is not base64", second.key, { key: first.key, handover: "?" }],
  ["comes from no key", second.key, { ...first.handsTo(second.key), key: "book" }],
  ["leads to no key", "book", first.handsTo("book")],
])("a handover that %s proves nothing", async (_, key, retired) => {
  expect(await verifyHandovers(first.key, { key, retired: [retired] })).toBe(false);
});
