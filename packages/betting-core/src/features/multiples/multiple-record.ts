// A multiple as the book works with it. multiple-row.ts has its stored form.

import type { BetStatus } from "../../views.ts";
import type { GradedPick, StakedLegs } from "./payout.ts";

/** The leg in whose game a multiple of one line is reserved. */
export interface Anchor {
  readonly leg: number;
  /** What the multiple pays if this leg is void and the others win, plus 1 for the rounding of half results. */
  readonly ifVoid: number;
}

/** What a multiple asks of the fund. A waiting multiple has it too. */
export interface Claim extends StakedLegs {
  readonly account: number;
  readonly cost: number;
  readonly potentialPayout: number;
  readonly anchor: Anchor | null;
}

export interface MultipleRecord extends Claim {
  /** The account's multiple before this one; 0 for none. */
  readonly previous: number;
  readonly placedAt: number;
  readonly index: number;
  /** The place of its leaf in the history. */
  readonly leaf: number;
  /** The ledger row of its stake, and its newest one. */
  readonly firstRow: number;
  readonly lastRow: number;
  readonly status: BetStatus;
  /** What its owner has got so far. */
  readonly payout: number;
  /** The times of its first end, and of the last change of status or payout. Both stay if the multiple opens again. */
  readonly endedAt: number | null;
  readonly changedAt: number | null;
  /** Whether an admin voided it. Results do not change it then. */
  readonly isVoidedByHand: boolean;
  readonly corrections: readonly MultipleCorrection[];
}

/** A change after the first end, or a void by an admin. */
export interface MultipleCorrection {
  readonly at: number;
  /** The change of the balance. */
  readonly amount: number;
  readonly reason: string | null;
}

/** So long after its last change, a multiple that has ended is final. */
export const FINAL_AFTER_MS = 30 * 86_400_000;

/** Whether nothing can change the multiple any more. */
export function isFinal({ status, changedAt }: MultipleRecord, at: number): boolean {
  return status !== "open" && at >= changedAt! + FINAL_AFTER_MS;
}

/** All picks, those of places last. */
export function picksOf({ parts }: Pick<StakedLegs, "parts">): GradedPick[] {
  const all: GradedPick[] = [];
  for (const part of parts) for (const { picks } of part) for (const pick of picks) all.push(pick);
  return all;
}
