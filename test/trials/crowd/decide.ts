import { setTimeout as sleep } from "node:timers/promises";
import { type Answer, type Decision, type Problem, untilDecided } from "@quorumbook/client";
import type { Tally } from "./tally.ts";

/** How long one write may stay undecided before the trial is called failed, in ms. */
const TIMEOUT_MS = 120_000;
/** Shorter than Retry-After, because it sets the resolution of measured outages. */
const RETRY_MS = 150;
/** A repeat can succeed, at another node or with a new token. */
const TRANSIENT = new Set(["unauthenticated", "internal_error"]);

export type Decided<Value> = Exclude<Decision<Value>, { type: "undecided" }>;

/**
 * Repeats a write until the book accepts or refuses it.
 *
 * @param send one attempt, always under the same key
 * @param tally counts the write and the reasons for its repeats
 * @throws Error when it stays undecided for two minutes
 */
export async function decide<Value>(
  what: string,
  send: () => Promise<Answer<Value>>,
  tally: Tally,
): Promise<Decided<Value>> {
  const deadline = performance.now() + TIMEOUT_MS;
  const shouldRetry = (problem: Problem): boolean => {
    tally.again(reasonOf(problem));
    return performance.now() < deadline;
  };
  const ports = { wait: () => sleep(RETRY_MS), random: Math.random };
  tally.began();
  try {
    for (;;) {
      const decision = await untilDecided(send, ports, { safeRetries: Infinity, shouldRetry });
      if (decision.type === "accepted") return decision;
      const { problem } = decision;
      if (decision.type === "refused" && !TRANSIENT.has(problem.code)) return decision;
      if (!shouldRetry(problem)) {
        throw new Error(`${what} stayed undecided for ${TIMEOUT_MS / 1000} s; last: ${reasonOf(problem)}`);
      }
      await ports.wait();
    }
  } finally {
    tally.ended();
  }
}

function reasonOf({ code, status, detail, facts }: Problem): string {
  if (code === "network_failed") return detail;
  return facts["code"] === undefined && status > 0 ? `status ${status}` : code;
}
