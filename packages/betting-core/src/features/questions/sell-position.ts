// Sells a customer's bets on one answer, or on all answers, as if they were one bet. Each gets an ordinary cash-out with its
// share of the price, so statements, corrections and a wallet need no rule for positions.
//
// Selling one answer raises the prices of the others, so the whole is worth more than the sum of its positions' prices.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Booked, booked } from "../../kernel/apply/answers.ts";
import type { Decided } from "../../kernel/apply/declaration.ts";
import { someGame } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, money, optional, whole, word } from "../../kernel/base/bytes/layout.ts";
import { mulDiv } from "../../kernel/base/numbers/mul-div.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import {
  type GameId,
  type MinorUnits,
  outcomePosition,
  trusted,
  type UserId,
} from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type GameRecord, hasPositions } from "../../kernel/games/game-record.ts";
import { standingStakeOf } from "../../kernel/games/standing.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import { sell } from "../cash-outs/cash-out.ts";
import { partFault, partNotOffered } from "../cash-outs/part-to-sell.ts";
import { payoutSold, priceOfPayout, priceOfPayouts } from "../cash-outs/price-of-payout.ts";
import { type SaleMove, saleMove } from "../cash-outs/sale-offer.ts";
import { recordOfSingle } from "../due/read-single.ts";
import { type Holding, holdingsOf } from "./holdings.ts";

/** Sells what the actor holds on one outcome of an open question with moving odds. */
export interface SellPosition extends Envelope {
  readonly type: "sellPosition";
  readonly gameId: GameId;
  readonly outcome: string;
  /** The lowest price that the seller takes. */
  readonly price: MinorUnits;
  /** Sells only this much of the stake, oldest bets first. By default it sells all that is left. */
  readonly stake?: MinorUnits;
}

/** Sells what the actor holds on all outcomes of an open question with moving odds. */
export interface SellAllPositions extends Envelope {
  readonly type: "sellAllPositions";
  readonly gameId: GameId;
  /** The lowest price that the seller takes. */
  readonly price: MinorUnits;
}

export type PositionAsked = Pick<SellPosition, "actor" | "gameId" | "outcome" | "stake">;

interface Offer {
  readonly game: GameRecord;
  readonly holding: Holding;
  readonly stake: number;
  readonly payout: number;
  readonly price: MinorUnits;
}

interface OfferForAll {
  readonly game: GameRecord;
  readonly holdings: readonly Holding[];
  readonly price: MinorUnits;
}

interface Part {
  readonly bet: number;
  readonly stake: number;
  readonly payout: number;
}

type Sold = Booked & { readonly price: MinorUnits };

const SHARED = {
  actor: "customer",
  keyLifetime: "permanent",
  isLeaf: true,
  audited: false,
  houseCause: null,
  ifArchived: "refused",
  subjects: ({ gameId }: { readonly gameId: GameId }) => [{ gameId }],
  answer: soldPositions,
} as const;

export const sellPosition: Declaration<SellPosition, Sold, false> = {
  type: "sellPosition",
  since: SINCE.predictionMarkets,
  ...SHARED,
  body: fieldsOf({ gameId: someGame, outcome: word, price: money, stake: optional(whole(1)) }),

  decide(state, command) {
    const offer = positionOffer(state, command, state.at);
    if ("code" in offer) return offer;
    if (offer.price < command.price) return { code: "price_changed", currentPrice: offer.price };
    return sell(state, movesOf(state, offer));
  },

  refusal(state, command, code) {
    if (code === "unknown_outcome") return { code, outcome: command.outcome };
    const now = positionOffer(state, command, state.at);
    if (code === "price_changed") return { code, currentPrice: "code" in now ? null : now.price };
    if (code !== "part_not_offered") return undefined;
    return "code" in now && now.code === code ? now : partNotOffered("code" in now ? 0 : now.holding.stake);
  },
};

export const sellAllPositions: Declaration<SellAllPositions, Sold, false> = {
  type: "sellAllPositions",
  since: SINCE.wholePositions,
  ...SHARED,
  body: fieldsOf({ gameId: someGame, price: money }),

  decide(state, command) {
    const offer = offerForAll(state, command, state.at);
    if ("code" in offer) return offer;
    if (offer.price < command.price) return { code: "price_changed", currentPrice: offer.price };
    return sell(state, movesOfAll(state, offer));
  },

  refusal(state, command, code) {
    if (code !== "price_changed") return undefined;
    const now = offerForAll(state, command, state.at);
    return { code, currentPrice: "code" in now ? null : now.price };
  },
};

