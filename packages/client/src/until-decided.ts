// Repeats a write with one idempotency key until it is decided. A repeat returns the first outcome or does the write,
// never both.
import { type Answer, retryPause } from "./http-client.ts";
import { type Problem, isSafeToRetry, leavesOutcomeOpen, REDIRECTED } from "./problem.ts";

export type Decision<Value> =
  | {
      readonly type: "accepted";
      readonly value: Value;
      readonly index: number;
      readonly commandIndex?: number;
    }
  | { readonly type: "refused"; readonly problem: Problem }
  /** The write may have happened. Repeat it with the same key to find out. */
  | { readonly type: "undecided"; readonly problem: Problem };

export interface DecisionPorts {
  /** Resolves after so many milliseconds, or earlier when there is reason to try at once. */
  wait(milliseconds: number): Promise<void>;
  random(): number;
}

export interface DecisionOptions {
  /** An earlier attempt with this key got no answer. */
  readonly mayHaveHappened?: boolean;
  /** How many safe refusals are retried. An election takes a second or two. */
  readonly safeRetries?: number;
  /** Called after each pause, right before the repeat. Return false to stop. */
  readonly shouldRetry?: (problem: Problem) => boolean;
}

const SAFE_RETRIES = 8;
const PAUSE_MS = 300;
const PAUSE_MS_MAX = 5_000;

/**
 * Repeats a write under its key until its outcome is known. There is no time limit, because the write may have
 * happened. Only `shouldRetry` ends it early.
 *
 * @param send one attempt, always with the same key and body
 */
export async function untilDecided<Value>(
  send: () => Promise<Answer<Value>>,
  ports: DecisionPorts,
  { mayHaveHappened = false, safeRetries = SAFE_RETRIES, shouldRetry = () => true }: DecisionOptions = {},
): Promise<Decision<Value>> {
  let open = mayHaveHappened;
  let safeRefusals = 0;
  for (let pause = PAUSE_MS; ; pause = Math.min(pause * 2, PAUSE_MS_MAX)) {
    const answer = await send();
    if (answer.ok) {
      const { value, index, commandIndex } = answer;
      return { type: "accepted", value, index, ...(commandIndex === undefined ? {} : { commandIndex }) };
    }
    const { problem } = answer;
    open ||= leavesOutcomeOpen(problem);
    // A safe refusal covers only this attempt. An earlier one without an answer may still take effect.
    const didNothing = isSafeToRetry(problem) || problem.code === "rate_limited";
    const cannotAsk = ["unauthenticated", "history_changed", REDIRECTED].includes(problem.code);
    if (cannotAsk && open) return { type: "undecided", problem };
    if (!leavesOutcomeOpen(problem) && !didNothing) return { type: "refused", problem };
    if (!open && ++safeRefusals > safeRetries) return { type: "refused", problem };
    await ports.wait(retryPause(pause, ports.random(), problem.retryAfter));
    if (!shouldRetry(problem)) return { type: "undecided", problem };
  }
}
