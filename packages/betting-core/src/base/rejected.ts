// A refusal as an outcome.

import type { RejectedOutcome } from "../outcomes.ts";
import type { Rejection, RejectionOf } from "./rejections.ts";

export function rejected(rejection: Rejection): RejectedOutcome {
  return { status: "rejected", rejection };
}

/** A field that no state of the book could accept. */
export function invalid(path: string, message: string): RejectionOf<"invalid_request"> {
  return { code: "invalid_request", path, message };
}

/** Whether a decision is a refusal. */
export function isRefusal(decision: number | string | object): decision is Rejection {
  return typeof decision === "object" && "code" in decision;
}
