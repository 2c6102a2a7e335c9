// The secret part of a leaf. Everything else in a bet's leaf is public or can be guessed, so without a salt its hash
// would reveal the owner to anybody who tries all user ids.

import { fromHex } from "../../kernel/base/hash/hex.ts";
import { HASH_BYTES, truncatedSha256 } from "../../kernel/base/hash/sha256.ts";
import type { HistoryTable } from "../../kernel/snapshot/history-table.ts";
import { SALT_BYTES, withSalt } from "./leaf.ts";

/**
 * A salt is hashed from the secret and the leaf's place in eight bytes. The fixed length and the shortened hash rule
 * out length extension.
 */
const input = new Uint8Array(HASH_BYTES + 8);
const inputView = new DataView(input.buffer);
let secretInInput: string | undefined;

/** Salts the leaf if the history was salted before its place. Salts are derived when needed, so a bet stores none. */
export function leafAt(history: HistoryTable, place: number, unsalted: Uint8Array): Uint8Array {
  const salt = saltAt(history, place);
  return salt === undefined ? unsalted : withSalt(unsalted, salt);
}

export function saltAt({ salt }: HistoryTable, place: number): Uint8Array | undefined {
  if (salt === undefined || place < salt.from) return undefined;
  if (salt.secret !== secretInInput) {
    // `saltHistory` accepts only 64 hex digits.
    input.set(fromHex(salt.secret) as Uint8Array);
    secretInInput = salt.secret;
  }
  inputView.setUint32(HASH_BYTES, Math.floor(place / 0x1_0000_0000));
  inputView.setUint32(HASH_BYTES + 4, place % 0x1_0000_0000);
  return truncatedSha256(input, SALT_BYTES);
}
