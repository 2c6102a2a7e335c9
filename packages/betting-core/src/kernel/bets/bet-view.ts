// A bet as queries show it.

import { BET_STATUSES } from "../base/codes.ts";
import { payoutOf } from "../base/money.ts";
import { present } from "../base/present.ts";
import {
  type BetId,
  type GameId,
  type LogIndex,
  type MinorUnits,
  type Odds,
  outcomeKey,
  trusted,
  type UnixMillis,
} from "../base/units.ts";
import { SINCE } from "../base/versions.ts";
import type { GameRecord } from "../games/game-record.ts";
import { type BetFate, VOID } from "../games/game-result.ts";
import { isWithdrawn, postedCashOutsOf } from "../games/standing.ts";
import {
  deductionOn,
  gradeUnder,
  paidByRule,
  type PayoutRule,
  payoutRuleOf,
  statusUnder,
} from "../settlement/payout-rule.ts";
import type { KernelState } from "../state.ts";
import type { BetDetailView, BetStatus, BetView, CashOutView, PartsSold } from "../views.ts";
import type { SingleCashOut } from "./bet-history.ts";
import { withCorrections } from "./corrections.ts";

/** The bet as it is now. */
export function betView(state: KernelState, bet: number): BetView {
  const fate = fateOf(state, bet);
  const view = betViewUnder(state, bet, fate);
  const { departures } = state;
  const replacedBy = departures.has(bet) ? departures.of(bet).replacedBy : undefined;
  return withCorrections(
    state,
    replacedBy === undefined ? view : { ...view, replacedBy: trusted(replacedBy) },
  );
}

/** Code of the status that the bet has now. */
export function betStatusOf(state: KernelState, bet: number): number {
  return statusUnder(gameOfBet(state, bet), fateOf(state, bet), state.bets.outcome.get(bet));
}

/** The bet as it was when it was accepted. */
export function betViewAsPlaced(state: KernelState, bet: number): BetView {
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

export function betDetailView(state: KernelState, bet: number): BetDetailView {
  const game = gameOfBet(state, bet);
  return {
    ...betView(state, bet),
    ...(state.freezes.hasGame(game) && { underReview: true }),
    question: game.text.question,
    label: game.text.labels[state.bets.outcome.get(bet)] as string,
    gameStatus: game.status,
  };
}

/** The bet as it is under this fate. @param index the cash-outs count as they did when that entry began */
export function betViewUnder(state: KernelState, bet: number, fate: BetFate | null, index?: number): BetView {
  const cashOuts = postedCashOutsOf(state, bet, index);
  const placed = betViewAsPlaced(state, bet);
  const view = withDeduction(state, {
    ...placed,
    ...partsSoldOf(placed.stake, cashOuts, (left) => payoutOf(left, placed.odds)),
  });
  if (fate === null) return view;
  const position = state.bets.outcome.get(bet);
  const rule = payoutRuleOf(gameOfBet(state, bet), fate, position);
  const status = BET_STATUSES[rule.status] as BetStatus;
  const payout = paidWithCashOuts(state, rule, bet, cashOuts);
  if (state.version < SINCE.grades || fate.type === "cashOut") return { ...view, status, payout };
  return { ...view, status, payout, grade: status === "void" ? status : gradeUnder(fate, position) };
}

/** The `payout` of the bet's view, for a pass over many bets that needs nothing else of it. */
export function payoutOfBet(state: KernelState, bet: number): MinorUnits | null {
  const fate = fateOf(state, bet);
  if (fate === null) return null;
  const rule = payoutRuleOf(gameOfBet(state, bet), fate, state.bets.outcome.get(bet));
  return paidWithCashOuts(state, rule, bet, postedCashOutsOf(state, bet));
}

function paidWithCashOuts(
  state: KernelState,
  rule: PayoutRule,
  bet: number,
  cashOuts: readonly SingleCashOut[],
): MinorUnits {
  const unsold = cashOuts.reduce((left, { stake }) => left - stake, state.bets.stake.get(bet));
  return trusted(cashOuts.reduce((sum, { price }) => sum + price, paidByRule(state, rule, bet, unsold)));
}

/** What a view says about the cash-outs that count. A bet that was sold in one piece needs no list. */
export function partsSoldOf(
  whole: number,
  cashOuts: readonly { readonly at: number; readonly stake: number; readonly price: number }[],
  potentialPayoutOf: (stake: MinorUnits) => number,
): PartsSold {
  if (cashOuts.every(({ stake }) => stake === whole)) return {};
  const stakeLeft = trusted<MinorUnits>(cashOuts.reduce((left, { stake }) => left - stake, whole));
  return {
    stakeLeft,
    potentialPayoutLeft: trusted(potentialPayoutOf(stakeLeft)),
    cashOuts: cashOuts.map(
      ({ at, stake, price }): CashOutView => ({
        at: trusted(at),
        stake: trusted(stake),
        price: trusted(price),
      }),
    ),
  };
}

/** A bet shows the deductions up to the entry in which it left its game. */
function withDeduction(state: KernelState, view: BetView): BetView {
  const { bets, departures } = state;
  const { id, index } = view;
  const left = departures.has(id) ? departures.of(id).index : undefined;
  const deduction = deductionOn(gameOfBet(state, id), bets.outcome.get(id), index, left);
  return deduction === 0 ? view : { ...view, deduction };
}

/** What became of the bet: its game's result, unless it left before; null while it is open. */
export function fateOf(state: KernelState, bet: number): BetFate | null {
  const { departures, bets } = state;
  if (departures.has(bet)) return departures.isSold(bet) ? { type: "cashOut" } : VOID;
  const game = gameOfBet(state, bet);
  return isWithdrawn(game, bets.outcome.get(bet)) ? VOID : game.result;
}

export function gameOfBet(state: KernelState, bet: number): GameRecord {
  return state.games.get(state.bets.game.get(bet)) as GameRecord;
}
