// The bets of a month as they stood at its end, newest first: all that it has placed, paid, corrected or left open.
//
// A bet's record shows only its present state, so this adds up its ledger rows instead. The walk goes back from the month's
// end, and a bet is complete at the row of its stake. If more bets were open at one time than it can hold, it reads
// the rows that it has passed again for each further batch.

import type { Posting } from "../../kernel/archive/segment-layout.ts";
import { CAUSE, multipleCauseOf, refersToSubsidy } from "../../kernel/base/codes.ts";
import type { BetStatus } from "../../kernel/views.ts";
import { ledgerChange } from "../changes/ledger-change.ts";
import type { Counting } from "../in-steps.ts";
import { picksOf } from "./bet-picks.ts";
import { BetSums, type Sums } from "./bet-sums.ts";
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

/** A walk holds the sums of this many singles and as many multiples, in 120 MiB together. */
const HELD_BETS_MAX = 3 << 19;

export class MonthBets {
  readonly close: MonthClose;
  /** The row that the walk reads next. */
  row: number;
  readonly #singles: BetSums;
  readonly #multiples: BetSums;
  /** Set while the rows above `row` are read again, for the bets of one kind up to `lastId`. */
  #rereading: { row: number; readonly held: BetSums; readonly lastId: number } | undefined;
  /** The walk continues before the month until it has found the wanted bets, and this much in open stakes. */
  #openWanted: number;

  constructor(close: MonthClose, heldMax: number = HELD_BETS_MAX) {
    this.#singles = new BetSums(heldMax);
    this.#multiples = new BetSums(heldMax);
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
      (this.#openWanted !== 0 ||
        (!onlyOpen &&
          (this.row > rowBefore || (this.#singles.wanted ?? this.#multiples.wanted) !== undefined)));
    const items = yield* fillPage(state, limit, hasMore, () => {
      if (this.#rereading !== undefined) {
        this.#reread();
        return undefined;
      }
      const posting = state.ledger.postingOf(this.row);
      const bet = posting && this.#pass(posting);
      if (this.#rereading !== undefined) return undefined;
      return this.row-- > cursor || (onlyOpen && bet?.status !== "open") ? undefined : bet;
    });
    return { items, next: hasMore() ? Math.min(cursor, this.row) : undefined };
  }

  #heldFor({ cause, game }: Posting): BetSums | undefined {
    if (game !== 0) return this.#singles;
    return multipleCauseOf(cause) === undefined ? undefined : this.#multiples;
  }

  #reread(): void {
    const rereading = this.#rereading!;
    const { row, held, lastId } = rereading;
    if (row === this.row) return void (this.#rereading = undefined);
    const posting = this.close.state.ledger.postingOf(row);
    if (posting !== undefined && this.#heldFor(posting) === held && posting.reference <= lastId)
      this.#add(held, row, posting);
    rereading.row--;
  }

  #sumsOf(held: BetSums, row: number, { at, reference }: Posting): Sums {
    const isOfMonth = row > this.close.rowBefore;
    return held.get(reference) ?? { isOfMonth, at, status: undefined, openStake: 0, paid: 0, result: 0 };
  }

  /** Adds a row other than a stake. It can throw for a missing file, and may then be repeated. */
  #add(held: BetSums, row: number, posting: Posting): void {
    const { state, rowBefore } = this.close;
    const id = posting.reference;
    if (row > rowBefore) held.wanted = Math.min(id, held.wanted ?? id);
    if (id < held.floor) return;
    const { amount, opened, result } = movementOf(state, row, posting);
    const sums = this.#sumsOf(held, row, posting);
    sums.status ??= ledgerChange(state, row, posting).bet?.status;
    sums.openStake += opened;
    sums.paid += amount;
    if (row > rowBefore) sums.result += result;
    held.set(id, sums);
  }

  #pass(posting: Posting): MonthBet | undefined {
    const { state, lastRow } = this.close;
    const { account, at, cause, game, reference: id } = posting;
    const held = this.#heldFor(posting);
    // A subsidy is an open stake, but no bet.
    if (refersToSubsidy(cause)) this.#openWanted -= movementOf(state, this.row, posting).opened;
    if (held === undefined) return undefined;
    if (cause !== CAUSE.stake && cause !== CAUSE.multipleStake) {
      this.#add(held, this.row, posting);
      return undefined;
    }
    if (id < held.floor) {
      held.floor = 0;
      this.#rereading = { row: lastRow, held, lastId: id };
      return undefined;
    }
    // These can throw for a missing file, so they come before any sum changes.
    const { opened } = movementOf(state, this.row, posting);
    const picks = picksOf(state, ledgerChange(state, this.row, posting));
    const sums = this.#sumsOf(held, this.row, posting);
    const { paid, status = "settled" } = sums;
    const openStake = sums.openStake + opened;
    held.finish(id);
    this.#openWanted -= openStake;
    if (!sums.isOfMonth && openStake === 0) return undefined;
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
