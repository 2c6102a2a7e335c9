// A multiple sells for its payout, with each open leg counted at what a single bet on it would sell for.

import { mulDivCeil } from "../../base/numbers/mul-div.ts";
import type { Rejection } from "../../base/rejections.ts";
import { BASIS_POINTS, ODDS_SCALE, trusted } from "../../base/units.ts";
import type { BookState } from "../../state/book-state.ts";
import { pricesOf } from "../../state/payouts/market-prices.ts";
import { delayOf } from "../bets/waiting-bets.ts";
import { statusAt } from "../games/stops.ts";
import { hasOneWinner } from "./combinable.ts";
import { gradedParts } from "./grade-picks.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { factorOf, type Fraction, type Leg, oddsFactor, paidOn, returnOf } from "./payout.ts";

export interface Sale {
  readonly price: number;
  /** The parts have the games' present grades. */
  readonly parts: MultipleRecord["parts"];
}

const NO_CASH_OUT: Rejection = { code: "no_cash_out" };

/** @param multiple the multiple with that id, if there is one */
export function saleOf(
  state: BookState,
  { id, multiple, account }: { id: number; multiple: MultipleRecord | undefined; account: number },
  at: number,
): Sale | Rejection {
  if (multiple?.account !== account) return { code: "bet_not_found", betId: trusted(id) };
  if (multiple.status !== "open") return { code: "bet_closed", betStatus: multiple.status };
  const parts = gradedParts(state, multiple);
  const open = picksOf({ parts }).filter(({ grade }) => grade === undefined);
  for (const { game } of open) {
    const gameStatus = statusAt(state, state.games.get(game)!, at);
    if (gameStatus !== "open") return { code: "betting_closed", gameStatus };
  }
  const factors = parts.map((part) => part.map((leg) => factorOf(leg) ?? openFactorOf(state, leg, at)));
  if (open.length === 0 || factors.flat().includes(undefined)) return NO_CASH_OUT;
  const price = paidOn(multiple.stake, returnOf(multiple.folds, factors as Fraction[][]));
  const free = state.multiplesFund.amount - price - state.multiplesIndex.reserves.without(multiple);
  return price === 0 || free < 0 ? NO_CASH_OUT : { price, parts };
}

/**
 * An open leg is worth its agreed odds, less the cost of bets that pay the same on each other outcome. The result is
 * undefined if there is no such hedge.
 */
function openFactorOf(state: BookState, { odds, picks }: Leg, at: number): Fraction | undefined {
  const { game: id, position } = picks[0]!;
  if (picks.length > 1) return undefined;
  const game = state.games.get(id)!;
  const current = pricesOf(game).odds;
  if (!hasOneWinner(game) || delayOf(state, game, at) > 0 || current.includes(0)) return undefined;
  let left = odds;
  for (const [other, price] of current.entries()) {
    if (other !== position) left = Math.max(0, left - mulDivCeil(odds, ODDS_SCALE, price));
  }
  // If stakes go back, an unsold leg gains nothing. So the gain of a sale is cut by the chance of that.
  const cut = mulDivCeil(Math.max(0, left - ODDS_SCALE), game.text.pricing.pushBp ?? 0, BASIS_POINTS);
  return oddsFactor(left - cut);
}
