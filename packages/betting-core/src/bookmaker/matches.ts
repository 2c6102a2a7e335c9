// Matches of `Bookmaker`: a fixture of two sides, whose markets have quoted odds.

import { stateOf } from "../all-features/state-of.ts";
import type { Book } from "../book.ts";
import { fixtureStateOf } from "../features/fixtures/fixtures-table.ts";
import type { MarketRequest, PutFixture } from "../features/matches/put-fixture.ts";
import type { FixtureView } from "../features/matches/views.ts";
import { didYouMean, shown, wrong } from "../kernel/base/arguments.ts";
import { sha256 } from "../kernel/base/hash/sha256.ts";
import { present } from "../kernel/base/present.ts";
import {
  type GameId,
  ODDS_SCALE,
  type OutcomeKey,
  outcomeKey,
  SYSTEM,
  trusted,
  type UnixMillis,
} from "../kernel/base/units.ts";
import { MARKET_TYPES, type MarketKind, PERIODS } from "../kernel/games/market-kind.ts";
import { isArbitrage } from "../kernel/pricing/arbitrage.ts";
import type { GameView } from "../kernel/views.ts";
import { kindFault, placesOf } from "../markets/market-kind.ts";
import { outcomeNames } from "../markets/market-names.ts";
import { SPORT, SPORTS } from "../markets/sport.ts";
import { isRetry, useOfKey } from "../queries/use-of-key.ts";
import type { BookClock } from "./book-clock.ts";
import { isOwnKey } from "./own-keys.ts";
import type { Match, MatchOffer } from "./plain-values.ts";
import { Refusal } from "./refusal.ts";
import { dateOf, moment, NO_START } from "./times.ts";

import * as read from "./readers.ts";

const MATCH_ID = /^[\w.~:/-]{1,64}$/;

/** Turns an offer into the command that creates the match, or that gives it new odds and a new start. A repeat needs none. */
export function offerCommand(
  book: Book,
  offer: MatchOffer,
  clock: BookClock,
): { ref: string; command?: PutFixture } {
  const {
    id: givenId,
    key,
    sport: givenSport,
    home,
    away,
    odds,
    startsAt,
    competition,
    markets = [],
  } = read.argumentOf("offerMatch", offer, {
    id: read.optional(matchId),
    home: read.text,
    away: read.text,
    odds: read.object({ home: read.decimalOdds, draw: drawOdds, away: read.decimalOdds }),
    startsAt: read.optional(moment),
    competition: read.optional(read.text),
    markets: read.optional(
      read.list(marketOffer, 'a list, such as [{ type: "total", line: 2.5, odds: [1.9, 1.95] }]'),
    ),
    sport: read.optional(read.oneOf(SPORTS)),
    key: read.key,
  });
  const participants = [home, away];
  checkSides(home, away);
  const id = givenId ?? (key === undefined || isOwnKey(key) ? undefined : idOfKey(key));
  const known = id === undefined ? undefined : book.fixture(id);
  if (known !== undefined && known.participants.some((side, at) => side !== participants[at]))
    throw new RangeError(
      givenId === undefined
        ? `offerMatch: the key "${key}" belongs to ${known.name}. Give each match a key of its own.`
        : `offerMatch: the id "${id}" belongs to ${known.name}. Give each match an id of its own.`,
    );
  if (known !== undefined && givenId === undefined) return { ref: known.ref };
  const sport = known === undefined ? (givenSport ?? "football") : (known.sport ?? "football");
  if ((givenSport ?? sport) !== sport)
    throw new RangeError(`offerMatch: sport must be "${sport}", as in the first offer of "${id}".`);
  const withSets = markets.findIndex(({ kind }) => kind.period === "sets");
  if (withSets >= 0 && SPORT[sport].score.decidedBy !== "sets")
    throw new RangeError(
      `offerMatch: markets[${withSets}] is not decided by the score. Name a sport that has sets, such as tennis.`,
    );
  if (startsAt !== undefined && startsAt !== known?.startsAt && startsAt <= clock.now()) {
    throw clock.explain(
      new RangeError(
        `offerMatch: startsAt ${dateOf(startsAt).toJSON()} has passed. Give a later time, leave it out, or open the book with a clock of your own.`,
      ),
    );
  }
  const first = known && gamesOf(book, known)[0]?.type;
  // In football, `winner` asks who goes through.
  const twoWay = first === "drawNoBet" || SPORT[sport].draws === "usual" ? "drawNoBet" : "winner";
  const result =
    odds.draw === null
      ? { kind: { type: twoWay } as const, odds: [odds.home, odds.away] }
      : { kind: { type: "1x2" } as const, odds: [odds.home, odds.draw, odds.away] };
  // The other kind would open a second market, and `home` would still be taken at the old odds of the first.
  if (first === (odds.draw === null ? "1x2" : twoWay))
    throw new RangeError(
      `offerMatch: odds.draw must be ${odds.draw === null ? "decimal odds" : "null"}, as in the first offer of "${id}". Give another market in markets.`,
    );
  const command: PutFixture = {
    type: "putFixture",
    actor: SYSTEM,
    ...present("key", isOwnKey(key) ? key : givenId && key),
    ...present("sport", givenSport),
    ref: id ?? freeId(book),
    competition: competition ?? known?.competition ?? "Matches",
    participants,
    startsAt: trusted<UnixMillis>(startsAt ?? known?.startsAt ?? NO_START),
    markets: [
      marketRequest(result, participants, "offerMatch: "),
      ...markets.map((market, at) => marketRequest(market, participants, `offerMatch: markets[${at}].`)),
    ],
    updatePrices: true,
  };
  // The id that the first attempt took is not free any more.
  if (id === undefined && useOfKey(book, command)?.status === "accepted")
    for (let number = Number(command.ref.slice("match-".length)); number > 0; number--)
      if (isRetry(book, { ...command, ref: `match-${number}` })) return { ref: `match-${number}` };
  return { ref: command.ref, command };
}

