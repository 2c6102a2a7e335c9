// Prices several picks of one match. The node that takes the request does this, because `apply` runs no model.
// The command carries the price with the versions of its sources. A table of scores in the log would make `apply` read
// thousands of cells.

import { BASIS_POINTS, type GameId, ODDS_SCALE, trusted } from "../../kernel/base/units.ts";
import { fairChances, jointChance } from "../../match-model/chances.ts";
import { fitMatch } from "../../match-model/fit-match.ts";
import type { ModelSource } from "../../match-model/model-source.ts";
import { offeredOdds } from "../../match-model/price-markets.ts";
import type { MatchModel } from "../../match-model/scores.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { pricesOf } from "../../kernel/games/market-prices.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { statusAt } from "../../kernel/games/stops.ts";
import { kindOf, whyNotCombinable } from "./combinable.ts";
import { multipleRulesOf } from "./rules.ts";
import { gamesOf, positionIn } from "./offer.ts";
import type { BuilderPrice, Slip } from "./slip.ts";

/** More fixtures than this seldom take builders at one time. */
const FITS_MAX = 2_048;
/** The chances of so many builders are kept. Most customers choose among a few. */
const CHANCES_MAX = 4_096;
/** Without this factor, rounding errors could turn odds of exactly 6.40 into 6.39. */
const HAIR = 1 + 1e-12;

/** The chance that all picks win, and that of each by itself. */
interface Chances {
  readonly joint: number;
  readonly single: readonly number[];
}

export class BuilderPricer {
  readonly #state: BookState;
  /** Each source has its fit here, oldest first. The value is undefined if the source has no fit. */
  readonly #fits = new Map<string, MatchModel | undefined>();
  /** A key has all that its chances follow from, so none goes out of date. */
  readonly #chances = new Map<string, Chances>();

  constructor(state: BookState) {
    this.#state = state;
  }

  /** Prices the slip's builders. It leaves out those that the book refuses before it looks at odds. */
  pricesOf({ legs }: Slip, at: number): BuilderPrice[] {
    return legs.flatMap((leg, number) => {
      const games = leg.picks.length > 1 ? gamesOf(this.#state, leg) : undefined;
      if (games === undefined || whyNotCombinable(this.#state, games, [], at) !== undefined) return [];
      const positions = games.picks.map((game, pick) => positionIn(game, leg.picks[pick]!.outcome));
      return positions.includes(-1) ? [] : [{ leg: number, ...this.#priceOf(games.picks, positions, at) }];
    });
  }

  /** odds = (1 − cut) ÷ joint chance × the product, over the picks, of min(1, quoted odds × chance). */
  #priceOf(
    games: readonly GameRecord[],
    positions: readonly number[],
    at: number,
  ): Omit<BuilderPrice, "leg"> {
    const state = this.#state;
    const { source, markets } = sourceOf(state, state.fixtures.of(games[0]!)!, at);
    const versions = [...new Set([...games, ...markets])].map(({ text, trading }) => ({
      gameId: trusted<GameId>(text.id),
      priceVersion: trading!.priceVersion,
    }));
    const picks = games.map((game, pick) => ({ kind: kindOf(game), position: positions[pick]! }));
    if (source === undefined) return { odds: 0, versions };
    const { joint, single } = this.#chancesOf(source, picks);
    if (joint === 0) return { odds: 0, versions };
    let odds = (1 - multipleRulesOf(state).builderCutBp / BASIS_POINTS) / joint;
    for (const [pick, position] of positions.entries()) {
      const quoted = pricesOf(games[pick]!).odds[position]! / ODDS_SCALE;
      odds *= Math.min(1, quoted * single[pick]!);
    }
    return { odds: offeredOdds(odds * HAIR) ?? 0, versions };
  }

  #chancesOf(source: ModelSource, picks: Parameters<typeof jointChance>[1]): Chances {
    const key = JSON.stringify([source, picks]);
    const known = this.#chances.get(key);
    if (known !== undefined) return known;
    const model = this.#fit(source);
    if (model === undefined) return { joint: 0, single: [] };
    const single = picks.map(({ kind, position }) => fairChances(model, kind)[position]!);
    const chances = { joint: jointChance(model, picks), single };
    if (this.#chances.size === CHANCES_MAX) this.#chances.clear();
    this.#chances.set(key, chances);
    return chances;
  }

  #fit(source: ModelSource): MatchModel | undefined {
    const fits = this.#fits;
    const key = JSON.stringify(source);
    if (!fits.has(key)) {
      if (fits.size === FITS_MAX) fits.delete(fits.keys().next().value!);
      fits.set(key, fitMatch(source));
    }
    return fits.get(key);
  }
}

/**
 * The source is the fixture's own model, or else its `1x2` and the `total` whose odds differ least. Both must be of
 * the whole
 * match, open and fully priced. The versions of the returned `markets` change whenever the source does.
 */
function sourceOf(
  state: BookState,
  fixture: FixtureRecord,
  at: number,
): { readonly source?: ModelSource; readonly markets: readonly GameRecord[] } {
  const games = fixture.gameIds.filter((id) => !state.games.isArchived(id)).map((id) => state.games.get(id)!);
  if (fixture.model !== undefined) {
    return {
      source: fixture.model,
      markets: games
        .filter(({ trading, result }) => trading!.byModel === true && result === null)
        .slice(0, 1),
    };
  }
  const usable = games
    .filter((game) => game.text.pricing.strategy === "quoted" && kindOf(game).period === undefined)
    .filter((game) => statusAt(state, game, at) === "open" && !pricesOf(game).odds.includes(0));
  const gapOf = (game: GameRecord): number => Math.abs(pricesOf(game).odds[0]! - pricesOf(game).odds[1]!);
  const result = usable.find((game) => kindOf(game).type === "1x2");
  const [total] = usable
    .filter((game) => kindOf(game).type === "total")
    .toSorted((one, other) => gapOf(one) - gapOf(other) || one.text.id - other.text.id);
  if (result === undefined || total === undefined) return { markets: [] };
  const markets = [result, total];
  return {
    source: { from: markets.map((game) => ({ ...kindOf(game), odds: pricesOf(game).odds })) },
    markets,
  };
}
