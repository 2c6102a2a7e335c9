// Binds the names of their markets into the leaves of bets and multiples. leaf-names.ts has the format.

import { sha256 } from "../../kernel/base/hash/sha256.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { sportOf } from "../../markets/sport.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { EncodedNames, Names } from "./former-names-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { encodeMarket, encodeNames, joinMarkets, type MarketNames, sealOf } from "./leaf-names.ts";
import { SALT_BYTES, withSalt } from "./leaf.ts";
import { leafAt, saltAt } from "./salt.ts";

/** A history without a secret binds its names with this. */
const NO_SALT = new Uint8Array(SALT_BYTES);
/** The names of so many games are cached. That is more than take bets at one time. */
const CACHED_MAX = 16_384;

/** Returns the whole leaf of a bet or a multiple. @param games those of its picks, in their order */
export function namedLeaf(
  state: BookState,
  place: number,
  unsalted: Uint8Array,
  games: readonly number[],
): Uint8Array {
  if (!isNamed(state, place)) return leafAt(state.history, place, unsalted);
  const hash =
    games.length === 1
      ? encodedAt(state, games[0] as number, place).hash
      : sha256(namesAt(state, games, place));
  return withSalt(unsalted, sealOf(saltAt(state.history, place) ?? NO_SALT, hash));
}

/** Returns what a receipt needs to show the names of that leaf, or undefined if it binds none. */
export function openedNames(
  state: BookState,
  place: number,
  games: readonly number[],
): Uint8Array | undefined {
  if (!isNamed(state, place)) return undefined;
  return Uint8Array.from([...(saltAt(state.history, place) ?? NO_SALT), ...namesAt(state, games, place)]);
}

function isNamed({ version, formerNames }: BookState, place: number): boolean {
  return version >= SINCE.namedReceipts && place >= formerNames.namedFrom;
}

function encodedAt(state: BookState, id: number, place: number): EncodedNames {
  const { encoded } = state.formerNames;
  const game = state.games.get(id) as GameRecord;
  const of = fixtureNamesAt(state, game, place);
  const known = encoded.get(id);
  if (known !== undefined && known.of === of) return known;
  if (encoded.size >= CACHED_MAX) encoded.clear();
  const market = marketAt(state, game, place);
  const names = { of, bytes: encodeMarket(market), hash: sha256(encodeNames([market])) };
  encoded.set(id, names);
  return names;
}

function namesAt(state: BookState, games: readonly number[], place: number): Uint8Array {
  return joinMarkets(games.map((id) => encodedAt(state, id, place).bytes));
}

/** A market's type and line never change, and neither do the words of a game without a fixture. */
function marketAt(state: BookState, game: GameRecord, place: number): MarketNames {
  const names = fixtureNamesAt(state, game, place);
  const kind = game.trading?.kind;
  return names === undefined
    ? { name: game.text.question, sides: game.text.labels, ...kind }
    : { name: names.name, sides: names.participants, sport: sportOf(names), ...kind };
}

function fixtureNamesAt(
  { fixtures, formerNames }: BookState,
  game: GameRecord,
  place: number,
): Names | undefined {
  const fixture = fixtures.of(game);
  return fixture && (formerNames.at(fixture.id, place) ?? fixture);
}
