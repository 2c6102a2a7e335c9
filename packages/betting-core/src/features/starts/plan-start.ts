// What the real start of a match would void and restore. It changes nothing, so the command and its preview share it.

import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { TAG } from "../../kernel/base/tags.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import type { Facts } from "../due/facts.ts";
import type { VoidedSpan } from "../due/voided-spans.ts";
import { lateSpanOf, marketsDecidedBy, momentsOf } from "../fixtures/deciding-matches.ts";
import { isReported } from "../fixtures/fixture-life.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { takesSpans } from "../corrections/voiding.ts";
import { withTimes } from "../matches/fixture-details.ts";
import { takenOver } from "../fixtures/follow-fixture.ts";
import { asDue, repricedBy } from "../multiples/change-multiple.ts";
import { isChangeable, recordOf } from "../multiples/multiple-row.ts";
import { membersBetweenStarts } from "../points/what-counts.ts";
import { LEGS_READ_MAX, planFirstSingles, planVoids, type VoidsPlan } from "../positions/plan-voids.ts";
import { legsAfter, multiplesMadeIn, type Span } from "../positions/positions.ts";
import { countsOf } from "../positions/void-positions.ts";
import { hashOfPlan } from "../positions/weigh-voids.ts";
import type { RecordStart } from "./record-start.ts";
import { planRestores, type Restored } from "./restore-bets.ts";
import { factsAfterStart, NEVER, spanOfStart, spansChangedBy, type StartSpans } from "./start-spans.ts";

/** The fixture, its real start, and who says so. */
export type StartQuery = Pick<RecordStart, "fixtureId" | "startsAt" | "feed" | "byKey">;

/** What a real start does to bets. */
export interface StartEffect {
  /** So many singles, legs and sales are void because they came after it. */
  readonly voided: number;
  /** So many singles, legs and sales that an earlier start had voided stand again. */
  readonly restored: number;
  /** False if one entry cannot take all singles. The same command then goes on with the rest. */
  readonly isDone: boolean;
}

/** What `recordStart` would do now. */
export interface StartPreview extends StartEffect {
  /** So many sales would be undone, if any. Before version 5, no later start brings them back. Only counted with `isDone`. */
  readonly sales?: number;
  /** So many members, if any, changed a pick or moved a joker between the stored start and this one. */
  readonly picks?: number;
  readonly previewHash: string;
}

export interface StartPlan {
  /** The fixture as it will be. It is the stored record if that does not change. */
  readonly fixture: FixtureRecord;
  readonly start: StartSpans;
  /** From version 5 on: the games in which the start's span changes, each with the new one. */
  readonly spans: ReadonlyMap<number, VoidedSpan | undefined>;
  readonly voids: VoidsPlan;
  /** Whether `voids` has all that is late. If not, ticks void the legs; in version 4 a later entry does. */
  readonly hasAllVoids: boolean;
  readonly restored: readonly Restored[];
  readonly effect: StartEffect;
}

const NO_VOIDS: VoidsPlan = { games: [], multiples: [], listed: [] };
const NOTHING: StartEffect = { voided: 0, restored: 0, isDone: true };

export function planStart(state: BookState, query: StartQuery, at: number): StartPlan | Rejection {
  const { fixtureId, startsAt, feed } = query;
  const old = state.fixtures.get(fixtureId);
  if (old === undefined) return { code: "fixture_not_found", fixtureId };
  const refusal = takenOver(old, query) ?? startFault(old, startsAt, at);
  if (refusal !== undefined) return refusal;
  const lateIn = lateSpansOf(state, old, query, at);
  if (feed !== undefined && old.realStart !== undefined && old.realStart.feed === undefined) {
    const start = { match: old, games: [], lateIn };
    return {
      fixture: old,
      start,
      spans: new Map(),
      voids: NO_VOIDS,
      hasAllVoids: false,
      restored: [],
      effect: NOTHING,
    };
  }
  const games = marketsDecidedBy(state, old)
    .map((id) => state.games.get(id) as GameRecord)
    .filter((game) => takesSpans(state, game));
  const plan = planBets(state, { match: old, games, lateIn });
  return "code" in plan
    ? plan
    : { ...plan, fixture: withRealStart(old, query, startsAt <= at || !plan.effect.isDone) };
}

/** Says for each market when its stakes would be late. */
export function lateSpansOf(
  state: BookState,
  old: FixtureRecord,
  query: StartQuery,
  at: number,
): StartSpans["lateIn"] {
  const moved = withRealStart(old, query, query.startsAt <= at);
  const started = amended(moved, momentsOf(state, moved, at));
  return (game) => lateSpanOf(started, game);
}

