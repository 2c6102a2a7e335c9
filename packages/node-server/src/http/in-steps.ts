import type { Steps } from "@quorumbook/betting-core";
import { setImmediate } from "node:timers/promises";

/** The entry point waits seven seconds for an answer. */
export const PATIENCE_MS = 5_000;

/** All reads queue here, so a turn of the event loop has one step however many of them run. */
let lastTurn = Promise.resolve();

/** Runs a long read of the book. Heartbeats and other requests run between its steps. */
export async function inSteps<Answer>(steps: Steps<Answer>): Promise<Answer> {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    await (lastTurn = lastTurn.then(() => setImmediate()));
  }
}

/** Returns a function that says whether a read that begins now must end, so that its answer still reaches its caller. */
export function patience(): () => boolean {
  const end = performance.now() + PATIENCE_MS;
  return () => performance.now() > end;
}

export function* unlessLate<Answer>(steps: Steps<Answer>, isLate = patience()): Steps<Answer | "late"> {
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    if (isLate()) return "late";
    yield;
  }
}
