// Which passwords are accepted: long enough, and not common. There are no rules about kinds of characters.
// NIST SP 800-63B-4 §3.1.1.2 asks for 15 characters without a second factor: see QUORUMBOOK_PASSWORD_LENGTH.
import { dictionary } from "@zxcvbn-ts/language-common";

/** In characters (code points), as the request schema counts them. */
export const PASSWORD_LENGTH_MIN = 10;
export const PASSWORD_LENGTH_MAX = 128;

/** Common passwords that are long enough to pass the length check, in lower case. */
const COMMON = new Set(
  dictionary["passwords-common"]
    .map((password) => password.toLowerCase())
    .filter((password) => password.length >= PASSWORD_LENGTH_MIN),
);

/** Why a new password is refused, or undefined if it is allowed. */
export function passwordWeakness(
  password: string,
  lengthMin: number = PASSWORD_LENGTH_MIN,
): string | undefined {
  // Node decodes variables and standard input this way, which would make different passwords equal.
  if (/[\uFFFD\p{Cs}]/u.test(password)) return "has characters that are not UTF-8; enter it as UTF-8";
  const length = Array.from(password).length;
  if (length < lengthMin) return `must have at least ${lengthMin} characters`;
  if (length > PASSWORD_LENGTH_MAX) return `must have at most ${PASSWORD_LENGTH_MAX} characters`;
  const lower = password.toLowerCase();
  const isCommon = COMMON.has(lower) || new Set(lower).size === 1 || isRun(lower);
  return isCommon ? "is too common: it is among the first that an attacker tries" : undefined;
}

/** "abcdefghij", "9876543210": each character next to the one before it, and always on the same side. */
function isRun(text: string): boolean {
  const codes = Array.from(text, (character) => character.codePointAt(0) ?? 0);
  const steps = new Set(codes.slice(1).map((code, at) => code - (codes[at] ?? 0)));
  return steps.size === 1 && (steps.has(1) || steps.has(-1));
}
