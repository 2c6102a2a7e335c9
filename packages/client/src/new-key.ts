/** Enough random bytes to rule out collisions. */
const KEY_BYTES = 16;

/** An idempotency key. Browsers offer `crypto.randomUUID` only on secure pages, so it is not used. */
export function newKey(): string {
  const bytes = crypto.getRandomValues(new Uint8Array(KEY_BYTES));
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join("");
}
