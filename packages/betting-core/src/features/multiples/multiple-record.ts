// A multiple as the book works with it. multiple-row.ts has its stored form.

import type { CashOutMade } from "../../kernel/bets/bet-history.ts";
import type { BetStatus } from "../../kernel/views.ts";
import type { MultipleDue } from "../due/due.ts";
import type { GradedPick, StakedLegs } from "../due/lines.ts";
import type { MovedOdds } from "../purses/older-gain-rules/moved-odds.ts";

/**
 * A multiple of one line is reserved in the game of one of its legs, the anchor. reserves.ts explains why that is
 * enough.
 */
export interface Anchor {
  readonly leg: number;
  /** The multiple pays this if the leg is void and the others win. It includes 1 for the rounding of half results. */
  readonly ifVoid: number;
}

/** A claim is what a multiple asks of the fund. A waiting multiple has one too. */
export interface FundClaim extends StakedLegs {
  readonly account: number;
  readonly cost: number;
  readonly potentialPayout: number;
  readonly anchor: Anchor | null;
}

export interface MultipleRecord extends FundClaim {
  /** This is the id of the account's multiple before this one, or 0. */
  readonly previous: number;
  readonly placedAt: number;
  readonly index: number;
  /** Its leaf has this place in the history. */
  readonly leaf: number;
  /** The first of its ledger rows has the stake, and the last is its newest one. */
  readonly firstRow: number;
  readonly lastRow: number;
  readonly status: BetStatus;
  /** The owner has got this much so far. */
  readonly payout: number;
  /** The multiple first ended at `endedAt`, and last changed at `changedAt`. Both stay if it opens again. */
  readonly endedAt: number | null;
  readonly changedAt: number | null;
  /** Once an admin has voided the multiple, results do not change it. */
  readonly isVoidedByHand: boolean;
  /** The id of the program's key that placed it. */
  readonly keyId: number | null;
  readonly corrections: readonly MultipleCorrection[];
  /** Oldest first. One that staff have undone leaves the list. */
  readonly cashOuts: readonly MultipleCashOut[];
  /** The newest ledger rows that changed the open stake by a part of the cost, each with that change. */
  readonly partRows?: readonly (readonly [row: number, opens: number])[] | undefined;
  /** In a book with seasons, it counts for this fixture from its first end on. It is 0 for a game without one. */
  readonly match?: number | undefined;
  /** Under the rule `reviewGains`: the legs that were found to have moved odds. */
  readonly movedLegs?: readonly MovedOdds[] | undefined;
}

/** What held when a multiple, or a part of it, was sold. A corrected leg prices the cash-out again by it. */
export interface MultipleCashOut extends CashOutMade {
  readonly cutBp: number;
  /**
   * For each leg of each part: what a stake of 1 on it was worth, in hundred-millionths. It is null for a leg that had a
   * result, and "void" for one that had none, but lay in a voided span.
   */
  readonly worths: readonly (readonly (number | "void" | null)[])[];
  /** The game of the open leg that starts last. The gain counts as unsettled until that game has a result. */
  readonly lastGame: number;
  /** A sale of version 3 is never priced again. Its `worths` only say which legs were open. */
  readonly fixedPrice?: number;
  /** In a book with seasons, a partial cash-out counts for this fixture. */
  readonly match?: number;
  /** The owner has got this much for it. It is null while the cash-out does not count. */
  readonly price: number | null;
}

/** The form in which version 4 stores the one cash-out that a multiple can have there. */
export interface MultipleSale {
  readonly at: number;
  readonly cutBp: number;
  /** For each leg of each part: what a stake of 1 on it was worth, in hundred-millionths, or null if it had a grade. */
  readonly worths: readonly (readonly (number | null)[])[];
  /** The game of the open leg that starts last. The sale's gain counts as unsettled until that game has a result. */
  readonly lastGame: number;
}

/** A correction is a change after the multiple's first end, or a void by an admin, a voided game or a non-runner. */
export interface MultipleCorrection {
  readonly at: number;
  /** The balance changed by this amount. */
  readonly amount: number;
  readonly reason: string | null;
}

/** A multiple that has ended is final this long after its last change. */
export const FINAL_AFTER_MS = 30 * 86_400_000;

/** Nothing can change a final multiple. */
export function isFinal({ status, changedAt }: MultipleRecord, at: number): boolean {
  return status !== "open" && at >= changedAt! + FINAL_AFTER_MS;
}

/** Returns the multiple as it is once that has been posted. */
export function withDue(
  multiple: MultipleRecord,
  { parts, status, payout, prices }: MultipleDue,
): MultipleRecord {
  const cashOuts = multiple.cashOuts.map((cashOut, at) => ({ ...cashOut, price: prices[at] ?? null }));
  return { ...multiple, parts, status, payout, cashOuts };
}

/** Returns all picks, with those of the places last. */
export function picksOf({ parts }: Pick<StakedLegs, "parts">): GradedPick[] {
  const all: GradedPick[] = [];
  for (const part of parts) for (const { picks } of part) for (const pick of picks) all.push(pick);
  return all;
}
