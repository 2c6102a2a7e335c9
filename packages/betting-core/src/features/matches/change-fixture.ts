import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { added, fieldsOf, flag, number, oneOf, optional, reason } from "../../kernel/base/bytes/layout.ts";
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
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: null,
  ifArchived: "own",
  subjects: ({ fixtureId }) => [{ fixtureId }],

  decide(state, command) {
    const { type, actor, fixtureId, to, reason } = command;
    const fixture = state.fixtures.get(fixtureId);
    if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
    const refusal = takenOver(fixture, command);
    if (refusal !== undefined) return refusal;
    if (command.byFeed === true && !isFeedsToChange(state, fixture, command)) return 0;
    const countOpen = (): number =>
      marketsOf(state, fixture).filter(({ status }) => status === "open").length;
    const before = { openMarkets: countOpen() };
    const keeps = to === "open" && command.keepPrices === true && !needsLiveScore(fixture, state.at);
    let changed = storeSuspension(state, fixture, command);
    for (const game of marketsOf(state, fixture)) {
      if (to === "open" ? resume(state, fixture, game, keeps) : suspend(state, game, reason)) changed = true;
    }
    if (changed) {
      const after = { status: to, openMarkets: countOpen(), ...(keeps && { keepPrices: "true" }) };
      state.note(type, { actor, fixtureId, ...present("reason", reason), before, after });
    }
    // A person's suspension may have hidden that the feed fell silent.
    if (to === "open" && suspendIfSilent(state, fixtureId)) changed = true;
    return changed ? 1 : 0;
  },

  answer: fixtureChanged,
};

/** A command calls it after a change that can leave a match to a feed that is already silent. @returns whether it did */
export function suspendIfSilent(state: BookState, fixtureId: number): boolean {
  return (
    isSilenceDue(state, state.fixtures.get(fixtureId), state.at) &&
    suspendForFeed(state, fixtureId, FEED_SILENT)
  );
}

/** Suspends a fixture so that its feed can resume it. @returns whether anything changed */
export function suspendForFeed(state: BookState, fixtureId: number, reason: string): boolean {
  const stop = { fixtureId, to: "suspended", byFeed: true, ...(reason !== "" && { reason }) } as const;
  return changeFixture.decide(state, { type: "changeFixture", actor: SYSTEM, ...stop }) === 1;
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

/** From version 3 on, the fixture keeps its suspension for markets that come later. @returns whether it changed */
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
  const isOwn = game.status === "suspended" && (game.trading as Trading).stop <= STOP.fixture;
  const keeps = keepsPrices && isOwn && isOutOfDate(state, game) && !isAllDecided(game);
  return reopenGame(state, keeps ? keepPrices(state, game) : game, STOP.fixture);
}