function planBets(state: BookState, start: StartSpans): Omit<StartPlan, "fixture"> | Rejection {
  const { games, lateIn } = start;
  const countsAtOnce = state.version >= SINCE.dueFromFacts;
  const late = (game: number): Span => lateIn(game) ?? NEVER;
  const facts = factsAfterStart(state, start);
  const all = planVoids(state, games, late, facts);
  const hasAllVoids = !("code" in all);
  const voids = "code" in all ? planFirstSingles(state, games, late, facts) : { ...all, hasAll: true };
  if (!hasAllVoids && !countsAtOnce && voids.games.length === 0) return invalid("startsAt", TOO_MUCH);
  const { restored, hasAll } = planRestores(state, start, facts, voids);
  const isDone = hasAll && (countsAtOnce ? voids.hasAll : hasAllVoids);
  const { voided, legs } = countsOf(voids);
  const sales = voids.listed.filter(({ kind }) => kind === "sale" || kind === "multipleSale").length;
  const moved = legsMovedBy(state, start);
  const effect = {
    voided: voided + sales + (hasAllVoids || !countsAtOnce ? legs : moved.voided),
    restored:
      restored.flatMap(({ bets }) => bets).length + moved.restored + cashOutsBack(state, start, facts),
    isDone,
  };
  const spans = countsAtOnce ? spansChangedBy(state, start, isDone) : new Map();
  return { start, spans, voids, hasAllVoids, restored, effect };
}

const TOO_MUCH = "comes before more than one request can void; void shorter spans of time first";

export function previewStart(state: BookState, query: StartQuery, at: number): StartPreview | Rejection {
  const { version } = state;
  if (version < SINCE.confirmedStarts) return { code: "book_version", version, needs: SINCE.confirmedStarts };
  const plan = planStart(state, query, at);
  if ("code" in plan) return plan;
  const sales = countsOf(plan.voids).sales || undefined;
  const picks = membersBetweenStarts(state, plan.fixture) || undefined;
  return {
    ...plan.effect,
    ...present("sales", sales),
    ...present("picks", picks),
    previewHash: hashOfStart(state, plan),
  };
}

export function changesBook(state: BookState, { fixture, spans, voids, effect }: StartPlan): boolean {
  return fixture !== state.fixtures.get(fixture.id) || spans.size + voids.games.length + effect.restored > 0;
}

export function hashOfStart(state: BookState, { voids, restored, effect }: StartPlan): string {
  const ofVoids = hashOfPlan(state, voids);
  const hasher = state.hasher.start(TAG.preview).text(ofVoids).integer(effect.restored);
  for (const bet of restored.flatMap(({ bets }) => bets)) hasher.integer(bet);
  return hasher.finish().hex();
}

export function startFault(fixture: FixtureRecord, startsAt: number, at: number): Rejection | undefined {
  if (fixture.facts?.state === "abandoned") return { code: "wrong_status", state: "abandoned" };
  return startsAt > at && isReported(fixture)
    ? invalid("startsAt", "must have passed, because the match has a score")
    : undefined;
}

/** @param isKept false for a start that is still to come. The fixture then has no real start. */
function withRealStart(old: FixtureRecord, { startsAt, feed }: StartQuery, isKept: boolean): FixtureRecord {
  const moved = withTimes(old, { startsAt, provisional: false });
  const realStart = isKept ? { at: startsAt, ...present("feed", feed) } : undefined;
  if (moved === old && JSON.stringify(realStart) === JSON.stringify(old.realStart)) return old;
  // The fixture's own feed remembers the start, so that it is not taken for a person's change.
  const isOwn = old.feed !== undefined && old.feed.name === feed;
  const marks = isOwn ? amended(old.feed, { startsAt, provisional: undefined }) : old.feed;
  return amended(moved, { realStart, feed: marks });
}

/** Counts the legs between the old beginning of the start's spans and the new one. */
function legsMovedBy(state: BookState, { match, lateIn }: StartSpans): Omit<StartEffect, "isDone"> {
  const moves = marketsDecidedBy(state, match).map((game) => {
    const span = spanOfStart(state, match, game);
    const was: Span = span === undefined ? NEVER : { from: span.from, until: span.until ?? undefined };
    return { game, was, is: lateIn(game) ?? NEVER };
  });
  const before = ({ from, until = NEVER.from }: Span, other: Span): Span => ({
    from,
    until: Math.min(until, other.from),
  });
  return {
    voided: countLegs(
      state,
      moves.map(({ game, was, is }) => [game, before(is, was)]),
    ),
    restored: countLegs(
      state,
      moves.map(({ game, was, is }) => [game, before(was, is)]),
    ),
  };
}

/** A builder is in several of the games. It counts once, unless the legs are too many to read. */
function countLegs(state: BookState, spans: readonly (readonly [game: number, span: Span])[]): number {
  const count = spans.reduce((sum, [game, span]) => sum + legsAfter(state, game, span, 0).count, 0);
  if (state.version < SINCE.dueFromFacts || count > LEGS_READ_MAX) return count;
  const ids = new Set(spans.flatMap(([game, span]) => [...multiplesMadeIn(state, game, span)]));
  return [...ids].filter((id) => {
    const row = state.multiples.inMemory(id);
    return row !== undefined && isChangeable(row, state.at);
  }).length;
}

/** Counts the multiples with a cash-out that is to count again. */
function cashOutsBack(state: BookState, { match, games }: StartSpans, facts: Facts): number {
  const sold = games
    .filter(({ text }) => spanOfStart(state, match, text.id) !== undefined)
    .flatMap(({ text }) => state.multiplesIndex.soldIn(text.id));
  return [...new Set(sold)].filter((id) => {
    const row = state.multiples.inMemory(id)!;
    if (row.cashOuts?.some(({ price }) => price === null) !== true || !isChangeable(row, state.at))
      return false;
    const multiple = recordOf(row);
    return repricedBy(multiple, asDue(multiple, facts)).some(({ before }) => before === null);
  }).length;
}
