// Prices that one person may not set. The functions return the reason, or undefined for prices that are sane.
import { marketNamed } from "@quorumbook/betting-core/internal";
import { type Book, gameId, type GameView, ODDS_SCALE, type UnixMillis } from "@quorumbook/betting-core";
import { isRaised } from "../../security/approval-limits.ts";

/** Decimal odds, with null for an outcome that is not offered. */
type Prices = readonly (number | null)[];

/** A price is far off if it is so many times the price that it is compared with. */
const FAR = 1.5;
const ROUNDING = 1e-9;

/** For a market that a request opens. */
export function openingRisk(market: {
  readonly type?: string;
  readonly line?: number;
  readonly pricing?: { readonly odds?: Prices };
}): string | undefined {
  const { type, line = 1, pricing } = market;
  const places = marketNamed(type)?.winners(line) ?? 1;
  return pricing?.odds && isSureWin(pricing.odds, places) ? "The prices allow a sure win." : undefined;
}

/** For new prices of a game. Prices of an unknown game must not reach the book, which may have it by then. */
export function priceRisk(book: Book, id: number, prices: Prices, now: UnixMillis): string | undefined {
  const game = book.game(gameId(id));
  // These prices get a refusal that says why.
  if (game === undefined || prices.length !== game.outcomes.length) return undefined;
  const running = prices.filter((_, position) => game.outcomes[position]?.withdrawn !== true);
  if (isSureWin(running, Math.min(game.places ?? 1, running.length - 1)))
    return `The prices of game ${id} allow a sure win.`;
  const fair = book.fairOdds(game.id, now);
  if (fair !== undefined)
    return risesFarAbove(game, prices, fair) ? `A price of game ${id} is far above its model.` : undefined;
  if (game.pricing.odds === undefined || !isRaised(book, game.pricing)) return undefined;
  // The opening odds never change, so many small steps get no further than one large step.
  return risesFarAbove(game, prices, book.oddsHistory(game.id)?.[0]?.odds ?? [])
    ? `A price of game ${id} is far above its opening odds, and its limit is above the default.`
    : undefined;
}

function isSureWin(prices: Prices, places: number): boolean {
  return prices.reduce<number>((chances, price) => chances + 1 / (price ?? 1), 0) < places - ROUNDING;
}

/** A price may always stay or fall, unless it is out of date. @param others in the book's units */
function risesFarAbove(game: GameView, prices: Prices, others: Prices): boolean {
  return game.outcomes.some(({ odds, decided, withdrawn }, position) => {
    const price = Math.round((prices[position] ?? 0) * ODDS_SCALE);
    const present = game.pricesOutOfDate ? 0 : (odds ?? 0);
    return !decided && !withdrawn && price > present && price > FAR * (others[position] || ODDS_SCALE);
  });
}
