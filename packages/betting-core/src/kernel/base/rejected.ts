// A refusal as an outcome.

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

/** The command changed nothing, and why. */
export interface RejectedOutcome {
  readonly status: "rejected";
  readonly rejection: Rejection;
  /** If a field of the command is missing or of the wrong type, this says which one, and what it must be. */
  readonly hint?: string;
}

/** A field that cannot be accepted, and why. */
export interface FieldFault {
  readonly path: string;
  readonly message: string;
}
