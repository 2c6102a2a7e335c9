// Timers for any number of milliseconds. A plain timer runs at once if its number does not fit into 31 bits.

/** This is almost 25 days. */
const TIMER_MS_MAX = 2 ** 31 - 1;

/** The signal that ends a request after so many milliseconds. A time beyond any timer's reach is endless. */
export function timeLimit(milliseconds: number): AbortSignal | null {
  return milliseconds > TIMER_MS_MAX ? null : AbortSignal.timeout(Math.ceil(milliseconds));
}

/** Runs `work` once after so many milliseconds, or after 25 days at the latest. The returned function cancels it. */
export function after(milliseconds: number, work: () => void): () => void {
  const timer = setTimeout(work, Math.min(milliseconds, TIMER_MS_MAX));
  return () => clearTimeout(timer);
}

export function wait(milliseconds: number): Promise<void> {
  return new Promise((resolve) => {
    after(milliseconds, resolve);
  });
}
