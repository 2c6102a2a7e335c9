// The commands that void what a game, or all markets of a fixture, took in a span of time.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import {
  added,
  fieldsOf,
  flag,
  gameId,
  number,
  optional,
  publicReason,
  reason,
  time,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection, RejectionCode } from "../../kernel/base/rejections.ts";
import { type GameId, type MinorUnits, trusted, type UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope, Explained } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { stalePreview } from "../../kernel/settlement/game-settlement.ts";
import { beingDrawn, closedToVoids, stakesOf, takesSpans } from "../corrections/voiding.ts";
import { marketsDecidedBy, marketsReachedBy } from "../fixtures/deciding-matches.ts";
import { isSubsidised } from "../subsidies/subsidies-table.ts";
import { planSlice } from "./plan-slice.ts";
import { planSpan, type VoidsPlan } from "./plan-voids.ts";
import { voidPositions } from "./void-positions.ts";
import { excessOfPlan, hashOfPlan } from "./weigh-voids.ts";

/** Voids the positions with `from` ≤ time < `until`: at most 1000 singles and sales, and any number of legs. */
interface VoidSpan extends Envelope, Explained {
  readonly from: UnixMillis;
  readonly until?: UnixMillis;
  readonly reason: string;
  /** Proceeds even if a game may then cost the house more than its margin, or the multiples more than their fund. */
  readonly force?: boolean;
  /** The hash that `previewVoidBets` gave. The command is refused if the preview is out of date. */
  readonly previewHash?: string;
}

/** Voids what a game took in a span of time. Before version 4, that is only the singles that stand. */
export interface VoidBets extends VoidSpan {
  readonly type: "voidBets";
  readonly gameId: GameId;
}

/** Voids what the markets of a fixture took in a span of time. It passes over settled pools. */
export interface VoidFixtureBets extends VoidSpan {
  readonly type: "voidFixtureBets";
  readonly fixtureId: number;
  /** Voids the first slice of a span that is too long for one entry. Continue from `nextFrom`; from version 8 on. */
  readonly inSlices?: boolean;
}

/** What was voided, or would be. A count of 0 is left out, except that of singles. */
export interface VoidedCounts {
  /** This many singles get their stakes back, which add up to `refunded`. */
  readonly voided: number;
  readonly refunded: MinorUnits;
  /** This many legs of multiples count as void. */
  readonly legs?: number;
  /** This many waiting requests are refused. */
  readonly waiting?: number;
  /** This many sales are undone. */
  readonly sales?: number;
  /** Under `inSlices`: the counts are those of one slice, and the rest of the span begins at this time. */
  readonly nextFrom?: UnixMillis;
}

type BetsVoided = VoidedCounts & { readonly changed: boolean };

/** The game or the fixture, and the span of time. */
export type VoidBetsQuery = Pick<VoidSpan, "from" | "until"> &
  (Pick<VoidBets, "gameId"> | Pick<VoidFixtureBets, "fixtureId" | "inSlices">);

const SPAN = { from: time, until: optional(time), reason, force: optional(flag), publicReason };
const SHARED = {
  actor: "any",
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "adjustment",
  decide,
  refusal,
} as const;

export const voidBets: Declaration<VoidBets, BetsVoided & { readonly gameId: GameId }> = {
  type: "voidBets",
  since: 2,
  body: fieldsOf({ gameId, ...SPAN, previewHash: added(SINCE.positions, word) }),
  ifArchived: "own",
  subjects: ({ gameId }) => [{ gameId }],
  answer: (state, { gameId }, { index }) => ({ gameId, ...voidedBy(state, [gameId], index) }),
  ...SHARED,
};