/** The price is the sum of the ledger rows that the sale has written. */
function soldPositions(state: BookState, command: Envelope, decided: Decided): Sold {
  const { ledger } = state;
  const index = ledger.index.get(decided.reference);
  let price = 0;
  for (let row = decided.reference; row > 0 && ledger.isWrittenBy(row, index); row = ledger.previous.get(row))
    price += ledger.amountOf(row);
  return { price: trusted(price), ...booked(state, command, decided) };
}

/** What the position, or a part of it, can be sold for at that time, or why it cannot. */
export function positionOffer(state: BookState, asked: PositionAsked, at: number): Offer | Rejection {
  const { actor, gameId, outcome } = asked;
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  const position = outcomePosition(outcome);
  if (position < 0 || position >= game.staked.length) return { code: "unknown_outcome", outcome };
  const holdings = holdingsToSell(state, actor, game, at);
  if ("code" in holdings) return holdings;
  const holding = holdings[position]!;
  if (holding.stake === 0) return { code: "no_cash_out" };
  const { stake = holding.stake } = asked;
  if (stake > holding.stake) return partNotOffered(holding.stake);
  let { payout } = holding;
  if (stake < holding.stake) {
    const parts = partsOf(state, game, holding, stake);
    const last = parts.at(-1)!;
    if (partFault(state, recordOfSingle(state, last.bet), standingStakeOf(state, last.bet), last.stake))
      return partNotOffered(holding.stake);
    payout = parts.reduce((sum, part) => sum + part.payout, 0);
  }
  return { game, holding, stake, payout, price: trusted(priceOfPayout(state, game, position, payout)) };
}

/** What all positions of the actor on the question can be sold for at that time, or why they cannot. */
export function offerForAll(
  state: BookState,
  { actor, gameId }: Pick<SellAllPositions, "actor" | "gameId">,
  at: number,
): OfferForAll | Rejection {
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  const holdings = holdingsToSell(state, actor, game, at);
  if ("code" in holdings) return holdings;
  if (holdings.every(({ stake }) => stake === 0)) return { code: "no_cash_out" };
  const payouts = holdings.map(({ payout }) => payout);
  return { game, holdings, price: trusted(priceOfPayouts(state, game, payouts)) };
}

function holdingsToSell(
  state: BookState,
  actor: UserId,
  game: GameRecord,
  at: number,
): Holding[] | Rejection {
  const gameStatus = statusAt(state, game, at);
  if (gameStatus !== "open") return { code: "betting_closed", gameStatus };
  return hasPositions(game) ? holdingsOf(state, state.accounts.find(actor), game) : { code: "no_cash_out" };
}

/** Takes so much stake from the oldest bets. Only the last of them may be sold in part. */
function partsOf(state: BookState, game: GameRecord, { bets }: Holding, wanted: number): Part[] {
  const parts: Part[] = [];
  for (let left = wanted; left > 0;) {
    const bet = bets[bets.length - 1 - parts.length]!;
    const standing = standingStakeOf(state, bet);
    const stake = Math.min(left, standing);
    parts.push({ bet, stake, payout: payoutSold(state, game, bet, standing, stake) });
    left -= stake;
  }
  return parts;
}

/** Splits the price by the payouts. Rounding the running sum makes the shares add up exactly. */
function movesOf(state: BookState, { game, holding, stake, payout, price }: Offer): SaleMove[] {
  const hedge = game.staked.map(() => 0);
  let [sold, paid] = [0, 0];
  return partsOf(state, game, holding, stake).map((part) => {
    sold += part.payout;
    const share = mulDiv(price, sold, payout) - paid;
    paid += share;
    return saleMove(state, part, { price: share, hedge }, state.at);
  });
}

/** Each position gets what it adds to the price of those before it, so the shares add up exactly. */
function movesOfAll(state: BookState, { game, holdings, price }: OfferForAll): SaleMove[] {
  const sold = holdings.map(() => 0);
  let paid = 0;
  return holdings.flatMap((holding, position) => {
    const { stake, payout } = holding;
    if (stake === 0) return [];
    sold[position] = payout;
    const share = Math.max(0, Math.min(price, priceOfPayouts(state, game, sold)) - paid);
    paid += share;
    return movesOf(state, { game, holding, stake, payout, price: trusted(share) });
  });
}
