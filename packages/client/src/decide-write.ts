// A program undoes its own side of a write that is `refused`, such as by giving coins back. So that word must cover every
// attempt under the key, also one from before the program restarted.
import type { Answer } from "./http-client.ts";
import { newKey } from "./new-key.ts";
import { isStoredRefusal, leavesOutcomeOpen, type Problem } from "./problem.ts";
import { wait } from "./timers.ts";
import { type Decision, type DecisionOptions, untilDecided } from "./until-decided.ts";

/** No attempt with the same request can have got past these. */
const MALFORMED = ["invalid_request", "invalid_odds", "payload_too_large", "unsupported_media_type"];
/** A write under this key is done, may be done, or may still be approved by a second admin. */
const NO_REFUSALS = ["already_done", "idempotency_conflict", "second_person_required"];

/** Retries a write until it is decided. A `key` among the options is the caller's own, so an earlier attempt may exist. */
export async function decideWrite<Value>(
  send: (key: string) => Promise<Answer<Value>>,
  { key: given, ...options }: DecisionOptions & { readonly key?: string | undefined },
): Promise<Decision<Value> & { readonly key: string }> {
  const key = given ?? newKey();
  let mayHaveHappened = given !== undefined || options.mayHaveHappened === true;
  const attempt = async (): Promise<Answer<Value>> => {
    const answer = await send(key);
    mayHaveHappened ||= !answer.ok && leavesOutcomeOpen(answer.problem) && answer.problem.isUnsent !== true;
    return answer;
  };
  const decision = await untilDecided(attempt, { wait, random: Math.random }, options);
  return decision.type === "refused" && !isFinal(decision.problem, mayHaveHappened)
    ? { ...decision, type: "undecided", key }
    : { ...decision, key };
}

/** Only the book's own decision, which has a log index, says what has become of an earlier attempt. */
function isFinal(problem: Problem, mayHaveHappened: boolean): boolean {
  // The release of a freeze carries out a kept request.
  if (NO_REFUSALS.includes(problem.code) || problem.facts["isKept"] === true) return false;
  return !mayHaveHappened || MALFORMED.includes(problem.code) || isStoredRefusal(problem);
}
