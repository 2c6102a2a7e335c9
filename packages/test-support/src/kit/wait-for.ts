// Both are imported, so that a test's fake timers do not stop them.
import { performance } from "node:perf_hooks";
import { setTimeout as sleep } from "node:timers/promises";
import { SafetyViolation } from "./safety.ts";

/** How long anything is waited for. Only a failure takes this long, so it can be far above what a busy machine needs. */
export const WAIT_MS = 120_000;

class TimeoutError extends Error {
  override readonly name = "TimeoutError";
}

type NotYet = undefined | null | false;
type Condition<Value> = () => Value | NotYet | Promise<Value | NotYet>;

/**
 * Waits until the condition gives something other than `undefined`, `null` or `false`, and returns that.
 *
 * An error counts as "not yet", because a server may not be up. A failed assertion ends the wait: a wrong answer must
 * not be hidden by a right one that follows.
 *
 * @param what completes "waited until …"; without it, the error quotes the condition
 * @param withinMs only for a long run, or where a later success would prove nothing
 */
export function waitFor<Value>(condition: Condition<Value>): Promise<Value>;
export function waitFor<Value>(what: string, condition: Condition<Value>, withinMs?: number): Promise<Value>;
export async function waitFor<Value>(
  what: string | Condition<Value>,
  condition = what as Condition<Value>,
  withinMs = WAIT_MS,
): Promise<Value> {
  const beganAt = performance.now();
  const deadline = beganAt + withinMs;
  for (;;) {
    const lookedAt = performance.now();
    let failure: unknown;
    try {
      const value = await condition();
      if (value !== undefined && value !== null && value !== false) return value;
    } catch (error) {
      if (error instanceof SafetyViolation) throw error;
      if (error instanceof Error && error.name === "AssertionError") throw error;
      failure = error;
    }
    // The last look begins after the deadline, so a process that was held up still sees what has happened meanwhile.
    if (lookedAt >= deadline) {
      const last = failure instanceof Error ? `; the last error was: ${failure.message}` : "";
      const words = String(what).replaceAll(/\s+/g, " ");
      throw new TimeoutError(`waited ${withinMs} ms without success until ${words}${last}`, {
        cause: failure,
      });
    }
    // A look into memory is repeated sooner than a request. A long wait leaves the cores to what it waits for.
    const longest = Math.min(250, 25 + (lookedAt - beganAt) / 10);
    await sleep(Math.min(longest, 5 + 10 * (performance.now() - lookedAt)));
  }
}
