// A number of 80 bits as 18 letters and digits that people can copy.
//
// The code is a number in base 32, and its last two places make it leave 1 when divided by the prime 1021. A wrong character
// changes it by d × 32ⁿ, and a swap of neighbours by d × 31 × 32ⁿ, where d is between 1 and 31. The prime divides neither.
// Its length is fixed, so a code that was cut is none.

/** Crockford's alphabet, which lacks I, L, O and U. */
const ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
const LENGTH = 18;
const BITS = 80;
const CHECK_BITS = 10n;
const PRIME = 1021;
/**
 * The number is multiplied by this, and by its inverse on the way back. So a code has no run of zeros to miscount, and
 * damage that passes the check leads far away from the number.
 */
const SPREAD = 0x9e3779b97f4a7c15f39dn;
const GATHER = 0x570a612b8f910c9f2ab5n;

export function codeOf(number: bigint): string {
  const body = BigInt.asUintN(BITS, number * SPREAD) << CHECK_BITS;
  const check = (PRIME + 1 - Number(body % BigInt(PRIME))) % PRIME;
  const digits = (body + BigInt(check)).toString(32).padStart(LENGTH, "0");
  return Array.from(digits, (digit) => ALPHABET[Number.parseInt(digit, 32)]).join("");
}

/**
 * Finds the codes in a text, in any case, and with blanks or signs inside. A code must begin or end with a word.
 * About one in a thousand other texts of that length passes the check too.
 */
export function numbersIn(text: string): bigint[] {
  if (text.length < LENGTH) return [];
  const plain = text.normalize("NFKC").toUpperCase().replaceAll("O", "0").replaceAll(/[IL]/g, "1");
  const digits: number[] = [];
  const starts = new Set<number>();
  for (const [word] of plain.matchAll(/[\p{L}\p{N}]+/gu)) {
    starts.add(digits.length);
    for (const letter of word) digits.push(ALPHABET.indexOf(letter));
    starts.add(Math.max(0, digits.length - LENGTH));
  }
  return Array.from(starts, (start) => digits.slice(start, start + LENGTH))
    .filter(isCode)
    .map(numberOf);
}

function isCode(digits: readonly number[]): boolean {
  if (digits.length < LENGTH || digits.includes(-1)) return false;
  return digits.reduce((rest, digit) => (rest * 32 + digit) % PRIME, 0) === 1;
}

function numberOf(digits: readonly number[]): bigint {
  const code = digits.reduce((sum, digit) => sum * 32n + BigInt(digit), 0n);
  return BigInt.asUintN(BITS, (code >> CHECK_BITS) * GATHER);
}
