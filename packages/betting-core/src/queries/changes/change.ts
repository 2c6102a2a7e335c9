// The items of the list of changes. Each is made from one row of the ledger or of the audit log. An item must be the same
// for ever, so it takes from other tables only what no later entry can change.

import type { Grade } from "../../kernel/settlement/grade.ts";
import type { BetStatus } from "../../kernel/views.ts";
import type { Facts } from "../../kernel/base/refusal-details.ts";

export const CHANGE_TYPES = [
  "accountOpened",
  "deposit",
  "withdrawal",
  "withdrawalPaid",
  "withdrawalReturned",
  "chargeback",
  "writeOff",
  "credit",
  "allowance",
  "betPlaced",
  "betSettled",
  "betCashedOut",
  "betVoided",
  "betReopened",
  "betCorrected",
  "multiplePlaced",
  "multiplePaid",
  "multipleRefunded",
  "multipleCorrected",
  "gameOpened",
  "gameSettled",
  "gameCorrected",
  "gameVoided",
  "outcomeWithdrawn",
  "fixtureResult",
  "runnerWithdrawn",
  "seasonStarted",
  "seasonBalance",
  "seasonOffset",
  "bookRestored",
  "archiveDeleted",
  "creditReversed",
  "subsidyPaid",
  "subsidyReturned",
] as const;
export type ChangeType = (typeof CHANGE_TYPES)[number];

/** A place in the list. All rows up to these counts lie before it. */
export interface Position {
  /** The log index of the last row that was passed. */
  readonly index: number;
  /** The last written row of the ledger. */
  readonly ledger: number;
  readonly audit: number;
  /** A page that ends among the empty rows of a settlement has looked as far as this one. */
  readonly searched?: number;
}

export const BEGINNING: Position = { index: 0, ledger: 0, audit: 0 };

/** What an item says. Odds are in ten-thousandths. */
export interface ChangeContent {
  readonly type: ChangeType;
  readonly money?: Money;
  readonly bet?: ChangedBet;
  readonly multiple?: ChangedMultiple;
  readonly payment?: { readonly id: number; readonly userId?: string; readonly amount?: number };
  readonly game?: ChangedGame;
  readonly fixture?: ChangedFixture;
  readonly season?: number;
}

export interface Change {
  /** It names the item within one book. */
  readonly name: string;
  /** The id that the book had at the item's entry. A book before version 4 has none. */
  readonly bookId: string | undefined;
  readonly index: number;
  readonly at: number;
  /** The place right after the item. */
  readonly position: Position;
  readonly content: ChangeContent;
}

export interface Money {
  readonly userId: string;
  readonly seq: number;
  readonly amount: number;
  readonly balance: number;
  /** It is absent if the bet is in a segment that was deleted. */
  readonly openStakeChange?: number;
}

export interface ChangedBet {
  readonly id: number;
  readonly gameId: number;
  /** It is absent if the item leaves the status as it was. */
  readonly status?: BetStatus;
  readonly fixtureId?: number;
  readonly outcome?: string;
  readonly stake?: number;
  readonly odds?: number;
}

export interface ChangedLeg {
  readonly picks: readonly { readonly gameId: number; readonly outcome: string }[];
  readonly odds: number;
}

export interface ChangedMultiple {
  readonly id: number;
  readonly stake?: number;
  readonly folds?: readonly number[];
  readonly legs?: readonly ChangedLeg[];
  readonly places?: readonly ChangedLeg[];
}

export interface ChangedGame {
  readonly id: number;
  readonly question?: string;
  readonly outcomes?: readonly string[];
  readonly winner?: string;
  readonly winners?: readonly string[];
  readonly grades?: readonly Grade[];
  readonly push?: true;
  readonly withdrawn?: string;
  readonly deduction?: number;
}

export interface ChangedFixture {
  readonly id: number;
  readonly facts?: Facts;
  /** The number of a participant, from 1 on. */
  readonly withdrawn?: number;
  readonly deduction?: number;
}
