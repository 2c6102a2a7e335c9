// What waits for staff, besides payments and the proposals of feeds.

import { present } from "../../kernel/base/present.ts";
import { trusted, type UnixMillis, type UserId } from "../../kernel/base/units.ts";
import type { BookState } from "../../all-features/book-state.ts";
import {
  marketsReachedBy,
  spanBeforeGoal,
  spansOfIncidents,
  spansOfReversals,
  unseenSince,
} from "../fixtures/deciding-matches.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { countPositions, type Span } from "../positions/positions.ts";
import type { Protection } from "./protection.ts";
import { DAY_MS, lastsAt } from "./approvals-table.ts";
import { decisionsOf, type DecisionView } from "./decisions.ts";
import { type FavouredCustomer, favouredBy } from "./foreseen-goals.ts";
import { payBackOf, type PayBackView } from "./pay-back.ts";
import { isOutdated } from "./stamp.ts";
import { unverifiedOf, type UnverifiedView } from "./unverified.ts";

const POSITIONS_COUNTED_MAX = 1_000;

/** A request that needs a second admin. */
export interface ApprovalView {
  readonly id: number;
  readonly request: string;
  readonly by: UserId;
  readonly askedIndex: number;
  readonly askedAt: UnixMillis;
  readonly expiresAt: UnixMillis;
  /** Only an `open` or `approved` one can be carried out. The match of an `outdated` one has changed, or it has expired. */
  readonly state: "open" | "approved" | "refused" | "outdated";
  readonly refusal?: string;
  /** What it stops and holds until a person ends it; from version 9 on. */
  readonly protects?: Protection;
}

/** What was staked or sold between a goal or a red card and its report, or suspiciously just before a goal. */
export interface LateBetsView {
  readonly fixtureId: number;
  /** The side that has scored or lost a player, from 1. */
  readonly side: number;
  /** The span is that of a red card, and not of a goal. */
  readonly redCard?: true;
  readonly from: UnixMillis;
  readonly until: UnixMillis;
  /** Singles, legs and sales, counted up to 1000. */
  readonly count: number;
  /** The span lies just before the goal. It is listed for these customers, up to ten, and its other bets are likely honest. */
  readonly favoured?: FavouredCustomer[];
  /**
   * The span was priced at a false state: the goal or card was `takenBack` at its end, or was missing until it `returned`.
   * A person should judge it, but nobody is suspected, so `favoured` is empty.
   */
  readonly reversal?: "takenBack" | "returned";
}

/** The work that waits for staff. */
export interface Inbox {
  /** The requests that are neither done, withdrawn nor expired at that time, oldest first. One that protects outlasts its expiry. */
  approvals(at: UnixMillis): ApprovalView[];
  /**
   * A request is `gone` once it is withdrawn or has expired, and 15 minutes after it was `done`.
   *
   * @param author if given, anybody else's request is only `foreign`
   */
  fateOf(id: number, at: UnixMillis, author?: string): "waiting" | "done" | "gone" | "foreign";
  /**
   * For up to `most` matches, the first goal or card of the last day whose late bets nobody has voided or passed.
   *
   * @param withFavoured also lists spans just before a goal, which a person should judge
   * @param withReversals also lists spans at a false state, which a person should judge too; by default as `withFavoured`
   */
  lateBets(at: UnixMillis, most: number, withFavoured?: boolean, withReversals?: boolean): LateBetsView[];
  /** Up to `most` customers who wait under the rule `verifiedOnly`, newest first. The book knows no roles, so name staff in `except`. */
  unverified(most: number, except?: ReadonlySet<string>): UnverifiedView[];
  /**
   * Up to `most` deposits that must be paid back, oldest first. Each is listed for 30 days, or until its customer's later
   * withdrawals and chargebacks are confirmed and reach its amount.
   */
  payBack(at: UnixMillis, most: number, userId?: UserId): PayBackView[];
  /** The next 100 decisions after the one with that id, oldest first. It leaves out those before `since`. */
  decisions(since: number, afterId: number): DecisionView[];
}

