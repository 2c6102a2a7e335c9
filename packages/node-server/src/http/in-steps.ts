import type { Steps } from "@quorumbook/betting-core";
import { setImmediate } from "node:timers/promises";

/** Runs a long read of the book. Heartbeats and other requests run between its steps. */
export async function inSteps<Answer>(steps: Steps<Answer>): Promise<Answer> {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    await setImmediate();
  }
}
