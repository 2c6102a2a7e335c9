// A multiple sells for what it is worth, less one cut. Its legs do not depend on each other, so that is its payout with
// each open leg counted at its worth.
// A hedge would pay the overround again on each leg, so a fresh treble would lose three margins more.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { CERTAIN, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import { partFault } from "../cash-outs/part-to-sell.ts";
import { saleCutOf } from "../cash-outs/rules.ts";
import { worthOf } from "../cash-outs/worth.ts";
import { dueOf } from "../due/due.ts";
import { factsOf } from "../due/facts.ts";
import { factorOf, gradeOfLeg, type Leg } from "../due/lines.ts";
import { gradedParts } from "../due/read-multiple.ts";
import { delayOf } from "../fixtures/deciding-matches.ts";
import { asDue, decidingMatch, shortfallAfter } from "./change-multiple.ts";
import { hedgedPriceOf } from "./hedged-price.ts";
import { type MultipleCashOut, type MultipleRecord, picksOf } from "./multiple-record.ts";

/** A price, and the multiple as it would be after that cash-out. */
export interface SaleOffer {
  readonly price: number;
  readonly after: MultipleRecord;
}

const NO_CASH_OUT: Rejection = { code: "no_cash_out" };
const SURE = BigInt(CERTAIN);

interface SaleAsked {
  readonly id: number;
  /** The multiple with that id, if there is one. */
  readonly multiple: MultipleRecord | undefined;
  readonly account: number;
  /** The part of each line's stake, or undefined for all that is left. */
  readonly stake: number | undefined;
}

/** @param gainMax see `CashOut` */
export function saleOf(
  state: BookState,
  { id, multiple, account, stake: part }: SaleAsked,
  at: number,
  gainMax = Number.POSITIVE_INFINITY,
): SaleOffer | Rejection {
  if (multiple?.account !== account) return { code: "bet_not_found", betId: trusted(id) };
  if (multiple.status !== "open") return { code: "bet_closed", betStatus: multiple.status };
  const facts = factsOf(state);
  const { parts, unsold } = dueOf(multiple, facts);
  const fault = partFault(state, multiple, unsold, part);
  if (fault !== undefined) return fault;
  const stake = part ?? unsold;
  const open = picksOf({ parts }).flatMap(({ game, grade }) =>
    grade === undefined ? [state.games.get(game)!] : [],
  );
  for (const game of open) {
    const gameStatus = statusAt(state, game, at);
    if (gameStatus !== "open") return { code: "betting_closed", gameStatus };
  }
  if (state.decisionHooks.regrades(state, picksOf({ parts })))
    return { code: "betting_closed", gameStatus: "suspended", awaitsCorrection: true };
  // The sale of a multiple cannot wait out a delay, and only the model could price an open builder.
  const hasBuilder = parts[0]!.some((leg) => leg.picks.length > 1 && gradeOfLeg(leg) === undefined);
  if (open.length === 0 || hasBuilder || open.some((game) => delayOf(state, game, at) > 0))
    return NO_CASH_OUT;
  const lastGame = open.reduce((last, game) => (game.text.startsAt < last.text.startsAt ? last : game)).text
    .id;
  const graded = { ...multiple, parts };
  const terms =
    state.version >= SINCE.salesByWorth ? termsByWorth(state, graded, at) : termsByHedge(state, graded);
  if (terms === undefined) return NO_CASH_OUT;
  const isPartInSeason = stake < multiple.stake && state.seasons.count > 0;
  const match = isPartInSeason ? decidingMatch(state, multiple, parts) : undefined;
  const cashOut = {
    at,
    index: state.index,
    stake,
    lastGame,
    ...terms,
    ...present("match", match),
    price: null,
  };
  const after = asDue({ ...multiple, cashOuts: [...multiple.cashOuts, cashOut] }, facts);
  const price = after.cashOuts.at(-1)!.price ?? 0;
  if (price === 0 || shortfallAfter(state, multiple, after) > 0) return NO_CASH_OUT;
  const gain = price - (multiple.cost / multiple.stake) * stake;
  return gain > 0 && state.games.unsettledGains + gain > gainMax ? NO_CASH_OUT : { price, after };
}

type Terms = Pick<MultipleCashOut, "cutBp" | "worths" | "fixedPrice">;

/** Returns undefined if an open leg has no worth. */
function termsByWorth(state: BookState, multiple: MultipleRecord, at: number): Terms | undefined {
  const byResults = gradedParts(multiple, { ...factsOf(state), spansOf: () => [] });
  const worths = multiple.parts.map((legs, part) =>
    legs.map((leg, number) => {
      if (gradeOfLeg(leg) === undefined) return worthOfLeg(state, leg, at);
      const lacksResult = gradeOfLeg(byResults[part]![number]!) === undefined;
      return lacksResult && state.version >= SINCE.dueFromFacts ? "void" : null;
    }),
  );
  return worths.flat().includes(undefined)
    ? undefined
    : { cutBp: saleCutOf(state), worths: worths as Terms["worths"] };
}

function termsByHedge(state: BookState, multiple: MultipleRecord): Terms {
  const worths = multiple.parts.map((legs) => legs.map(() => null));
  return { cutBp: 0, worths, fixedPrice: hedgedPriceOf(state, multiple) };
}

function worthOfLeg(state: BookState, { odds, picks }: Leg, at: number): number | undefined {
  const pick = picks[0]!;
  const ifWon = factorOf({ odds, picks: [{ ...pick, grade: "won" }] })!;
  const worth = worthOf(state, state.games.get(pick.game)!, pick.position, ifWon, at);
  return worth === undefined ? undefined : Number((worth[0] * SURE) / worth[1]);
}
