/** Reads `Retry-After` as seconds or as a date (RFC 9110 §10.2.3). Returns the milliseconds to wait, or 0. */
export function retryAfterMs(header: string | null | undefined, now: number = Date.now()): number {
  const text = header?.trim() ?? "";
  // The obsolete asctime form names no time zone, but is in GMT too.
  const date = /:\d\d \d{4}$/.test(text) ? `${text} GMT` : text;
  const ms = /^\d+(?:\.\d+)?$/.test(text) ? Number(text) * 1_000 : Date.parse(date) - now;
  return ms > 0 ? ms : 0;
}
