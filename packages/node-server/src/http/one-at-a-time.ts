// A long read can hold tens of megabytes and takes turns with new bets, so a node runs only one at a time.
import { ProblemError } from "../contract/problem-codes.ts";

const QUEUED_MAX = 8;

/** Returns a function that runs a read once the earlier ones have ended. It throws `overloaded` if too many wait. */
export function oneAtATime(what: string): <Answer>(read: () => Promise<Answer>) => Promise<Answer> {
  let last: Promise<unknown> = Promise.resolve();
  let queued = 0;
  return async (read) => {
    if (queued === QUEUED_MAX)
      throw new ProblemError({
        code: "overloaded",
        detail: `This node is working on ${QUEUED_MAX} ${what}. Try again in a few seconds.`,
        retryAfter: 2,
      });
    queued++;
    const answer = last.then(read).finally(() => queued--);
    last = answer.catch(() => undefined);
    return await answer;
  };
}
