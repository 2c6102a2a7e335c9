// Sells all that a customer holds on a question. Selling one answer raises the prices of the others, so the whole is
// worth more than the sum of its positions' prices.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Booked } from "../../kernel/apply/answers.ts";
import { someGame } from "../../kernel/base/bytes/first-layouts.ts";
import { fieldsOf, money } from "../../kernel/base/bytes/layout.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { type GameId, type MinorUnits, trusted } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { type GameRecord, hasPositions } from "../../kernel/games/game-record.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import { sell } from "../cash-outs/cash-out.ts";
import { priceOfPayouts } from "../cash-outs/price-of-payout.ts";
import type { SaleMove } from "../cash-outs/sale-offer.ts";
import { type Holding, holdingsOf } from "./holdings.ts";
import { movesOf, soldPositions } from "./sell-position.ts";

/** Sells what the actor holds on all outcomes of an open question with moving odds. */
export interface SellAllPositions extends Envelope {
  readonly type: "sellAllPositions";
  readonly gameId: GameId;
  /** The lowest price that the seller takes. */
  readonly price: MinorUnits;
}

interface Offer {
  readonly game: GameRecord;
  readonly holdings: readonly Holding[];
  readonly price: MinorUnits;
}

export const sellAllPositions: Declaration<SellAllPositions, Booked & { readonly price: MinorUnits }, false> =
  {
    type: "sellAllPositions",
    since: SINCE.wholePositions,
    actor: "customer",
    body: fieldsOf({ gameId: someGame, price: money }),
    keyLifetime: "permanent",
    isLeaf: true,
    audited: false,
    houseCause: null,
    ifArchived: "refused",
    subjects: ({ gameId }) => [{ gameId }],

    decide(state, command) {
      const offer = offerForAll(state, command, state.at);
      if ("code" in offer) return offer;
      if (offer.price < command.price) return { code: "price_changed", currentPrice: offer.price };
      return sell(state, movesOfAll(state, offer));
    },

    answer: soldPositions,

    refusal(state, command, code) {
      if (code !== "price_changed") return undefined;
      const now = offerForAll(state, command, state.at);
      return { code, currentPrice: "code" in now ? null : now.price };
    },
  };

/** What all positions of the actor on the question can be sold for at that time, or why they cannot. */
export function offerForAll(
  state: BookState,
  { actor, gameId }: Pick<SellAllPositions, "actor" | "gameId">,
  at: number,
): Offer | Rejection {
  const game = state.games.get(gameId);
  if (game === undefined) return { code: "game_not_found", gameId };
  const gameStatus = statusAt(state, game, at);
  if (gameStatus !== "open") return { code: "betting_closed", gameStatus };
  const holdings = holdingsOf(state, state.accounts.find(actor), game);
  if (!hasPositions(game) || holdings.every(({ stake }) => stake === 0)) return { code: "no_cash_out" };
  const payouts = holdings.map(({ payout }) => payout);
  return { game, holdings, price: trusted(priceOfPayouts(state, game, payouts)) };
}

/** Each position gets what it adds to the price of those before it, so the shares add up exactly. */
function movesOfAll(state: BookState, { game, holdings, price }: Offer): SaleMove[] {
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