/** The match itself remembers its key, so a repeat finds it however late it comes. */
function idOfKey(key: string): string {
  const units = key.split("").flatMap((unit) => [unit.charCodeAt(0) >> 8, unit.charCodeAt(0) & 0xff]);
  const hash = sha256(Uint8Array.from(units)).subarray(0, 12);
  return `match-${Array.from(hash, (byte) => byte.toString(16).padStart(2, "0")).join("")}`;
}

/** A pick is read whatever its case, so each name must mean one outcome only. */
function checkSides(home: string, away: string): void {
  if (isSame(home, away))
    throw new RangeError(`offerMatch: home and away must differ, but both are "${home}".`);
  for (const [field, name, other] of [
    ["home", home, "away"],
    ["away", away, "home"],
  ] as const) {
    if (isSame(name, "draw") || isSame(name, other))
      throw new RangeError(
        `offerMatch: ${field} cannot be "${name}", which is another pick. Rename the side.`,
      );
  }
}

function matchId(value: unknown, name: string): string {
  if (typeof value === "string" && MATCH_ID.test(value)) return value;
  throw wrong(name, 'a string of 1 to 64 of A–Z a–z 0–9 . _ ~ : / -, such as "derby-2030"', value);
}

function drawOdds(value: unknown, name: string): number | null {
  if (value === undefined) throw wrong(name, "decimal odds, or null if a draw returns the stakes", value);
  return value === null ? null : read.decimalOdds(value, name);
}

interface Priced {
  readonly kind: MarketKind;
  readonly odds: readonly number[];
}

function marketOffer(value: unknown, name: string): Priced {
  const { type, line, period, odds } = read.object({
    type: read.oneOf(MARKET_TYPES),
    line: read.optional(read.line),
    period: read.optional(read.oneOf(PERIODS)),
    odds: read.list(read.decimalOdds, "a list of decimal odds, one for each outcome"),
  })(value, name);
  const kind = { type, ...present("line", line), ...present("period", period) };
  const fault = kindFault(kind, 2);
  if (fault !== undefined) throw new RangeError(`${name}.${fault.path}: ${fault.message}`);
  // `settle` takes no order of finish.
  if (type === "outright")
    throw new RangeError(
      `${name} is not decided by the score. Offer it with apply({ type: "putFixture", … }).`,
    );
  return { kind, odds };
}

function marketRequest(
  { kind, odds }: Priced,
  participants: readonly string[],
  prefix: string,
): MarketRequest {
  checkOdds(odds, outcomeNames(kind, participants), placesOf(kind), prefix);
  return { ...kind, pricing: { odds } };
}

export function checkOdds(
  odds: readonly number[],
  outcomes: readonly string[],
  places: number,
  prefix: string,
): void {
  if (odds.length !== outcomes.length)
    throw new RangeError(`${prefix}odds must have ${outcomes.length} numbers, for ${outcomes.join(", ")}.`);
  if (isArbitrage(odds, places)) {
    throw new RangeError(
      `${prefix}odds ${odds.map((each) => each / ODDS_SCALE).join(", ")} give a sure win to whoever backs all outcomes. Lower them until their inverses add up to ${places} or more.`,
    );
  }
}

function freeId(book: Book): string {
  for (let number = book.totals().games + 1; ; number++) {
    if (book.fixture(`match-${number}`) === undefined) return `match-${number}`;
  }
}