export function inboxOf(state: BookState): Inbox {
  return {
    approvals: (at) => approvalsOf(state, at),
    fateOf(id, at, author) {
      const [, record] = [...state.approvals.entries()].find(([, each]) => each.id === id) ?? [];
      if (record === undefined || record.expiresAt <= at) return "gone";
      if (author !== undefined && record.by !== author) return "foreign";
      return record.state === "done" ? "done" : "waiting";
    },
    lateBets: (at, most, favoured = false, reversals = favoured) =>
      lateBetsOf(state, at, most, { favoured, reversals }),
    unverified: (most, except) => unverifiedOf(state, most, except),
    payBack: (at, most, userId) => payBackOf(state, at, most, userId),
    decisions: (since, afterId) => decisionsOf(state, since, afterId),
  };
}

function approvalsOf(state: BookState, at: number): ApprovalView[] {
  const views = [...state.approvals.entries()].flatMap(([, record]): ApprovalView[] => {
    const { id, request, by, askedIndex, askedAt, expiresAt, refusal, protects } = record;
    const isInTime = expiresAt > at;
    if (!lastsAt(record, at) || (record.state === "done" && (isInTime || protects === undefined))) return [];
    const hasEnded = isOutdated(state, record) || (!isInTime && record.state !== "refused");
    const step = hasEnded || record.state === "done" ? "outdated" : record.state;
    const more = { ...present("refusal", refusal), ...present("protects", protects) };
    return [{ id, request, by, askedIndex, askedAt, expiresAt, state: step, ...more }];
  });
  return views.sort((one, other) => one.id - other.id);
}

type Wanted = Readonly<Record<"favoured" | "reversals", boolean>>;

/** A match may be reported before its start, so the search reaches a day ahead. */
function lateBetsOf(state: BookState, at: number, most: number, wanted: Wanted): LateBetsView[] {
  const { fixtures } = state;
  const found: LateBetsView[] = [];
  let next = fixtures.firstFrom(at - 2 * DAY_MS, 0);
  for (; next !== undefined; next = fixtures.firstFrom(next.startsAt, next.id + 1)) {
    if (found.length === most || next.startsAt > at + DAY_MS) break;
    const late = firstLateOf(state, next, at, wanted);
    if (late !== undefined) found.push(late);
  }
  return found;
}

function firstLateOf(
  state: BookState,
  fixture: FixtureRecord,
  at: number,
  wanted: Wanted,
): LateBetsView | undefined {
  // Passing a span passes all that end before it.
  const spans = [
    ...(wanted.reversals ? spansOfReversals(state, fixture, at) : []).map((span) => ({
      ...span,
      favoured: [],
    })),
    ...(wanted.favoured ? foreseenSpans(state, fixture, at) : []),
    ...spansOfIncidents(state, fixture, at),
  ];
  for (const span of spans.sort((one, other) => one.until - other.until)) {
    const [from, until] = [trusted<UnixMillis>(span.from), trusted<UnixMillis>(span.until)];
    const count = countOf(state, fixture, { from, until });
    if (count > 0) return { fixtureId: fixture.id, ...span, from, until, count };
  }
  return undefined;
}

function foreseenSpans(state: BookState, fixture: FixtureRecord, at: number) {
  const since = unseenSince(state, fixture, at);
  return (fixture.goals ?? []).flatMap((goal) => {
    const span = spanBeforeGoal(fixture, goal);
    if (span === undefined || span.until <= since) return [];
    const favoured = favouredBy(state, fixture, goal, since);
    if (favoured.length === 0) return [];
    return [{ side: goal.side, from: Math.max(since, span.from), until: span.until, favoured }];
  });
}

function countOf(state: BookState, fixture: FixtureRecord, span: Span): number {
  const games = marketsReachedBy(state, fixture, span.until).flatMap((id) =>
    state.games.isArchived(id) ? [] : (state.games.get(id) ?? []),
  );
  return countPositions(state, games, span, POSITIONS_COUNTED_MAX);
}
