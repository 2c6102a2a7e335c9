import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import {
  added,
  fieldsOf,
  flag,
  number,
  oneOf,
  optional,
  reason,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { SYSTEM } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { type Trading, type GameRecord, isAllDecided, STOP } from "../../kernel/games/game-record.ts";
import { hasPassed, stopGame } from "../../kernel/games/stops.ts";
import { needsLiveScore } from "../fixtures/fixture-life.ts";
import { amended, type FixtureRecord, isOver } from "../fixtures/fixtures-table.ts";
import { catchUp, keepPrices, storeFixture, takenOver } from "../fixtures/follow-fixture.ts";
import {
  FEED_SILENT,
  isOutOfDate,
  isSilenceDue,
  lowerStop,
  reopenGame,
  replaceReason,
} from "../fixtures/holds.ts";
import { type FixtureAnswer, fixtureChanged } from "./fixture-answer.ts";
import { marketsOf } from "./markets-of.ts";
import { changeMatchStops, stopMatch } from "../stopping/match-stops.ts";
import { emergencyRefusal } from "../stopping/resume.ts";
import { FEED_STOP_CODES, type FeedStopCode, newStop, type Stop } from "../stops/stop.ts";

/** Suspends or resumes all markets of a fixture that can change. */
export interface ChangeFixture extends Envelope, FromFeed {
  readonly type: "changeFixture";
  readonly fixtureId: number;
  readonly to: "suspended" | "open";
  readonly reason?: string;
  /** With `open`: also opens markets whose prices are out of date. */
  readonly keepPrices?: boolean;
  /** The fixture's feed asks. It changes no suspension of a person, and repeats none that a person has lifted. */
  readonly byFeed?: boolean;
  /** With `byFeed`: the name of the feed that asks, by default the one that leads the fixture; from version 10 on. */
  readonly feed?: string;
  /** With `byFeed` and `suspended`: why the feed stops it; from version 10 on. */
  readonly code?: FeedStopCode;
  /** With `open`: ends only the stop that a restore has added; from version 10 on. */
  readonly afterRestore?: boolean;
}

export const changeFixture: Declaration<ChangeFixture, FixtureAnswer> = {
  type: "changeFixture",
  since: 2,
  actor: "any",
  body: fieldsOf({
    fixtureId: number,
    to: oneOf(["suspended", "open"], { suspended: 2, open: 2 }),
    reason: optional(reason),
    keepPrices: added(3, flag),
    byKey: added(3, flag),
    byFeed: added(3, flag),
    feed: added(SINCE.stops, word),
    code: added(
      SINCE.stops,
      oneOf(FEED_STOP_CODES, { lost: SINCE.stops, unpriced: SINCE.stops, unsure: SINCE.stops }),
    ),
    afterRestore: added(SINCE.stops, flag),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "own",
  subjects: ({ fixtureId }) => [{ fixtureId }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { fixtureId, to, byFeed, afterRestore } = command;
    const fixture = state.fixtures.get(fixtureId);
    if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
    const isResume = to === "open" && byFeed !== true && afterRestore !== true;
    const refusal = takenOver(fixture, command) ?? (isResume ? emergencyRefusal(state, command) : undefined);
    if (refusal !== undefined) return refusal;
    if (trialAt !== undefined) return 0;
    const hasStops = state.version >= SINCE.stops;
    if (!hasStops && byFeed === true && !isFeedsToChange(state, fixture, command)) return 0;
    const keeps = to === "open" && command.keepPrices === true && !needsLiveScore(fixture, state.at);
    const changed = audited(state, fixture, command, keeps, () => {
      let hasChanged = hasStops
        ? changeMatchStops(state, fixture, command, isAskerSilent(state, fixture, command))
        : storeSuspension(state, fixture, command);
      if (hasStops && (to === "suspended" || (byFeed === true && !hasChanged))) return hasChanged;
      for (const game of marketsOf(state, fixture)) {
        if (to === "open" ? resume(state, fixture, game, keeps) : suspend(state, game, command.reason))
          hasChanged = true;
      }
      return hasChanged;
    });
    // Before version 10, a person's suspension may have hidden that the feed fell silent.
    return (to === "open" && suspendIfSilent(state, fixtureId)) || changed ? 1 : 0;
  },

  answer: fixtureChanged,
};

/** Makes a change, and writes its audit row if it has changed anything. */
function audited(
  state: BookState,
  fixture: FixtureRecord,
  { actor, to, reason }: Pick<ChangeFixture, "actor" | "to" | "reason">,
  keepsPrices: boolean,
  change: () => boolean,
): boolean {
  const countOpen = (): number => marketsOf(state, fixture).filter(({ status }) => status === "open").length;
  const before = { openMarkets: countOpen() };
  if (!change()) return false;
  const after = { status: to, openMarkets: countOpen(), ...(keepsPrices && { keepPrices: "true" }) };
  state.note("changeFixture", { actor, fixtureId: fixture.id, ...present("reason", reason), before, after });
  return true;
}

/** From version 10 on: the book itself stops a match. @returns whether anything changed */
export function stopMatchFor(state: BookState, fixture: FixtureRecord, stop: Stop): boolean {
  const command = { actor: SYSTEM, to: "suspended", ...present("reason", stop.reason) } as const;
  return audited(state, fixture, command, false, () => stopMatch(state, fixture, stop));
}

/** A command calls it after a change that can leave a match to a feed that is already silent. @returns whether it did */
export function suspendIfSilent(state: BookState, fixtureId: number): boolean {
  const fixture = state.fixtures.get(fixtureId);
  if (fixture === undefined || !isSilenceDue(state, fixture, state.at)) return false;
  return state.version < SINCE.stops
    ? suspendForFeed(state, fixtureId, FEED_SILENT)
    : stopMatchFor(state, fixture, newStop(state, "silentFeed", fixture.feed?.name, FEED_SILENT));
}

/** Before version 10: suspends a fixture so that its feed can resume it. @returns whether anything changed */
export function suspendForFeed(state: BookState, fixtureId: number, reason: string): boolean {
  const stop = { fixtureId, to: "suspended", byFeed: true, ...(reason !== "" && { reason }) } as const;
  return changeFixture.decide(state, { type: "changeFixture", actor: SYSTEM, ...stop }) === 1;
}

function isAskerSilent({ feeds, at }: BookState, fixture: FixtureRecord, { feed }: ChangeFixture): boolean {
  const name = feed ?? fixture.feed?.name;
  return name !== undefined && feeds.isSilent(name, at);
}

/** A silent feed must report before it resumes a match, or nothing would suspend that match again. */
function isFeedsToChange(
  { feeds, at }: BookState,
  { feed, suspension }: FixtureRecord,
  { to, reason = "" }: ChangeFixture,
): boolean {
  if (feed === undefined || (suspension !== undefined && feed.stop === undefined)) return false;
  return to === "open" ? feed.stop !== undefined && !feeds.isSilent(feed.name, at) : feed.stop !== reason;
}

/** In versions 3 to 9, the fixture keeps its suspension for markets that come later. @returns whether it changed */
function storeSuspension(state: BookState, fixture: FixtureRecord, command: ChangeFixture): boolean {
  if (state.version < SINCE.marketsFollowFixture || isOver(fixture)) return false;
  const { to, reason, byFeed = false } = command;
  const suspension = to === "open" ? undefined : present("reason", reason);
  // A person's suspension replaces the feed's. A person's resumption leaves the feed's mark.
  const [ofFeed, ofPerson] = to === "open" ? [undefined, fixture.feed?.stop] : [reason ?? "", undefined];
  const stop = byFeed ? ofFeed : ofPerson;
  if (JSON.stringify(suspension) === JSON.stringify(fixture.suspension) && stop === fixture.feed?.stop) {
    catchUp(state, fixture);
    return false;
  }
  storeFixture(
    state,
    amended(fixture, { suspension, feed: fixture.feed && amended(fixture.feed, { stop }) }),
  );
  state.events.push({ type: "fixtureChanged", fixtureId: fixture.id });
  return true;
}

function suspend(state: BookState, game: GameRecord, reason: string | undefined): boolean {
  if (stopGame(state, game, "suspended", STOP.fixture, reason)) return true;
  if (state.version >= SINCE.marketsFollowFixture) replaceReason(state, game, STOP.fixture, reason);
  return false;
}

function resume(state: BookState, { facts }: FixtureRecord, game: GameRecord, keepsPrices: boolean): boolean {
  if (facts?.state === "postponed" || hasPassed(game.text.closesAt, state.at))
    return state.version >= SINCE.marketsFollowFixture && lowerStop(state, game, STOP.fixture);
  const hasOwnStop =
    state.version < SINCE.stops
      ? (game.trading as Trading).stop > STOP.fixture
      : state.marketStops.of(game.text.id).length > 0;
  const keeps =
    keepsPrices &&
    game.status === "suspended" &&
    !hasOwnStop &&
    isOutOfDate(state, game) &&
    !isAllDecided(game);
  return reopenGame(state, keeps ? keepPrices(state, game) : game, STOP.fixture);
}
