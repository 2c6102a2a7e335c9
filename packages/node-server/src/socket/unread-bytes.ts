// Limits the unread bytes of all connections from one address together.
import type { Session } from "./session.ts";

const ADDRESS_BYTES_MAX = 64 * 1_048_576;
const CHECK_EVERY_MS = 1_000;

type Reader = Pick<Session, "address" | "unreadBytes" | "terminate">;

/** Cuts the connections with the most unread bytes until every address is within the limit. */
export function limitUnreadBytes(readers: Iterable<Reader>, bytesMax: number): void {
  const behind = [...readers].filter(({ unreadBytes }) => unreadBytes > 0);
  const sums = new Map<string, number>();
  for (const reader of behind.toSorted((one, other) => one.unreadBytes - other.unreadBytes)) {
    const sum = (sums.get(reader.address) ?? 0) + reader.unreadBytes;
    if (sum > bytesMax) reader.terminate();
    else sums.set(reader.address, sum);
  }
}

/**
 * Checks the limit once a second.
 *
 * @param factor multiplies the limit; 0 switches it off
 * @returns a function that stops the checks
 */
export function startUnreadLimit(readers: Iterable<Reader>, factor: number): () => void {
  if (factor === 0) return () => undefined;
  const timer = setInterval(() => limitUnreadBytes(readers, ADDRESS_BYTES_MAX * factor), CHECK_EVERY_MS);
  timer.unref();
  return () => clearInterval(timer);
}
