// The bets of a month as they stood at its end, newest first: all that it has placed, paid, corrected or left open.
//
// A bet's record shows only its present state, so this adds up its ledger rows instead. The walk goes back from the month's
// end, and a bet is complete at the row of its stake. So it holds no more bets than were open at one time.

import type { Posting } from "../../kernel/archive/segment-layout.ts";
import { CAUSE, multipleCauseOf } from "../../kernel/base/codes.ts";
import type { BetStatus } from "../../kernel/views.ts";
import { ledgerChange } from "../changes/ledger-change.ts";
import type { Counting } from "../in-steps.ts";
import { picksOf } from "./bet-picks.ts";
import { fillPage } from "./fill-page.ts";
import type { MonthClose } from "./month-close.ts";
import { movementOf } from "./movement.ts";

export interface MonthBet {
  readonly kind: "single" | "multiple";
  readonly id: number;
  readonly userId: string;
  readonly placedAt: number;
  /** Market, outcome and odds of each leg, such as `12/opt1 @ 2.5`. */
  readonly picks: string;
  /** The rows of a multiple do not tell a win from a cash-out, so it is `open` or `settled`. */
  readonly status: BetStatus | "settled";
  readonly stake: number;
  readonly openStake: number;
  /** All that its owner had got by the month's end. */
  readonly paid: number;
  /** What the house has won on it in this month. */
  readonly result: number;
  /** The current names of the picks, in their order. */
  readonly markets: string;
  /** When it was last settled, cashed out, voided or corrected. An open bet has none. */
  readonly settledAt?: number;
}

/** The sums of the rows that the walk has passed. */
interface Sums {
  readonly isOfMonth: boolean;
  /** The time of the newest row. */
  readonly at: number;
  status: BetStatus | undefined;
  openStake: number;
  paid: number;
  result: number;
}

export class MonthBets {
  readonly close: MonthClose;
  /** The row that the walk reads next. */
  row: number;
  /** By the id of a single, or the negative id of a multiple. */
  readonly #unplaced = new Map<number, Sums>();
  /** The walk goes on beyond the month until it has found the stakes of these bets, and so much in open stakes. */
  #betsWanted = 0;
  #openWanted: number;

  constructor(close: MonthClose) {
    this.close = close;
    this.row = close.lastRow;
    this.#openWanted = close.closing.openStakes;
  }

  /**
   * A walk that has not reached the cursor yet gives empty pages until it has.
   *
   * @param cursor the `next` of the last page, which must not be above `row`
   */
  *page(
    cursor: number,
    limit: number,
    onlyOpen: boolean,
  ): Counting<{ items: MonthBet[]; next: number | undefined }> {
    const { state, rowBefore } = this.close;
    const hasMore = (): boolean =>
      this.row > 0 &&
      (this.#openWanted !== 0 || (!onlyOpen && (this.row > rowBefore || this.#betsWanted > 0)));
    const items = yield* fillPage(state, limit, hasMore, () => {
      const posting = state.ledger.postingOf(this.row);
      const bet = posting && this.#pass(posting);
      return this.row-- > cursor || (onlyOpen && bet?.status !== "open") ? undefined : bet;
    });
    return { items, next: hasMore() ? Math.min(cursor, this.row) : undefined };
  }

  #pass(posting: Posting): MonthBet | undefined {
    const { state, rowBefore } = this.close;
    const { account, at, cause, game, reference: id } = posting;
    if (game === 0 && multipleCauseOf(cause) === undefined) return undefined;
    // These can throw for a missing file, so they come before any sum changes.
    const { amount, opened, result } = movementOf(state, this.row, posting);
    const change = ledgerChange(state, this.row, posting);
    const picks = cause === CAUSE.stake || cause === CAUSE.multipleStake ? picksOf(state, change) : undefined;

    const [key, isOfMonth] = [game === 0 ? -id : id, this.row > rowBefore];
    const known = this.#unplaced.get(key);
    const sums: Sums = known ?? { isOfMonth, at, status: undefined, openStake: 0, paid: 0, result: 0 };
    if (known === undefined && isOfMonth) this.#betsWanted++;
    sums.openStake += opened;
    if (picks === undefined) {
      sums.status ??= change.bet?.status;
      sums.paid += amount;
      if (isOfMonth) sums.result += result;
      this.#unplaced.set(key, sums);
      return undefined;
    }

    const { openStake, paid, status = "settled" } = sums;
    this.#unplaced.delete(key);
    this.#openWanted -= openStake;
    if (sums.isOfMonth) this.#betsWanted--;
    else if (openStake === 0) return undefined;
    return {
      kind: game === 0 ? "multiple" : "single",
      id,
      userId: state.accounts.nameOf(account),
      placedAt: at,
      ...picks,
      status: openStake === 0 ? status : "open",
      stake: opened,
      openStake,
      paid,
      result: sums.result,
      ...(openStake === 0 && { settledAt: sums.at }),
    };
  }
}
