// A stall of the machine can make a test wait in vain, but it cannot lose a bet. So CI repeats a failed step, unless a
// check has found one of the faults below.
import { strictEqual } from "node:assert";

export type ViolationKind =
  "lost or doubled write" | "differing digests" | "gap in a stream" | "crash" | "wrongly granted access";

const found: SafetyViolation[] = [];

/**
 * A fault that no timing can excuse. Once one is made, its test or trial fails and gets no second try, even if the error
 * is caught, or a later time-out takes its place.
 */
export class SafetyViolation extends Error {
  override readonly name = "SafetyViolation";
  readonly kind: ViolationKind;

  constructor(kind: ViolationKind, what: string, options?: ErrorOptions) {
    super(`${kind}: ${what}`, options);
    this.kind = kind;
    found.push(this);
  }
}

/** For a check that collects its faults and goes on. @returns `what`, for its own list */
export function noteViolation(kind: ViolationKind, what: string): string {
  void new SafetyViolation(kind, what);
  return what;
}

/**
 * Runs assertions whose failure is a `SafetyViolation`. Read the values first, and make sure that the reads have
 * succeeded: a node that is late or refuses has lost nothing.
 */
export function assertNo(kind: ViolationKind, assertions: () => undefined | void): void {
  try {
    assertions();
  } catch (cause) {
    throw new SafetyViolation(kind, cause instanceof Error ? cause.message : String(cause), { cause });
  }
}

/**
 * Checks an answer to somebody who has no right to it. Only a success is a violation, since a stall may cause a 503.
 *
 * @param expected the status of the refusal
 */
export function assertDenied(status: number | undefined, expected: number, what = "the request"): void {
  const message = `${what} got ${status}, and should have got ${expected}`;
  if (status !== undefined && (status === 101 || (status >= 200 && status < 300)))
    throw new SafetyViolation("wrongly granted access", message);
  strictEqual(status, expected, message);
}

export function hasViolations(): boolean {
  return found.length > 0;
}

/** Returns the violations since the last call, which then fail nothing. It is for the runners, and for tests of checks. */
export function takeViolations(): SafetyViolation[] {
  return found.splice(0);
}

/** The exit code of a test run or a trial that CI must not repeat. */
export const EXIT_NO_SECOND_TRY = 86;
