// Posts the difference between what a multiple has got and what it is due. Results, sales and voids all come through here.

import { CAUSE } from "../../kernel/base/codes.ts";
import type { BalanceCause } from "../../kernel/events.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { dueOf } from "../due/due.ts";
import type { Facts } from "../due/facts.ts";
import { openCostOf } from "../due/unsold.ts";
import { countInSeason } from "../results/count-in-season.ts";
import { ALL_MULTIPLES, countResult, NO_MATCH } from "../results/count-result.ts";
import type { ResultSums } from "../results/results-table.ts";
import { setTrading } from "../../kernel/games/game-record.ts";
import { noteSale } from "../purses/purses.ts";
import { reviewsWins, reviewWin } from "../purses/older-gain-rules/review-wins.ts";
import { movedLegsOf, withMovedLegs } from "../purses/older-gain-rules/moved-legs.ts";
import { type MultipleCashOut, type MultipleRecord, picksOf, withDue } from "./multiple-record.ts";
import { storeMultiple } from "./store-multiple.ts";

/** This marks a change as a correction. The customer may read its reason. */
export interface Correction {
  readonly reason: string | null;
}

/** A cash-out whose price changes. A price is null while it does not count. */
interface Repriced {
  readonly cashOut: MultipleCashOut;
  readonly isNew: boolean;
  readonly before: number | null;
  readonly after: number | null;
}

/** A multiple shows its newest corrections. The statement has all of them. */
const CORRECTIONS_MAX = 20;
/** Reports and the events of settlements read `partRows`. */
const PART_ROWS_MAX = 32;

/** Returns the multiple as it is due. @param record the multiple, perhaps with a new decision or cash-out */
export function asDue(record: MultipleRecord, facts: Facts): MultipleRecord {
  return withDue(record, dueOf(record, facts));
}

/** Returns how much less than its reserve the fund would have after the change. */
export function shortfallAfter(state: BookState, before: MultipleRecord, after: MultipleRecord): number {
  const reserved = state.multiplesIndex.reserves.after(before, after);
  return Math.max(0, reserved - (state.multiplesFund.amount + before.payout - after.payout));
}

export function repricedBy(before: MultipleRecord, due: MultipleRecord): Repriced[] {
  if (due.cashOuts.length === 0) return [];
  return due.cashOuts.flatMap((cashOut, at) => {
    const old = before.cashOuts[at];
    const prices = { before: old?.price ?? null, after: cashOut.price };
    return prices.before === prices.after ? [] : [{ cashOut, isNew: old === undefined, ...prices }];
  });
}

/**
 * Writes one ledger row. The caller takes the result out of the fund.
 *
 * @param due what `asDue` gives
 * @returns what the owner gains
 */
export function changeMultiple(
  state: BookState,
  id: number,
  before: MultipleRecord,
  due: MultipleRecord,
  correction?: Correction,
): number {
  const { account, cost } = before;
  const { status, payout, isVoidedByHand } = due;
  const { at } = state;
  const gain = payout - before.payout;
  const opens = openCostOf(due) - openCostOf(before);
  const repriced = repricedBy(before, due);
  // Staff may undo a partial cash-out that has stopped counting. That ends no stake, so it is no payout.
  const isIdle = opens === 0 && before.cashOuts.length > 0;
  const isAdjustment = before.endedAt !== null || isIdle || repriced.some(({ isNew }) => !isNew);
  const cause: BalanceCause = isAdjustment ? "adjustment" : status === "void" ? "refund" : "settlement";
  const lastRow = state.post(account, ledgerCauseOf(cause, opens), id, gain, opens);
  const hasEnded = before.endedAt !== null || status !== "open";
  const endsFirst = before.endedAt === null && hasEnded;
  const after: MultipleRecord = {
    ...withMovedLegs(state, due),
    lastRow,
    endedAt: endsFirst ? at : before.endedAt,
    changedAt: hasEnded ? at : null,
    cashOuts: isVoidedByHand ? [] : due.cashOuts.filter((each) => each.isVoidedByHand !== true),
    partRows:
      opens % cost === 0
        ? before.partRows
        : [...(before.partRows ?? []), [lastRow, opens] as const].slice(-PART_ROWS_MAX),
    match: endsFirst && state.seasons.count > 0 ? decidingMatch(state, before, due.parts) : before.match,
    corrections:
      correction === undefined
        ? before.corrections
        : [...before.corrections, { at, amount: gain, reason: correction.reason }].slice(-CORRECTIONS_MAX),
  };
  const record = storeMultiple(state, id, before, after);
  if (reviewsWins(state)) reviewResult(state, id, before, after);
  countChange(state, id, before, after);
  for (const each of repriced) countCashOut(state, id, after, each);
  state.events.push({
    type: "multipleSettled",
    userId: state.accounts.nameOf(account),
    multipleId: id,
    record,
  });
  state.emitBalance(account, cause);
  return gain;
}

