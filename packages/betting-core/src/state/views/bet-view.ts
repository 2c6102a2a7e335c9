// A bet as queries show it.

import { SINCE } from "../../base/versions.ts";
import { deductionOf, gradeUnder, paidByRule, statusUnder, payoutRuleOf } from "../payouts/payout-rule.ts";
import { isWithdrawn } from "../payouts/standing.ts";
import { payoutOf } from "../../base/money.ts";
import type { BookState } from "../book-state.ts";
import { BET_STATUSES } from "../../base/codes.ts";
import type { GameRecord } from "../tables/game-record.ts";
import { type BetFate, VOID } from "../tables/game-result.ts";
import {
  type BetId,
  type GameId,
  type LogIndex,
  type MinorUnits,
  type Odds,
  outcomeKey,
  trusted,
  type UnixMillis,
} from "../../base/units.ts";
import type { BetDetailView, BetStatus, BetView } from "../../views.ts";
import { withCorrections } from "./corrections.ts";
import { present } from "../../base/present.ts";

/** The bet as it is now. */
export function betView(state: BookState, bet: number): BetView {
  const fate = fateOf(state, bet);
  const view = betViewUnder(state, bet, fate);
  const { departures } = state;
  if (fate === null) return withCorrections(state, withDeduction(state, view));
  const replacedBy = departures.has(bet) ? departures.of(bet).replacedBy : undefined;
  return withCorrections(
    state,
    replacedBy === undefined ? view : { ...view, replacedBy: trusted(replacedBy) },
  );
}

/** Code of the status that the bet has now. */
export function betStatusOf(state: BookState, bet: number): number {
  return statusUnder(gameOfBet(state, bet), fateOf(state, bet), state.bets.outcome.get(bet));
}

/** The bet as it was when it was accepted. */
export function betViewAsPlaced(state: BookState, bet: number): BetView {
  const { bets, departures } = state;
  const stake = trusted<MinorUnits>(bets.stake.get(bet));
  const odds = trusted<Odds>(bets.odds.get(bet));
  const view: BetView = {
    id: trusted<BetId>(bet),
    userId: state.accounts.nameOf(state.ownerOf(bet)),
    gameId: trusted<GameId>(bets.game.get(bet)),
    outcome: outcomeKey(bets.outcome.get(bet)),
    stake,
    odds,
    potentialPayout: payoutOf(stake, odds),
    status: "open",
    payout: null,
    placedAt: trusted<UnixMillis>(bets.at.get(bet)),
    index: trusted<LogIndex>(bets.index.get(bet)),
  };
  const replaces = departures.replaced(bet);
  const keySlot = bets.keySlot.get(bet);
  if (replaces === undefined && keySlot === 0) return view;
  return {
    ...view,
    ...present("replaces", replaces as BetId | undefined),
    ...present("keyId", state.betKeys.keyIn(state.ownerOf(bet), keySlot, bet)),
  };
}

export function betDetailView(state: BookState, bet: number): BetDetailView {
  const game = gameOfBet(state, bet);
  return {
    ...betView(state, bet),
    ...(state.freezes.hasGame(game) && { underReview: true }),
    question: game.text.question,
    label: game.text.labels[state.bets.outcome.get(bet)] as string,
    gameStatus: game.status,
  };
}

/** The bet as it is under this fate. */
export function betViewUnder(state: BookState, bet: number, fate: BetFate | null): BetView {
  const placed = betViewAsPlaced(state, bet);
  if (fate === null) return placed;
  const position = state.bets.outcome.get(bet);
  const rule = payoutRuleOf(gameOfBet(state, bet), fate, position);
  const status = BET_STATUSES[rule.status] as BetStatus;
  const payout = trusted<MinorUnits>(paidByRule(state, rule, bet));
  if (state.version < SINCE.grades || fate.type === "cashOut")
    return withDeduction(state, { ...placed, status, payout });
  const grade = status === "void" ? status : gradeUnder(fate, position);
  return withDeduction(state, { ...placed, status, payout, grade });
}

function withDeduction(state: BookState, view: BetView): BetView {
  const deduction = deductionOf(state, gameOfBet(state, view.id), view.id);
  return deduction === 0 ? view : { ...view, deduction };
}

/** What became of the bet: its game's result, unless it left before; null while it is open. */
export function fateOf(state: BookState, bet: number): BetFate | null {
  const { departures, bets } = state;
  if (departures.has(bet)) {
    const { cashOut } = departures.of(bet);
    return cashOut === undefined ? VOID : { type: "cashOut", price: cashOut.price };
  }
  const game = gameOfBet(state, bet);
  return isWithdrawn(game, bets.outcome.get(bet)) ? VOID : game.result;
}

export function gameOfBet(state: BookState, bet: number): GameRecord {
  return state.games.get(state.bets.game.get(bet)) as GameRecord;
}
