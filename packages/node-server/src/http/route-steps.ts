// Steps that many routes share.
import { type Rejection, type UnixMillis, unixMillis } from "@quorumbook/betting-core";
import { ProblemError } from "../contract/problem-codes.ts";
import type { Services } from "../services.ts";
import { rejectionProblem } from "./rejection-problem.ts";

export function refused(rejection: Rejection): ProblemError {
  return new ProblemError(rejectionProblem(rejection));
}

/** Returns the time that an entry would get now. The book's own time stands still while nothing is logged. */
export function logTime({ log, machine }: Services): UnixMillis {
  return unixMillis(Math.max(Math.floor(log.now()), machine.book.at));
}
