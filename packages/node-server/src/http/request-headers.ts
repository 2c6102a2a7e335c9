// Parsers of request headers.

const KEY = /^[A-Za-z0-9._~-]{8,64}$/;
const INDEX = /^(?:0|[1-9][0-9]{0,15})$/;

export function isKey(text: string): boolean {
  return KEY.test(text);
}

/** Parses `Book-Min-Index`; undefined if it is not a log index. */
export function indexOf(text: string): number | undefined {
  const index = INDEX.test(text) ? Number(text) : Number.NaN;
  return Number.isSafeInteger(index) ? index : undefined;
}
