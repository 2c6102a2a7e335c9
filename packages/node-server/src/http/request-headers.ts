// Parsers of request headers.

const KEY = /^[A-Za-z0-9._~-]{8,64}$/;
const INDEX = /^(?:0|[1-9][0-9]{0,15})$/;

export function isKey(text: string): boolean {
  return KEY.test(text);
}

/** Parses `Idempotency-Key`; undefined if it is no key. Libraries that follow the IETF draft put the key in quotes. */
export function keyOf(text: string): string | undefined {
  const bare = text.replace(/^"(.*)"$/, "$1");
  return isKey(bare) ? bare : undefined;
}

/** Parses `Book-Min-Index`; undefined if it is not a log index. */
export function indexOf(text: string): number | undefined {
  const index = INDEX.test(text) ? Number(text) : Number.NaN;
  return Number.isSafeInteger(index) ? index : undefined;
}
