// Turns errors of the log into refusals.
import { ProblemError, type Refusal } from "../../contract/problem-codes.ts";
import { LogError, type LogErrorCode } from "./replicated-log.ts";

export const LOG_REFUSALS: Record<LogErrorCode, Refusal> = {
  no_leader: {
    code: "no_leader",
    detail: "No leader could take the request; nothing was changed. Try again.",
    retryAfter: 1,
  },
  overloaded: {
    code: "overloaded",
    detail: "Too many requests are in flight; nothing was changed. Try again.",
    retryAfter: 1,
  },
  low_space: {
    code: "overloaded",
    detail: "The disk is full; nothing was changed. Free some space, and try again.",
    retryAfter: 1,
  },
  replica_behind: {
    code: "replica_behind",
    detail: "This replica has not reached the index asked for. Try again, or another node.",
    retryAfter: 1,
  },
  outcome_unknown: {
    code: "outcome_unknown",
    detail: "The request may or may not take effect. Retry with the same Idempotency-Key to find out.",
    retryAfter: 1,
  },
  membership_invalid: {
    code: "membership_invalid",
    detail: "The present members do not allow this change.",
  },
  change_in_progress: {
    code: "change_in_progress",
    detail: "Another change of members, or of the leader, is under way. Try again.",
    retryAfter: 1,
  },
  not_caught_up: {
    code: "not_caught_up",
    detail:
      "Too few of the voters after this change respond, all of them are halted, or the learner does not have enough of the log yet. Try again.",
    retryAfter: 1,
  },
  not_on_nats: {
    code: "not_on_nats",
    detail:
      "On NATS a node is a member while it runs, and leads until it stops. Start or stop the node instead.",
  },
  transfer_failed: {
    code: "transfer_failed",
    detail: "The node did not take over in time. The current leader continues.",
    retryAfter: 1,
  },
};

/** Returns the refusal for a log error. Other errors are returned unchanged. */
export function logRefusalOf(error: unknown): unknown {
  return error instanceof LogError ? new ProblemError(LOG_REFUSALS[error.code], { cause: error }) : error;
}

export const HALTED = {
  code: "overloaded",
  detail: "The book is recovering from a fault; nothing was changed. Try again.",
  retryAfter: 1,
} as const;
