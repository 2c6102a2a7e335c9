// What the sharp customer can do with a stake, by the route that does it. The test sends each route's command straight to the
// book, because a search asks for some hundred thousand prices.

import {
  betId,
  type GameView,
  type MinorUnits,
  type Slip,
  unixMillis,
  userId,
} from "@quorumbook/betting-core";
import type { Desk } from "../../../betting-core/test/contract/desk.ts";
import type { Random } from "../../../betting-core/test/support/random.ts";

/** A bet or multiple that the customer holds. */
export interface Holding {
  readonly route: string;
  readonly id: number;
  readonly user: string;
}

export interface Shop {
  readonly desk: Desk;
  readonly random: Random;
  /** The markets of the match that is played, and those of each later match. */
  readonly games: readonly GameView[];
  readonly sideGames: readonly (readonly GameView[])[];
  /** Returns an account that has money, and room for one more bet that waits. */
  readonly user: () => string;
}

/** A way to stake. It sends its requests; the search finds what the book took. */
interface Buy {
  readonly buy: (shop: Shop) => void;
}

/** A way to turn what another route bought into money. */
export interface Sell {
  readonly sells: string;
  /** The price now, if there is one. @param stake a part of each line's stake; by default all that is left */
  readonly quote: (desk: Desk, holding: Holding, stake?: MinorUnits) => number | undefined;
  readonly sell: (desk: Desk, holding: Holding, price: number, stake?: MinorUnits) => string;
}

export const STAKE = 10_000;
const MULTIPLES_AT_ONCE = 6;

export const MOVES: Readonly<Record<string, Buy | Sell>> = {
  "POST /api/bets": {
    buy({ desk, games, user }) {
      for (const { gameId, outcome, odds } of games.flatMap(offersOf))
        desk.answer("placeBet", { actor: user(), gameId, outcome, stake: STAKE, odds, accept: "exact" });
    },
  },
  "POST /api/bets/:id/cash-out": {
    sells: "POST /api/bets",
    quote: ({ book, now }, { id, user }, stake) =>
      priceIn(book.cashOutPrice(betId(id), userId(user), unixMillis(now), undefined, stake)),
    sell: (desk, { id, user }, price, stake) =>
      desk.answer("requestCashOut", {
        actor: user,
        betId: id,
        price,
        accept: "exact",
        ...(stake && { stake }),
      }),
  },
  "POST /api/multiples": {
    buy(shop) {
      const { desk } = shop;
      const isBeforeStart = desk.now < shop.games[0]!.startsAt!;
      for (let left = MULTIPLES_AT_ONCE * (isBeforeStart ? 10 : 1); left > 0; left--) {
        const actor = userId(shop.user());
        const slip = someSlip(shop, isBeforeStart);
        const offer = slip && desk.book.multiples.preview(actor, slip, desk.now);
        if (offer === undefined || "code" in offer) continue;
        const builders = desk.book.multiples.priceBuilders(offer, desk.now);
        desk.answer("placeMultiple", {
          ...slip,
          actor,
          stake: STAKE,
          legs: offer.legs,
          builders,
          accept: "exact",
        });
      }
    },
  },
  "POST /api/multiples/:id/cash-out": {
    sells: "POST /api/multiples",
    quote: ({ book, now }, { id, user }, stake) =>
      priceIn(book.multiples.cashOutPrice(id, userId(user), now, undefined, stake)),
    sell: (desk, { id, user }, price, stake) =>
      desk.answer("cashOutMultiple", {
        actor: user,
        multipleId: id,
        price,
        accept: "exact",
        ...(stake && { stake }),
      }),
  },
};

function offersOf({ id, status, outcomes }: GameView) {
  const offered = status === "open" ? outcomes : [];
  return offered.flatMap(({ key, odds }) => (odds === null ? [] : [{ gameId: id, outcome: key, odds }]));
}

/** An accumulator, a system or a builder, with one leg in the match that is played. */
function someSlip({ random, games, sideGames }: Shop, mayBuild: boolean): Slip | undefined {
  const pickIn = (all: readonly GameView[]) => {
    const offers = offersOf(random.pick(all));
    const { gameId, outcome } = random.pick(offers) ?? {};
    return gameId === undefined ? [] : [{ gameId, outcome }];
  };
  // A builder takes no market that can return its stakes.
  const plain = games.filter(({ pricing }) => pricing.pushBp === undefined);
  const isBuilder = mayBuild && random.below(2) === 0;
  const picks = isBuilder
    ? Array.from({ length: 2 + random.below(2) }, () => pickIn(plain)).flat()
    : pickIn(games);
  const others = sideGames.slice(0, random.below(sideGames.length) + (picks.length > 1 ? 0 : 1));
  const legs = [picks, ...others.map(pickIn)].map((each) => ({ picks: each }));
  if (legs.some((leg) => leg.picks.length === 0)) return undefined;
  return { legs, ...(legs.length > 2 && random.below(2) === 0 && { folds: [2, 3] }) };
}

function priceIn(quote: { readonly price: number } | { readonly code: string }): number | undefined {
  return "price" in quote ? quote.price : undefined;
}
