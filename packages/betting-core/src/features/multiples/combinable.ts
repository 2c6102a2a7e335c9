// Decides which legs may be combined. The odds of legs are multiplied, so their results must not depend on each other.

import type { BookState } from "../../all-features/book-state.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { MarketKind } from "../../kernel/games/market-kind.ts";
import { isGradedByOrder, lineOf, placesOf, QUARTERS } from "../../markets/market-kind.ts";
import { MARKETS } from "../../markets/market-types.ts";
import { sportOf } from "../../markets/sport.ts";
import { isModelled } from "../../match-model/chances.ts";
import { isReported } from "../fixtures/fixture-life.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { type Subject, whyDependent } from "./dependence.ts";

export interface LegGames {
  readonly picks: readonly GameRecord[];
  readonly place: GameRecord | undefined;
  /** That of the first pick. */
  readonly subject: Subject | undefined;
}

/** Says in a sentence why the leg cannot follow the earlier ones, which have passed this test. */
export function whyNotCombinable(
  state: BookState,
  leg: LegGames,
  earlier: readonly (LegGames | undefined)[],
  at: number,
): string | undefined {
  const games = leg.place === undefined ? leg.picks : [...leg.picks, leg.place];
  const plain = games.find(
    (game) => game.text.pricing.strategy !== "quoted" || state.fixtures.of(game) === undefined,
  );
  if (plain !== undefined) return `Game ${plain.text.id} is not a market of a fixture with quoted odds.`;
  const first = leg.picks[0]!;
  const fixture = state.fixtures.of(first)!;
  if (games.some(({ trading }) => trading!.fixture !== fixture.id))
    return "The games of a leg must be of one fixture.";
  for (const other of earlier) {
    const reason = other && whyDependent(state, leg.subject!, other.subject!);
    if (reason !== undefined) return reason;
  }
  if (
    leg.place !== undefined &&
    !(isOutright(first) && placesOf(kindOf(leg.place)) > placesOf(kindOf(first)))
  ) {
    return "A place must be in an outright that pays more places than that of the pick.";
  }
  return leg.picks.length > 1 ? whyNoBuilder(leg.picks, fixture, at) : undefined;
}

/** Every market of a fixture has a kind. */
export function kindOf({ trading }: GameRecord): MarketKind {
  return trading!.kind!;
}

/** Says whether exactly one outcome wins, and none can be withdrawn. Only such a market has anchors and cash-outs. */
export function hasOneWinner(game: GameRecord): boolean {
  return !isOutright(game) && placesOf(kindOf(game)) === 1;
}

function whyNoBuilder(games: readonly GameRecord[], fixture: FixtureRecord, at: number): string | undefined {
  if (fixture.participants.length !== 2 || sportOf(fixture) !== "football")
    return "Several picks in one leg need a football match.";
  if (at >= fixture.startsAt || isReported(fixture))
    return "Several picks in one leg need a match that has not begun.";
  if (new Set(games).size < games.length) return "The picks of a leg must be in different markets.";
  const unfit = games.find((game) => !winsOrLoses(kindOf(game)));
  return unfit && `A pick in game ${unfit.text.id} does not simply win or lose in regular time.`;
}

function winsOrLoses(kind: MarketKind): boolean {
  if (!isModelled(kind)) return false;
  const { inBuilders } = MARKETS[kind.type];
  if (inBuilders === "atHalfLines") return Math.abs(lineOf(kind) % QUARTERS) === QUARTERS / 2;
  return inBuilders === "always";
}

function isOutright(game: GameRecord): boolean {
  return isGradedByOrder(kindOf(game));
}
