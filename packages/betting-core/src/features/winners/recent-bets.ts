// Singles and multiples in one shape and one order.

import { BET } from "../../kernel/base/codes.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { gradeOfLeg } from "../due/lines.ts";
import { payoutUnder } from "../../kernel/settlement/payout-rule.ts";
import { postedCashOutsOf } from "../../kernel/games/standing.ts";
import { betStatusOf, fateOf, gameOfBet } from "../../kernel/bets/bet-view.ts";
import type { TakenPrice } from "./market-course.ts";

export interface RecentBet {
  readonly kind: "single" | "leg";
  readonly id: number;
  readonly account: number;
  readonly at: number;
  readonly cost: number;
  /** It is 0 while the bet is open. */
  readonly profit: number;
  readonly picks: readonly (Omit<TakenPrice, "at"> & { readonly game: number })[];
}

/** Yields what was placed from that time on, newest first. It leaves out bets that arrive meanwhile. */
export function* recentBets(state: BookState, from: number): Generator<RecentBet, void> {
  let single = singleOf(state, state.bets.count, from);
  let multiple = multipleOf(state, state.multiples.count, from);
  for (;;) {
    if (single !== undefined && single.at >= (multiple?.at ?? 0)) {
      yield single;
      single = singleOf(state, single.id - 1, from);
    } else if (multiple === undefined) {
      return;
    } else {
      yield multiple;
      multiple = multipleOf(state, multiple.id - 1, from);
    }
  }
}

function singleOf(state: BookState, id: number, from: number): RecentBet | undefined {
  const { archive, bets, departures } = state;
  // A period that begins after the archive must not need a file to find its end.
  const floor = archive.floor.at < from ? archive.floor : archive.segment(archive.forgotten);
  if (id <= floor.bets) return undefined;
  const at = bets.at.get(id);
  if (at < from) return undefined;
  const cost = bets.stake.get(id);
  const pick = {
    game: bets.game.get(id),
    position: bets.outcome.get(id),
    odds: bets.odds.get(id),
    isComparable: betStatusOf(state, id) !== BET.void && departures.replaced(id) === undefined,
  };
  const profit = profitOf(state, id, cost);
  return { kind: "single", id, account: state.ownerOf(id), at, cost, profit, picks: [pick] };
}

function profitOf(state: BookState, bet: number, stake: number): number {
  const fate = fateOf(state, bet);
  if (fate === null) return 0;
  const cashOuts = postedCashOutsOf(state, bet);
  const unsold = cashOuts.reduce((left, sold) => left - sold.stake, stake);
  const paid = payoutUnder(state, gameOfBet(state, bet), fate, bet, unsold);
  return cashOuts.reduce((sum, { price }) => sum + price, paid) - stake;
}

function multipleOf({ archive, multiples }: BookState, id: number, from: number): RecentBet | undefined {
  if (id === 0) return undefined;
  if (multiples.isArchived(id) && (archive.floor.at < from || multiples.segmentOf(id) <= archive.forgotten))
    return undefined;
  const { account, placedAt: at, cost, status, payout, parts } = multiples.read(id)!;
  if (at < from) return undefined;
  const picks = parts[0]!.map((leg) => ({
    game: leg.picks[0]!.game,
    position: leg.picks[0]!.position,
    odds: leg.odds,
    isComparable: leg.picks.length === 1 && status !== "void" && gradeOfLeg(leg) !== "void",
  }));
  return { kind: "leg", id, account, at, cost, profit: status === "open" ? 0 : payout - cost, picks };
}
