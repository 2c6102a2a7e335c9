// Single-use codes for users who have lost every passkey.
import { createHash, randomBytes } from "node:crypto";

export const CODES = 10;
/** 120 bits in 24 letters cannot be guessed, so a fast hash is enough for storage. */
const CODE_BYTES = 15;
/** Crockford's base 32: no I, L, O or U, which people misread. */
const LETTERS = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";

/** "7ZK4-0M3Q-…", six groups of four. */
export function newRecoveryCode(): string {
  return spell(randomBytes(CODE_BYTES));
}

/** Writes bytes in groups of four letters. */
export function spell(bytes: Uint8Array): string {
  const bits = [...bytes].map((byte) => byte.toString(2).padStart(8, "0")).join("");
  const letters =
    bits
      .match(/.{5}/g)
      ?.map((five) => LETTERS[Number.parseInt(five, 2)])
      .join("") ?? "";
  return letters.match(/.{4}/g)?.join("-") ?? "";
}

/** The same however the code is typed: with dashes or blanks, in small letters, with O for 0. */
export function hashOfCode(code: string): string {
  const plain = code
    .toUpperCase()
    .replaceAll(/[^0-9A-Z]/g, "")
    .replaceAll("O", "0")
    .replaceAll(/[IL]/g, "1");
  return createHash("sha256").update(plain).digest("base64url");
}
