import { setTimeout as sleep } from "node:timers/promises";

/** The polling interval, in ms. */
const POLL_MS = 50;

/**
 * Waits until `condition` gives something other than undefined or false, and returns it.
 *
 * @param timeoutMs after this long the answer is undefined
 */
export async function until<T>(
  condition: () => T | undefined | false | Promise<T | undefined | false>,
  timeoutMs: number,
  pollMs = POLL_MS,
): Promise<T | undefined> {
  const deadline = performance.now() + timeoutMs;
  for (;;) {
    // The last look begins after the deadline, so a process that was held up still sees what has happened meanwhile.
    const isLast = performance.now() >= deadline;
    const value = await condition();
    if (value !== undefined && value !== false) return value;
    if (isLast) return undefined;
    await sleep(pollMs);
  }
}