export const voidFixtureBets: Declaration<VoidFixtureBets, BetsVoided & { readonly fixtureId: number }> = {
  type: "voidFixtureBets",
  since: SINCE.positions,
  body: fieldsOf({
    fixtureId: number,
    ...SPAN,
    previewHash: optional(word),
    inSlices: added(SINCE.reversedIncidents, flag),
  }),
  ifArchived: "own",
  subjects: ({ fixtureId }) => [{ fixtureId, withTie: true, tieSince: SINCE.decidingMatches }],
  answer: (state, { fixtureId }, { index, reference }) => ({
    fixtureId,
    ...(reference > 1 && { nextFrom: trusted<UnixMillis>(reference) }),
    ...voidedBy(state, marketsDecidedBy(state, state.fixtures.get(fixtureId)!), index),
  }),
  ...SHARED,
};

function decide(state: BookState, command: VoidBets | VoidFixtureBets): Rejection | number {
  const { type, actor, from, until = null, reason } = command;
  const plan = planFor(state, command);
  if ("code" in plan) return plan;
  if (plan.games.length === 0) return 0;
  const audit =
    stalePreview(command.previewHash, () => hashOfPlan(state, plan)) ?? voidPositions(state, plan, command);
  if ("code" in audit) return audit;
  const subject = type === "voidBets" ? { gameId: command.gameId } : { fixtureId: command.fixtureId };
  state.note(type, {
    actor,
    ...subject,
    reason,
    before: { from, until: plan.nextFrom ?? until, ...audit.before },
    after: audit.after,
  });
  return plan.nextFrom ?? 1;
}

function refusal(state: BookState, query: VoidBetsQuery, code: RejectionCode): Rejection | undefined {
  if (code !== "margin_exceeded" && code !== "preview_stale") return undefined;
  const plan = planFor(state, query);
  return code === "preview_stale"
    ? { code, previewHash: "code" in plan ? "" : hashOfPlan(state, plan) }
    : { code, excess: trusted("code" in plan ? 0 : excessOfPlan(state, plan)) };
}

export function planFor(state: BookState, query: VoidBetsQuery): VoidsPlan | Rejection {
  if ("gameId" in query) {
    const game = state.games.get(query.gameId);
    if (game === undefined) return { code: "game_not_found", gameId: query.gameId };
    // A span is voided whatever it costs once it is recorded, and a subsidy cannot grow.
    if (isSubsidised(state, game))
      return invalid("gameId", "is a funded question; void its bets one by one, or call it off");
    return beingDrawn(state, game) ?? closedToVoids(state, game) ?? planSpan(state, [game], query);
  }
  const { version } = state;
  if (version < SINCE.positions) return { code: "book_version", version, needs: SINCE.positions };
  const fixture = state.fixtures.get(query.fixtureId);
  if (fixture === undefined) return { code: "fixture_not_found", fixtureId: query.fixtureId };
  const games = marketsReachedBy(state, fixture, query.until)
    .map((id) => state.games.get(id)!)
    .filter((game) => takesSpans(state, game));
  return (query.inSlices === true ? planSlice : planSpan)(state, games, query);
}

/** Reads from the book what the entry with that log index has voided. */
function voidedBy(state: BookState, games: readonly number[], index: number): BetsVoided {
  const isOwn = (record: { readonly index: number }): boolean => record.index === index;
  const bets = games
    .flatMap((game) => state.departures.ofGame(game).filter(isOwn))
    .filter(({ undoes, cashOut }) => (undoes ?? cashOut) === undefined)
    .map(({ bet }) => bet);
  const spans = games.flatMap((game) => state.voidedSpans.get(game) ?? []).filter(isOwn);
  const sum = (name: "legs" | "waiting" | "sales"): number =>
    spans.reduce((all, span) => all + span[name], 0);
  return {
    changed: bets.length + spans.length > 0,
    voided: bets.length,
    ...voidedCounts(state, bets, { legs: sum("legs"), waiting: sum("waiting"), sales: sum("sales") }),
  };
}

export function voidedCounts(
  state: BookState,
  bets: readonly number[],
  { legs, waiting, sales }: Record<"legs" | "waiting" | "sales", number>,
): Omit<VoidedCounts, "voided"> {
  return {
    refunded: stakesOf(state, bets),
    ...present("legs", legs || undefined),
    ...present("waiting", waiting || undefined),
    ...present("sales", sales || undefined),
  };
}
