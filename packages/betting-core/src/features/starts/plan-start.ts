// What the real start of a match would void and restore. It changes nothing, so the command and its preview share it.

import { present } from "../../base/present.ts";
import { invalid } from "../../base/rejected.ts";
import type { Rejection } from "../../base/rejections.ts";
import { TAG } from "../../base/tags.ts";
import { SINCE } from "../../base/versions.ts";
import type { BookState } from "../../state/book-state.ts";
import { isWithdrawn } from "../../state/payouts/standing.ts";
import { lateSpanOf, lateSpansOf, marketsDecidedBy, momentsOf } from "../../state/tables/deciding-matches.ts";
import { isReported } from "../../state/tables/fixture-life.ts";
import { amended, type FixtureRecord } from "../../state/tables/fixtures-table.ts";
import type { GameRecord } from "../../state/tables/game-record.ts";
import { closedToVoids } from "../bets/voiding.ts";
import { withTimes } from "../fixtures/fixture-details.ts";
import { takenOver } from "../games/follow-fixture.ts";
import { followsStartOf } from "../multiples/voided-spans.ts";
import { planFirstSingles, planVoids, VOIDED_MAX, type VoidsPlan } from "../positions/plan-voids.ts";
import { isIn, legsAfter, type Span } from "../positions/positions.ts";
import { countsOf } from "../positions/void-positions.ts";
import { hashOfPlan } from "../positions/weigh-voids.ts";
import type { RecordStart } from "./record-start.ts";

/** The fixture, its real start, and who says so. */
export type StartQuery = Pick<RecordStart, "fixtureId" | "startsAt" | "feed" | "byKey">;

/** What a real start does to bets. */
export interface StartEffect {
  /** So many singles, legs and sales are void because they came after it. */
  readonly voided: number;
  /** So many singles and legs that an earlier start had voided stand again. */
  readonly restored: number;
  /** False if one entry cannot take all singles. The same command then goes on with the rest. */
  readonly isDone: boolean;
}

/** What `recordStart` would do now. */
export interface StartPreview extends StartEffect {
  /** So many sales would be undone, if any. No later start brings them back. Only counted with `isDone`. */
  readonly sales?: number;
  readonly previewHash: string;
}

export interface StartPlan {
  /** The fixture as it will be. It is the stored record if that does not change. */
  readonly fixture: FixtureRecord;
  /** When stakes on one of the markets that the match decides are late, if ever. */
  readonly lateIn: (game: number) => Span | undefined;
  readonly voids: VoidsPlan;
  /** Whether `voids` has all that is late. Only then do the legs follow the start. */
  readonly hasAllVoids: boolean;
  readonly restored: readonly { readonly game: GameRecord; readonly bets: readonly number[] }[];
  readonly effect: StartEffect;
}

const NEVER: Span = { from: Number.MAX_SAFE_INTEGER };
const NOTHING: StartEffect = { voided: 0, restored: 0, isDone: true };

export function planStart(state: BookState, query: StartQuery, at: number): StartPlan | Rejection {
  const { fixtureId, startsAt, feed } = query;
  const old = state.fixtures.get(fixtureId);
  if (old === undefined) return { code: "fixture_not_found", fixtureId };
  const refusal = takenOver(old, query) ?? startFault(old, startsAt, at);
  if (refusal !== undefined) return refusal;
  const moved = withRealStart(old, query, startsAt <= at);
  const started = amended(moved, momentsOf(state, moved, at));
  const lateIn = (game: number): Span | undefined => lateSpanOf(started, game);
  const span = (game: number): Span => lateIn(game) ?? NEVER;
  if (feed !== undefined && old.realStart !== undefined && old.realStart.feed === undefined) {
    const voids = planFirstSingles(state, [], span);
    return { fixture: old, lateIn, voids, hasAllVoids: false, restored: [], effect: NOTHING };
  }
  const games = marketsDecidedBy(state, old)
    .map((id) => state.games.get(id) as GameRecord)
    .filter((game) => closedToVoids(state, game) === undefined);
  const all = planVoids(state, games, span);
  const hasAllVoids = !("code" in all);
  const voids = "code" in all ? planFirstSingles(state, games, span) : all;
  if ("code" in all && voids.games.length === 0) return invalid("startsAt", TOO_MUCH);
  const { restored, count } = voidedInTime(state, games, started);
  const { voided, legs } = countsOf(voids);
  const sales = voids.listed.filter(({ kind }) => kind === "sale" || kind === "multipleSale").length;
  const effect = {
    voided: voided + legs + sales,
    restored: Math.min(count, VOIDED_MAX) + legsBefore(state, old, span),
    isDone: hasAllVoids && count <= VOIDED_MAX,
  };
  const fixture = withRealStart(old, query, startsAt <= at || !effect.isDone);
  return { fixture, lateIn, voids, hasAllVoids, restored, effect };
}

const TOO_MUCH = "comes before more than one request can void; void shorter spans of time first";

export function previewStart(state: BookState, query: StartQuery, at: number): StartPreview | Rejection {
  const { version } = state;
  if (version < SINCE.confirmedStarts) return { code: "book_version", version, needs: SINCE.confirmedStarts };
  const plan = planStart(state, query, at);
  if ("code" in plan) return plan;
  const sales = countsOf(plan.voids).sales || undefined;
  return { ...plan.effect, ...present("sales", sales), previewHash: hashOfStart(state, plan) };
}

export function changesBook(state: BookState, { fixture, voids, effect }: StartPlan): boolean {
  return fixture !== state.fixtures.get(fixture.id) || voids.games.length + effect.restored > 0;
}

export function hashOfStart(state: BookState, { voids, restored, effect }: StartPlan): string {
  const ofVoids = hashOfPlan(state, voids);
  const hasher = state.hasher.start(TAG.preview).text(ofVoids).integer(effect.restored);
  for (const bet of restored.flatMap(({ bets }) => bets)) hasher.integer(bet);
  return hasher.finish().hex();
}

function startFault(fixture: FixtureRecord, startsAt: number, at: number): Rejection | undefined {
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

/** The first singles that an earlier start has voided, and that are not late by this one. `count` is that of all. */
function voidedInTime(state: BookState, games: readonly GameRecord[], started: FixtureRecord) {
  const { bets, departures } = state;
  let count = 0;
  const restored = games.flatMap((game) => {
    const spans = lateSpansOf(state, game, started);
    const due = departures.ofGame(game.text.id).filter(({ bet, index, byStart }) => {
      const isVoid = byStart === true && departures.has(bet) && departures.of(bet).index === index;
      // A bet on a runner that was withdrawn meanwhile is void in any case.
      const stands = isVoid && !isWithdrawn(game, bets.outcome.get(bet));
      return stands && !spans.some((span) => isIn(span, bets.at.get(departures.originalOf(bet))));
    });
    const taken = due.slice(0, Math.max(0, VOIDED_MAX - count));
    count += due.length;
    return taken.length === 0 ? [] : [{ game, bets: taken.map(({ bet }) => bet) }];
  });
  return { restored, count };
}

function legsBefore(state: BookState, fixture: FixtureRecord, late: (game: number) => Span): number {
  return marketsDecidedBy(state, fixture).reduce((sum, game) => {
    const span = state.voidedSpans.get(game)?.find((each) => followsStartOf(fixture, game, each));
    if (span === undefined) return sum;
    const until = Math.min(late(game).from, span.until ?? NEVER.from);
    return sum + legsAfter(state, game, { from: span.from, until }, 0).count;
  }, 0);
}
