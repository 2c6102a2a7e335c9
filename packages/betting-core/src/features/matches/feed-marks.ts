// Tells a person's value of a fixture from a feed's. The fixture keeps what its feed last set, so any other value is a
// person's. A feed therefore needs no memory, and two copies of it cannot undo each other.

import type { BookState } from "../../all-features/book-state.ts";
import { present } from "../../kernel/base/present.ts";
import { type GameId, trusted } from "../../kernel/base/units.ts";
import { isSameKind } from "../../markets/market-kind.ts";
import { fixtureModel } from "../../match-model/fixture-model.ts";
import { amended, type FeedMarks, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { followFixture } from "../fixtures/follow-fixture.ts";
import { confirmModel, confirmOdds, notesConfirmations } from "../prices/confirm-prices.ts";
import { applyPrices, offeredOdds } from "../prices/set-prices.ts";
import { withoutOldTimes } from "./last-listed.ts";
import { type MarketRecord, marketsOf } from "./markets-of.ts";
import type { MarketRequest, PutFixture } from "./put-fixture.ts";
import type { FeedMarksView } from "./views.ts";
import { handedOver } from "../stops/stop.ts";
import { feedStopView } from "./suspension-view.ts";

/** A source's date may lack its zone. One that is further ahead is wrong, and would make all later answers look old. */
const AHEAD_MS_MAX = 3 * 3_600_000;

/** A feed's import without what would undo a person's change, or a newer answer of the source. */
export function withoutUndoing(state: BookState, sent: PutFixture): PutFixture {
  const { type, actor, ref, feed, byKey } = sent;
  const fixture = feed && state.fixtures.find(ref);
  const marks = fixture?.feed;
  if (fixture === undefined || marks === undefined) return sent;
  // A person may have renamed the competition. With another feed or other sides, the ref may mean another match.
  const isItsMatch = feed?.name === marks.name && isSame(sent.participants, marks.participants);
  const competition = isItsMatch ? fixture.competition : sent.competition;
  if (isOlder(sent, marks)) {
    const asItIs = { ref, competition, participants: fixture.participants, startsAt: fixture.startsAt };
    return { type, actor, ...asItIs, markets: [], ...present("byKey", byKey) };
  }
  const command = amended(withoutOldTimes(sent, fixture, marks), { competition });
  const unpriced = amended(command, { model: undefined, markets: [] });
  if (fixture.lapsed === true && command.startsAt !== fixture.startsAt) return sent;
  const { participants } = isSame(fixture.participants, marks.participants) ? command : fixture;
  if (!isSame(fixture.model, marks.model)) return { ...unpriced, participants };
  const byHand = marketsOf(state, fixture).filter((game) => !isPricedByFeed(state, marks, game));
  const markets = command.markets.filter(
    (asked) => !byHand.some(({ trading }) => isSameKind(trading.kind, asked)),
  );
  return { ...command, participants, markets };
}

/**
 * After a feed's import, marks the values that are as the feed asked. A quoted market of the feed that the source has
 * dropped, such as an old line, is out of date until the source has it again.
 */
export function markImport(state: BookState, fixtureId: number, command: PutFixture): void {
  const fixture = state.fixtures.get(fixtureId) as FixtureRecord;
  const { feed, actor, startsAt, participants, model } = command;
  if (feed === undefined || isOver(fixture)) return;
  const games = marketsOf(state, fixture);
  // The first import of a feed adopts the fixture as it is.
  const marks: FeedMarks = fixture.feed ?? {
    name: feed.name,
    startsAt,
    participants: [],
    ...pricesAsMarks(fixture, games),
  };
  if (isOlder(command, marks)) return;
  const hasQuotes = command.markets.some(({ pricing }) => pricing.odds !== undefined);
  const markets = games.flatMap((game) => {
    const [gameId, odds] = [trusted<GameId>(game.text.id), game.text.virtual];
    const mark = marks.markets.find((one) => one.gameId === gameId);
    const asked = command.markets.find((request) => isSameKind(game.trading.kind, request));
    const isRunning = game.status === "open" || game.status === "suspended";
    if (asked !== undefined && hasOddsOf(state, game, asked)) {
      if (isRunning && mark?.isListed === false) applyPrices(state, { gameId, actor, odds });
      return [{ gameId, odds: [...odds], isListed: true }];
    }
    if (mark?.isListed !== true || asked !== undefined || !hasQuotes) return mark ?? [];
    if (isRunning && isPricedByFeed(state, marks, game)) followFixture(state, game, true);
    return [{ ...mark, isListed: false }];
  });
  const areNamesTaken = fixture.feed === undefined || isSame(fixture.participants, participants);
  const isModelTaken = model !== undefined && isSame(fixture.model, fixtureModel(model));
  const updatedAt = (feed.updatedAt ?? 0) <= state.at + AHEAD_MS_MAX ? feed.updatedAt : undefined;
  const isProvisional = command.provisional ?? (startsAt === marks.startsAt && marks.provisional);
  const next: FeedMarks = {
    name: feed.name,
    ...present("updatedAt", updatedAt ?? (marks.name === feed.name ? marks.updatedAt : undefined)),
    startsAt,
    participants: areNamesTaken ? fixture.participants : marks.participants,
    ...present("model", isModelTaken ? fixture.model : marks.model),
    markets,
    ...present("stop", marks.stop),
    ...present("provisional", isProvisional || undefined),
  };
  const stops = fixture.stops && handedOver(fixture.stops, marks.name, feed.name);
  if (!isSame(next, fixture.feed)) state.fixtures.put(fixtureId, amended(fixture, { feed: next, stops }));
}

/**
 * After `markImport`, dates the prices that are as a feed or a program asked. An unchanged price is confirmed only by a
 * later time of its source, so reading the same file again confirms nothing.
 *
 * @param old the fixture before the import
 */
export function confirmImport(state: BookState, old: FixtureRecord | undefined, command: PutFixture): void {
  const { ref, feed, byKey, guess, model, markets } = command;
  const fixture = state.fixtures.find(ref) as FixtureRecord;
  const isFed = (feed !== undefined || byKey === true) && guess === undefined;
  if (!notesConfirmations(state) || !isFed || isOver(fixture)) return;
  const stamp = feed?.updatedAt;
  const isLater = stamp !== undefined && stamp === fixture.feed?.updatedAt && stamp !== old?.feed?.updatedAt;
  const at = Math.min(state.at, stamp ?? state.at);
  const hasModel = model !== undefined && isSame(fixture.model, fixtureModel(model));
  if (hasModel && (isLater || fixture.model !== old?.model)) confirmModel(state, fixture.id, at);
  for (const game of marketsOf(state, fixture)) {
    const asked = markets.find((request) => isSameKind(game.trading.kind, request));
    const hasOdds = asked !== undefined && game.result === null && hasOddsOf(state, game, asked);
    if (hasOdds && (isLater || game.quotes?.index === state.index)) confirmOdds(state, game.text.id, at);
  }
}

/** The marks of a fixture that is given back to its feed. Its prices count as the feed's, and its start and names stay. */
export function marksGivenBack(state: BookState, fixture: FixtureRecord): FeedMarks | undefined {
  const { feed, suspension } = fixture;
  if (feed === undefined || isOver(fixture)) return feed;
  const { model, markets } = pricesAsMarks(fixture, marketsOf(state, fixture), feed);
  return amended(feed, { model, markets, stop: suspension === undefined ? undefined : feed.stop });
}

export function marksView(state: BookState, fixture: FixtureRecord, marks: FeedMarks): FeedMarksView {
  const { name, updatedAt, startsAt, participants, model } = marks;
  const games = isOver(fixture) ? [] : marketsOf(state, fixture);
  const differs = {
    start: fixture.startsAt !== marks.startsAt,
    names: !isSame(fixture.participants, marks.participants),
    model: !isSame(fixture.model, model),
    prices: games.some((game) => !isPricedByFeed(state, marks, game)),
  };
  return {
    name,
    ...present("updatedAt", updatedAt),
    startsAt,
    participants,
    ...feedStopView(fixture, marks),
    byHand: (["start", "names", "model", "prices"] as const).filter((part) => differs[part]),
  };
}

function pricesAsMarks({ model }: FixtureRecord, games: readonly MarketRecord[], before?: FeedMarks) {
  const markets = games.filter(isQuoted).map(({ text: { id, virtual }, trading }) => {
    const wasListed = before?.markets.find(({ gameId }) => gameId === id)?.isListed;
    // A dropped market that a person has priced since counts as listed, so that the next import drops it again.
    const isListed = wasListed === false ? trading.stale !== true : wasListed;
    return { gameId: trusted<GameId>(id), odds: [...virtual], ...present("isListed", isListed) };
  });
  return { ...present("model", model), markets };
}

/** Markets that no import can price count as the feed's. */
function isPricedByFeed(state: BookState, { markets }: FeedMarks, game: MarketRecord): boolean {
  const odds = markets.find(({ gameId }) => gameId === game.text.id)?.odds;
  return !isQuoted(game) || (odds !== undefined && hasOddsOf(state, game, { pricing: { odds } }));
}

function hasOddsOf(
  state: BookState,
  game: MarketRecord,
  { pricing }: Pick<MarketRequest, "pricing">,
): boolean {
  const offered = (odds: readonly number[]): string => offeredOdds(state, game, odds).join();
  return pricing.odds !== undefined && isQuoted(game) && offered(pricing.odds) === offered(game.text.virtual);
}

function isQuoted({ text, trading }: MarketRecord): boolean {
  return text.pricing.strategy === "quoted" && trading.byModel !== true;
}

/** The clocks of two sources cannot be compared. */
function isOlder({ feed }: PutFixture, marks: FeedMarks): boolean {
  return feed?.name === marks.name && (feed.updatedAt ?? Number.POSITIVE_INFINITY) < (marks.updatedAt ?? 0);
}

function isSame(one: unknown, other: unknown): boolean {
  return JSON.stringify(one) === JSON.stringify(other);
}