function reviewResult(state: BookState, id: number, before: MultipleRecord, after: MultipleRecord): void {
  const winOf = (multiple: MultipleRecord): number =>
    multiple.status === "cashedOut" ? 0 : Math.max(0, sumsOf(multiple).result);
  const amount = winOf(after) - winOf(before);
  if (amount === 0) return;
  reviewWin(state, {
    account: after.account,
    position: { multiple: id },
    wins: 1,
    index: after.index,
    stake: sumsOf(after).staked,
    games: picksOf(after).map(({ game }) => game),
    amount,
    moved: movedLegsOf(state, amount > 0 ? after : before)[0],
    uncounted: 0,
  });
}

function ledgerCauseOf(cause: BalanceCause, opens: number): number {
  if (cause !== "adjustment") return cause === "refund" ? CAUSE.multipleRefund : CAUSE.multiplePayout;
  if (opens === 0) return CAUSE.multipleAdjustment;
  return opens > 0 ? CAUSE.multipleOpenAgain : CAUSE.multipleEndedAgain;
}

/**
 * The sums by day feed the reports, the club's table and the welcome gift. A multiple counts on the day of its first end,
 * without its partial cash-outs. An open or void stake counts nowhere.
 */
function countChange(state: BookState, id: number, before: MultipleRecord, after: MultipleRecord): void {
  const [was, is] = [sumsOf(before), sumsOf(after)];
  if (was.bets + is.bets === 0) return;
  const change = {
    result: is.result - was.result,
    staked: is.staked - was.staked,
    bets: is.bets - was.bets,
    sold: is.sold - was.sold,
  };
  count(state, id, after.account, after.endedAt!, after.match, change);
}

function sumsOf({ status, stake, cost, payout, cashOuts }: MultipleRecord): ResultSums {
  if (status === "open" || status === "void") return { result: 0, staked: 0, bets: 0, sold: 0 };
  let [staked, paid] = [cost, payout];
  for (const part of cashOuts) {
    if (part.price === null || part.stake === stake) continue;
    staked -= (cost / stake) * part.stake;
    paid -= part.price;
  }
  return { result: paid - staked, staked, bets: 1, sold: status === "cashedOut" ? staked : 0 };
}

function count(
  state: BookState,
  id: number,
  account: number,
  at: number,
  match: number | undefined,
  change: ResultSums,
): void {
  countResult(state, at, account, ALL_MULTIPLES, change);
  if (match !== undefined) countInSeason(state, state.seasons.of("multiple", id), account, match, change);
}

/** Takes a cash-out's new price to the bound on gains and to the purses. A partial one also counts on its own day. */
function countCashOut(state: BookState, id: number, multiple: MultipleRecord, repriced: Repriced): void {
  const { account, cost } = multiple;
  const { cashOut, before, after } = repriced;
  const stake = (cost / multiple.stake) * cashOut.stake;
  if (stake < cost) {
    const staked = (Number(after !== null) - Number(before !== null)) * stake;
    const result = (after ?? 0) - (before ?? 0) - staked;
    count(state, id, account, cashOut.at, cashOut.match, { result, staked, bets: 0, sold: staked });
  }
  const gainAt = (price: number | null): number => Math.max(0, (price ?? 0) - stake);
  if (cashOut.fixedPrice === undefined && gainAt(before) + gainAt(after) > 0)
    countUnsettledGain(state, cashOut.lastGame, gainAt(after) - gainAt(before));
  const games = [...new Set(picksOf(multiple).map(({ game }) => game))];
  noteSale(state, {
    account,
    position: { multiple: id },
    index: cashOut.index,
    stake,
    wholeStake: cost,
    games,
    moved: movedLegsOf(state, multiple)[0],
    before,
    after,
  });
}

/**
 * Returns the fixture in whose round a multiple counts: the last one that has just graded it, or else the next that it
 * waits for. A voided leg also grades its picks in archived games, which `apply` must not read.
 */
export function decidingMatch(
  { fixtures, games }: BookState,
  before: MultipleRecord,
  parts: MultipleRecord["parts"],
): number {
  const stored = picksOf(before);
  const picks = picksOf({ parts });
  const graded = picks.filter(({ grade }, at) => grade !== stored[at]!.grade);
  const matches = (graded.length > 0 ? graded : picks.filter(({ grade }) => grade === undefined))
    .filter(({ game }) => !games.isArchived(game))
    .flatMap(({ game }) => fixtures.of(games.get(game)!) ?? [])
    .sort((one, other) => one.startsAt - other.startsAt);
  return matches.at(graded.length > 0 ? -1 : 0)?.id ?? NO_MATCH;
}

/** Keeps a sale's gain with its last game, where the bound on all sales finds it. A result there ends that. */
function countUnsettledGain({ games }: BookState, lastGame: number, gain: number): void {
  if (games.isArchived(lastGame)) return;
  games.amend(lastGame, (game) =>
    setTrading(game, { multipleGains: (game.trading!.multipleGains ?? 0) + gain }),
  );
}
