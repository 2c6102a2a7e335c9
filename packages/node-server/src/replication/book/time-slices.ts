// Long work on the main thread yields by time, so that heartbeats and requests wait for one slice at most.

const SLICE_MS = 8;

/** Returns a function to await after each step. It calls `rest` whenever a slice is used up. */
export function timeSlices(rest: () => Promise<void>): () => Promise<void> | undefined {
  let began = performance.now();
  const restart = (): void => void (began = performance.now());
  return () => (performance.now() - began < SLICE_MS ? undefined : rest().then(restart));
}
