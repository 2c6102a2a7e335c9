// Runs a read of the ledger's sums between bets. No request works for long: a long count takes several.
import { setImmediate } from "node:timers/promises";
import type { Counting } from "@quorumbook/betting-core/internal";

/** Bets wait for this long at a time. */
const SLICE_MS = 4;
/** A request that has counted for this long answers with its progress. */
const REQUEST_MS = 60;
/** It takes at least this many steps, so a small book answers at once, however busy its machine is. */
const STEPS_MIN = 16;

/** The answer is absent while the progress is below 1. */
export async function count<Answer>(
  counting: Counting<Answer>,
): Promise<{ progress: number; answer?: Answer }> {
  let [workedMs, sliceBegan] = [0, performance.now()];
  for (let steps = 0; ; steps++) {
    const step = counting.next();
    if (step.done === true) return { progress: 1, answer: step.value };
    const sliceMs = performance.now() - sliceBegan;
    if (sliceMs < SLICE_MS) continue;
    workedMs += sliceMs;
    if (step.value < 1 && workedMs >= REQUEST_MS && steps >= STEPS_MIN)
      return { progress: Math.floor(step.value * 1_000) / 1_000 };
    await setImmediate();
    sliceBegan = performance.now();
  }
}
