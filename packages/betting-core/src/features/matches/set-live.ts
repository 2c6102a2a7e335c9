// Stores the live score of a match. A goal or a red card suspends its markets in the same entry, so bets that wait are refused.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import type { Changed } from "../../kernel/apply/answers.ts";
import {
  added,
  fieldsOf,
  flag,
  listOf,
  number,
  oneOf,
  optional,
  time,
} from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { PHASES, type Score } from "../../kernel/base/refusal-details.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { STOP } from "../../kernel/games/game-record.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { isAbove } from "../../markets/facts.ts";
import { type GoalTime, liveFault, type LiveScore } from "../../markets/live-score.ts";
import { isSilent, timesOf } from "../fixtures/fixture-life.ts";
import {
  amended,
  type FixtureRecord,
  fixtureStateOf,
  isOver,
  type LiveRecord,
} from "../fixtures/fixtures-table.ts";
import { storeFixture, takenOver } from "../fixtures/follow-fixture.ts";
import { clockAtOf, correctsClock } from "../fixtures/match-clock.ts";
import { lagOf } from "../fixtures/source-lag.ts";
import { validityFault } from "../prices/set-prices.ts";
import { cardsAfter } from "./cards.ts";
import { scoreLayout } from "./fixture-layouts.ts";
import { goalsAfter } from "./goals.ts";
import { marketsOf } from "./markets-of.ts";
import { moveGame } from "./reschedule-game.ts";
import { reversalsAfter } from "./reversals.ts";
import { stoppageAfter } from "./stoppage.ts";

/** Reports where a match stands. */
export interface SetLive extends Envelope, FromFeed {
  readonly type: "setLive";
  readonly fixtureId: number;
  /** Without it, a mistaken live score is taken back. */
  readonly live?: LiveScore;
}

/** `changed` is false if the live score was only renewed. `scored` says that the score is another one. */
export type LiveSet = Changed & {
  readonly fixtureId: number;
  readonly scored: boolean;
  /** The red cards have changed, and the score has not. */
  readonly carded?: true;
};

const [RENEWED, CHANGED, SCORED, CARDED] = [0, 1, 2, 3];
const NIL: Score = [0, 0];

export const setLive: Declaration<SetLive, LiveSet> = {
  type: "setLive",
  since: 3,
  actor: "any",
  body: fieldsOf({
    fixtureId: number,
    live: optional(
      fieldsOf<LiveScore>({
        phase: oneOf(PHASES, { firstHalf: 3, halfTime: 3, secondHalf: 3, ended: 3, playing: 3, break: 3 }),
        minute: number,
        score: scoreLayout,
        halfTime: optional(scoreLayout),
        validMs: optional(number),
        added: added(4, number),
        goalTimes: added(
          4,
          listOf(fieldsOf<GoalTime>({ side: number, minute: optional(number), fellAt: optional(time) })),
        ),
        redCards: added(SINCE.lagAndCards, scoreLayout),
        lagMs: added(SINCE.lagAndCards, number),
        stoppage: added(
          SINCE.stoppages,
          oneOf(["penalty", "review", "none"], { penalty: 7, review: 7, none: 7 }),
        ),
      }),
    ),
    byKey: optional(flag),
  }),
  keyLifetime: "hour",
  // A feed must not fill the memory.
  isLeaf: (_command, { scored, carded }) => scored || carded === true,
  audited: true,
  houseCause: null,
  // No market needs recalling: only a finished fixture has archived ones, and it refuses a live score.
  // The match is not named either, so it still takes this command while it is frozen.
  subjects: "book",

  decide(state, command) {
    const { type, actor, fixtureId, live } = command;
    const fixture = state.fixtures.get(fixtureId);
    if (fixture === undefined) return { code: "fixture_not_found", fixtureId };
    const refusal = refusalOf(fixture, command);
    if (refusal !== undefined) return refusal;
    const before = fixture.live;
    if (live === undefined && before === undefined) return RENEWED;

    if (live === undefined) takeBack(state, fixture);
    else report(state, fixture, live, command);
    const after = state.fixtures.get(fixtureId) as FixtureRecord;
    const isSame = live !== undefined && isRenewal(fixture, after, live);
    if (!isSame || isSilent(fixture, state.at)) state.events.push({ type: "fixtureChanged", fixtureId });
    const keepsScore = live !== undefined && isSameScore(before?.score ?? NIL, live.score);
    const isIncident = !keepsScore || changesCards(before, live);
    if (isIncident || before?.stoppage !== after.live?.stoppage)
      state.note(type, { actor, fixtureId, before: auditOf(before), after: auditOf(after.live) });
    if (!isIncident) return isSame ? RENEWED : CHANGED;
    return keepsScore ? CARDED : SCORED;
  },

  answer: (_state, { fixtureId }, { reference }) => ({
    fixtureId,
    changed: reference !== RENEWED,
    scored: reference === SCORED,
    ...(reference === CARDED && { carded: true }),
  }),

  refusal({ fixtures }, { fixtureId }, code) {
    const fixture = fixtures.get(fixtureId);
    return code === "wrong_status" && fixture !== undefined ? wrongStatus(fixture) : undefined;
  },
};

function refusalOf(fixture: FixtureRecord, command: SetLive): Rejection | undefined {
  const { live, byKey = false } = command;
  const wrong = live && (liveFault(live) ?? validityFault(live.validMs));
  if (wrong !== undefined) return invalid(wrong.path, wrong.message);
  if (byKey && live?.validMs === undefined)
    return invalid("validMs", "A key must send it, so that a silent feed suspends the match.");
  if (fixture.participants.length !== 2) return invalid("score", "Only a match of two sides has a score.");
  const revives = byKey && fixture.live?.phase === "ended" && live?.phase !== "ended";
  return takenOver(fixture, command) ?? (isOver(fixture) || revives ? wrongStatus(fixture) : undefined);
}