/** @throws Refusal if there is no such match */
export function fixtureNamed(book: Book, id: string): FixtureView {
  return book.fixture(id) ?? refuseUnknownMatch(book, id);
}

function refuseUnknownMatch(book: Book, id: string): never {
  const ids = book.fixtures({ latestFirst: true, limit: 200 }).items.map(({ ref }) => ref);
  const hint = didYouMean(id, ids) || " Give the id that offerMatch returned.";
  throw new Refusal({ code: "fixture_not_found", fixtureId: 0 }, `There is no match ${shown(id)}.${hint}`);
}

/** Finds the outcome that a pick names, whatever its case. @throws Refusal that lists the picks */
export function outcomeNamed(
  book: Book,
  {
    match,
    pick,
    market,
  }: { readonly match: string; readonly pick: string; readonly market: string | undefined },
): { readonly gameId: GameId; readonly outcome: OutcomeKey } {
  // This reads records, because a view would price every market for each bet.
  const state = stateOf.get(book)!;
  const fixture = state.fixtures.find(match) ?? refuseUnknownMatch(book, match);
  if (fixture.inPlay) {
    const message = `The match "${match}" is offered in play, where bets wait. Bet with apply({ type: "placeBet", … }).`;
    throw new Refusal({ code: "wrong_status", state: fixtureStateOf(fixture) }, message);
  }
  const refusal = (message: string): Refusal =>
    new Refusal({ code: "unknown_outcome", outcome: pick }, message);
  const all = fixture.gameIds.map((id) => state.games.get(id)!.text);
  const namesOf = (games: typeof all): string => quoted(games.map((game) => marketName(fixture, game)));
  const games = market === undefined ? all : all.filter((game) => isSame(marketName(fixture, game), market));
  if (games.length === 0)
    throw refusal(`${fixture.name} has no market ${shown(market)}. It has ${namesOf(all)}.`);

  const side = fixture.participants[["home", "away"].indexOf(pick.toLowerCase())];
  const label = side ?? pick;
  const isPicked = (each: string): boolean => isSame(each, label);
  const found = games.filter(({ labels }) => labels.some(isPicked));
  const [game] = found;
  if (game === undefined) {
    const labels = [...new Set(games.flatMap((each) => each.labels))];
    const sides = labels.includes(fixture.participants[0]!) ? ["home", "away"] : [];
    const subject = market === undefined ? fixture.name : `The market "${market}"`;
    throw refusal(`${subject} has no pick ${shown(pick)}. It has ${quoted([...sides, ...labels])}.`);
  }
  if (found.length > 1 && game.id !== all[0]?.id)
    throw refusal(`Several markets have the pick ${shown(pick)}. Name one as market: ${namesOf(found)}.`);
  return { gameId: trusted(game.id), outcome: outcomeKey(game.labels.findIndex(isPicked)) };
}

export function matchOf(book: Book, fixture: FixtureView, now: number): Match {
  const { ref, participants, competition, startsAt, state, facts } = fixture;
  const games = gamesOf(book, fixture);
  const takesBets = ({ status, closesAt }: GameView): boolean =>
    status === "open" && now < (closesAt ?? NO_START);
  const ended = { final: "settled", abandoned: "calledOff" } as const;
  return {
    id: ref,
    home: participants[0]!,
    away: participants[1]!,
    competition,
    startsAt: startsAt === NO_START ? null : dateOf(startsAt),
    status:
      state === "final" || state === "abandoned" ? ended[state] : games.some(takesBets) ? "open" : "closed",
    score: facts?.score === undefined ? null : [...facts.score],
    ...(fixture.sport !== undefined && fixture.sport !== "football" && { sport: fixture.sport }),
    ...present("winner", participants[(facts?.winner ?? 0) - 1]),
    markets: games.map((game) => ({
      name: marketName(fixture, game),
      outcomes: game.outcomes.map(({ label, odds, cap }) => ({
        pick: label,
        odds: odds === null ? null : odds / ODDS_SCALE,
        stakeMaxCents: takesBets(game) ? cap : 0,
      })),
    })),
  };
}

/** A market's question begins with the name of its fixture. */
export function marketName(
  fixture: Pick<FixtureView, "name"> | undefined,
  { question }: Pick<GameView, "question">,
): string {
  return fixture === undefined ? question : question.slice(`${fixture.name}: `.length);
}

function gamesOf(book: Book, { gameIds }: FixtureView): GameView[] {
  return gameIds.map((id) => book.game(id)!);
}

export function isSame(one: string, other: string): boolean {
  return one.trim().toLowerCase() === other.trim().toLowerCase();
}

export function quoted(names: readonly string[]): string {
  return names.map((name) => `"${name}"`).join(", ");
}
