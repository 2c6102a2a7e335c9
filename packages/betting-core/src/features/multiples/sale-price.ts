// A multiple sells for what it is worth, less one cut. Its legs do not depend on each other, so that is its payout with
// each open leg counted at its worth.
// A hedge would pay the overround again on each leg, so a fresh treble would lose three margins more.

import type { Rejection } from "../../base/rejections.ts";
import { CERTAIN, trusted } from "../../base/units.ts";
import { SINCE } from "../../base/versions.ts";
import type { BookState } from "../../state/book-state.ts";
import { delayOf } from "../bets/waiting-bets.ts";
import { priceAfterCut, worthOf } from "../bets/worth.ts";
import { statusAt } from "../games/stops.ts";
import { saleCutOf } from "../house/rules.ts";
import { gradedParts } from "./grade-picks.ts";
import { hedgedPriceOf } from "./hedged-price.ts";
import { type MultipleRecord, type MultipleSale, picksOf } from "./multiple-record.ts";
import { factorOf, type Fraction, gradeOfLeg, type Leg, ONE, returnOf, standingOf } from "./payout.ts";

type Parts = MultipleRecord["parts"];

/** A multiple's price, and what is stored with the sale. The parts have the games' present grades. */
export interface SaleOffer extends Pick<MultipleRecord, "parts" | "sale"> {
  readonly price: number;
}

const NO_CASH_OUT: Rejection = { code: "no_cash_out" };
const SURE = BigInt(CERTAIN);

/**
 * @param multiple the multiple with that id, if there is one
 * @param gainMax see `CashOut`
 */
export function saleOf(
  state: BookState,
  { id, multiple, account }: { id: number; multiple: MultipleRecord | undefined; account: number },
  at: number,
  gainMax = Number.POSITIVE_INFINITY,
): SaleOffer | Rejection {
  if (multiple?.account !== account) return { code: "bet_not_found", betId: trusted(id) };
  if (multiple.status !== "open") return { code: "bet_closed", betStatus: multiple.status };
  const parts = gradedParts(state, multiple);
  const open = picksOf({ parts }).flatMap(({ game, grade }) =>
    grade === undefined ? [state.games.get(game)!] : [],
  );
  for (const game of open) {
    const gameStatus = statusAt(state, game, at);
    if (gameStatus !== "open") return { code: "betting_closed", gameStatus };
  }
  // The sale of a multiple cannot wait out a delay, and only the model could price an open builder.
  const hasBuilder = parts[0]!.some((leg) => leg.picks.length > 1 && gradeOfLeg(leg) === undefined);
  if (open.length === 0 || hasBuilder || open.some((game) => delayOf(state, game, at) > 0))
    return NO_CASH_OUT;
  const lastGame = open.reduce((last, game) => (game.text.startsAt < last.text.startsAt ? last : game)).text
    .id;
  const offer =
    state.version >= SINCE.salesByWorth
      ? offerByWorth(state, { ...multiple, parts }, at, lastGame)
      : { parts, price: hedgedPriceOf(state, { ...multiple, parts }) };
  if (offer === undefined || offer.price === 0) return NO_CASH_OUT;
  const free = state.multiplesFund.amount - offer.price - state.multiplesIndex.reserves.without(multiple);
  const gain = offer.price - multiple.cost;
  return free < 0 || (gain > 0 && state.games.unsettledGains + gain > gainMax) ? NO_CASH_OUT : offer;
}

/** The status and payout that these grades give to a multiple. A sold one stays sold, at the price that they give. */
export function standingAfter(
  multiple: MultipleRecord,
  parts: Parts,
): Pick<MultipleRecord, "status" | "payout"> {
  const { stake, folds, status, payout, sale } = multiple;
  if (status !== "cashedOut") return standingOf({ stake, folds, parts });
  return { status, payout: sale === undefined ? payout : priceOf(multiple, parts, sale) };
}

function offerByWorth(
  state: BookState,
  multiple: MultipleRecord,
  at: number,
  lastGame: number,
): SaleOffer | undefined {
  const { parts } = multiple;
  const worths = parts.map((part) =>
    part.map((leg) => (gradeOfLeg(leg) === undefined ? worthOfLeg(state, leg, at) : null)),
  );
  if (worths.flat().includes(undefined)) return undefined;
  const sale = { at, cutBp: saleCutOf(state), worths: worths as MultipleSale["worths"], lastGame };
  return { parts, sale, price: priceOf(multiple, parts, sale) };
}

function worthOfLeg(state: BookState, { odds, picks }: Leg, at: number): number | undefined {
  const pick = picks[0]!;
  const ifWon = factorOf({ odds, picks: [{ ...pick, grade: "won" }] })!;
  const worth = worthOf(state, state.games.get(pick.game)!, pick.position, ifWon, at);
  return worth === undefined ? undefined : Number((worth[0] * SURE) / worth[1]);
}

/**
 * A leg that was open at the sale keeps its worth, whatever its game does later. Only an admin's void reaches it.
 * A leg that was void at the sale has no worth. If a corrected start opens it again, it counts as void until it has a grade.
 */
function priceOf({ stake, folds }: MultipleRecord, parts: Parts, { worths, cutBp }: MultipleSale): number {
  const factors = parts.map((legs, part) =>
    legs.map((leg, number): Fraction => {
      const worth = worths[part]![number] ?? null;
      if (worth !== null && leg.picks[0]!.isVoided !== true) return [BigInt(worth), SURE];
      return factorOf(leg) ?? ONE;
    }),
  );
  return priceAfterCut(stake, returnOf(folds, factors), cutBp);
}