/** The refusal of something that the fixture's facts or live score rule out. */
export function wrongStatus(fixture: FixtureRecord): Rejection {
  const phase = isOver(fixture) ? undefined : fixture.live?.phase;
  return { code: "wrong_status", state: fixtureStateOf(fixture), ...present("phase", phase) };
}

function report(
  state: BookState,
  fixture: FixtureRecord,
  asked: LiveScore,
  { actor, byKey = false }: SetLive,
): void {
  const { at, rules } = state;
  const before = fixture.live;
  const { phase, minute, score, validMs, added: addedMinutes, redCards = before?.redCards } = asked;
  // A feed may leave the half-time score out of its last report. The facts still need it.
  const known = phase === "ended" && !isAbove(before?.halfTime, score) ? before?.halfTime : undefined;
  const halfTime = asked.halfTime ?? known;
  const isIncident =
    before !== undefined && (!isSameScore(before.score, score) || changesCards(before, asked));
  const isRenewed = before !== undefined && isSameState(before, asked);
  const since = isRenewed ? before.at : at;
  const clockAt = isRenewed ? before.clockAt : clockAtOf(before, asked, at);
  // A feed that runs with a person's login is known by its lag.
  const isFeed = byKey || asked.lagMs !== undefined;
  const needsCards = rules?.inPlay !== undefined && isFeed && phase !== "ended";
  const live: LiveRecord = {
    phase,
    minute,
    score: [...score],
    ...(halfTime !== undefined && { halfTime: [...halfTime] }),
    ...(validMs !== undefined && { validMs, validUntil: at + validMs }),
    at: since,
    ...present("scoredAt", isIncident ? at : before?.scoredAt),
    ...present("added", addedMinutes),
    ...(state.version >= SINCE.phasesEnd && clockAt !== since && present("clockAt", clockAt)),
    ...(redCards !== undefined && { redCards: [...redCards] }),
    ...present("lagMs", asked.lagMs),
    ...(needsCards && asked.redCards === undefined && { cardsUnknown: true }),
    ...stoppageAfter(
      before,
      asked,
      byKey ? actor : undefined,
      isFeed && state.version >= SINCE.reviewOutlastsGoal,
    ),
  };
  const lagMs = lagOf(rules, { ...fixture, live });
  const goals = goalsAfter(state, fixture, asked, lagMs);
  const cards = cardsAfter(fixture, redCards ?? NIL, { reportedAt: at, ...present("lagMs", lagMs) });
  // A match that is being played is not postponed.
  const facts = fixture.facts?.state === "postponed" ? null : fixture.facts;
  const isOutdated =
    before === undefined ||
    isIncident ||
    before.stoppage !== live.stoppage ||
    !isSameScore(before.halfTime, halfTime);
  // The model's prices count on the minutes that are left, and on a report of each red card.
  const outdatesModel =
    before?.added !== addedMinutes ||
    before?.cardsUnknown !== live.cardsUnknown ||
    (state.version >= SINCE.keptPrices && before !== undefined && correctsClock(before, live, at));
  storeFixture(
    state,
    amended(fixture, { live, goals, cards, facts, ...reversalsOf(state, fixture, asked) }),
    ({ trading }) => isOutdated || (outdatesModel && trading?.byModel === true),
  );
}

/** A start that moved during the live score reaches the markets now. */
function takeBack(state: BookState, fixture: FixtureRecord): void {
  for (const game of fixture.facts === null ? marketsOf(state, fixture) : []) {
    if (game.result === null && game.text.startsAt !== fixture.startsAt)
      moveGame(state, game, timesOf(fixture, state.version), STOP.none);
  }
  storeFixture(
    state,
    amended(fixture, { live: undefined, goals: undefined, cards: undefined, ...reversalsOf(state, fixture) }),
    () => true,
  );
}

function reversalsOf({ version, at }: BookState, fixture: FixtureRecord, next?: LiveScore) {
  return version < SINCE.reversedIncidents ? {} : { reversals: reversalsAfter(fixture, next, at) };
}

function isRenewal({ live, goals }: FixtureRecord, after: FixtureRecord, asked: LiveScore): boolean {
  if (live === undefined || !isSameState(live, asked) || live.added !== asked.added) return false;
  if (changesCards(live, asked) || live.cardsUnknown !== after.live?.cardsUnknown) return false;
  if (live.lagMs !== asked.lagMs || live.stoppage !== after.live?.stoppage) return false;
  return asked.goalTimes === undefined || JSON.stringify(goals) === JSON.stringify(after.goals);
}

function isSameState(before: LiveScore, { phase, minute, score, halfTime }: LiveScore): boolean {
  const keepsHalfTime = phase === "ended" && halfTime === undefined;
  return (
    before.phase === phase &&
    before.minute === minute &&
    isSameScore(before.score, score) &&
    (keepsHalfTime || isSameScore(before.halfTime, halfTime))
  );
}

function changesCards(before: LiveScore | undefined, { redCards }: LiveScore): boolean {
  return redCards !== undefined && !isSameScore(before?.redCards ?? NIL, redCards);
}

function isSameScore(one: Score | undefined, other: Score | undefined): boolean {
  return one?.join() === other?.join();
}

function auditOf(live: LiveScore | undefined): AuditFacts {
  if (live === undefined) return { score: null };
  return {
    score: live.score.join("-"),
    minute: live.minute,
    ...present("redCards", live.redCards?.join("-")),
    ...present("stoppage", live.stoppage),
  };
}
