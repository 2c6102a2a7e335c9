// Records what happened in a fixture, and settles or resettles its markets in the same entry.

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
  publicReason,
  reason,
  time,
  word,
} from "../../kernel/base/bytes/layout.ts";
import { present } from "../../kernel/base/present.ts";
import { FACTS_STATES } from "../../kernel/base/refusal-details.ts";
import { SYSTEM, trusted } from "../../kernel/base/units.ts";
import type { Envelope, Explained } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { STOP } from "../../kernel/games/game-record.ts";
import { stopGame } from "../../kernel/games/stops.ts";
import { notedMovement, numberOf } from "../../kernel/ledger/house-movement.ts";
import {
  giveResult,
  lossBeyondMargin,
  paidUnder,
  stalePreview,
} from "../../kernel/settlement/game-settlement.ts";
import { overridden } from "../../kernel/settlement/overridden.ts";
import { explainRulings } from "../../kernel/settlement/rulings.ts";
import { factsText, type ReplacedFacts, type ReportedFacts } from "../../markets/facts.ts";
import { halfTimeOf } from "../fixtures/fixture-life.ts";
import { amended, type FixtureRecord } from "../fixtures/fixtures-table.ts";
import { storeFixture } from "../fixtures/follow-fixture.ts";
import { scoreLayout } from "./fixture-layouts.ts";
import { emitTieChanged, voidsAtOf } from "./lacking-facts.ts";
import { type FromSource, markListedResult } from "./last-listed.ts";
import { marketsGradedBy } from "./market-grades.ts";
import { factsHash, gradingView, planFacts, unchanged, withdrawnIn } from "./plan-facts.ts";
import { wrongStatus } from "./set-live.ts";
import type { GradingView } from "./views.ts";
import { type Part, partOf } from "../../kernel/keys/parts.ts";

/** Grades all markets of a fixture by what happened. */
export interface RecordFacts extends Envelope, Part, FromFeed, Explained {
  readonly type: "recordFacts";
  readonly fixtureId: number;
  readonly facts: ReportedFacts;
  /** As given by `previewFacts`; settles only while it still holds. */
  readonly previewHash?: string;
  /**
   * As given by `singlesHashOf`; while it holds, `previewHash` need not. Before version 10, results that were previewed together need it,
   * because each of them changes what the next does to a multiple. A repeat may have another, or none.
   */
  readonly singlesHash?: string;
  /** A correction needs one. */
  readonly reason?: string;
  /** The facts are those of a file or a feed, which the fixture remembers. */
  readonly listed?: FromSource;
}

export type FactsRecorded = Changed & GradingView & { readonly fixtureId: number };

/** A fixture keeps the facts that so many corrections replaced. */
const REPLACED_MAX = 8;

const score = optional(scoreLayout);
export const factsLayout = fieldsOf<ReportedFacts>({
  state: oneOf(FACTS_STATES, { halfTime: 2, final: 2, abandoned: 2, postponed: 2 }),
  score,
  halfTime: score,
  order: optional(listOf(listOf(number))),
  scoreAfterOvertime: added(3, scoreLayout),
  sets: added(3, scoreLayout),
  winner: added(3, number),
  startsAt: added(3, time),
  partial: added(4, flag),
  confirmed: added(SINCE.possibleScores, flag),
  shortened: added(SINCE.possibleScores, flag),
});

export const recordFacts: Declaration<RecordFacts, FactsRecorded> = {
  type: "recordFacts",
  since: 2,
  actor: "any",
  body: fieldsOf({
    fixtureId: number,
    facts: factsLayout,
    previewHash: optional(word),
    reason: optional(reason),
    byKey: added(3, flag),
    publicReason,
    singlesHash: added(SINCE.positions, word),
    listed: added(SINCE.lastListed, fieldsOf<FromSource>({ source: word, overrule: optional(flag) })),
    partOf,
  }),
  request: ({ singlesHash: _checked, ...asked }) => asked,
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: (_state, row) =>
    notedMovement(numberOf(row.after, "settled") > 0 ? "result" : "adjustment", row),
  ifArchived: "own",
  subjects: ({ fixtureId }) => [{ fixtureId, withTie: true }],

  hasTrial: true,
  decide(state, command, trialAt) {
    const { type, actor, fixtureId, reason } = command;
    const plan = planFacts(state, command, trialAt ?? state.at);
    if ("code" in plan) return plan;
    const { fixture, facts, markets, isRepeat, isCorrection } = plan;
    const first = { fixtureId, changed: !isRepeat, ...gradingView(markets) };
    if (isRepeat) {
      if (trialAt === undefined) markListedResult(state, fixture, command, false);
      return { reference: 0, first };
    }
    const { previewHash, singlesHash } = command;
    const holds =
      state.version < SINCE.termsInPreviews &&
      singlesHash !== undefined &&
      singlesHash === factsHash(state, fixture, facts, []);
    const stale = stalePreview(holds ? undefined : previewHash, () =>
      factsHash(state, fixture, facts, markets),
    );
    if (stale !== undefined || trialAt !== undefined) return stale ?? 0;

    const before = {
      facts: fixture.facts === null ? null : factsText(fixture.facts),
      house: state.counters.house,
    };
    let excess = 0;
    for (const { game, decision, view } of markets) {
      if (view.change === "resettled") excess += lossBeyondMargin(game, view.bookResult);
      if (facts.state === "postponed" && game.trading.fixture === fixtureId)
        stopGame(state, game, "closed", STOP.clock);
      if (decision !== undefined)
        giveResult(state, game, decision, view.paid - paidUnder(state, game, game.result), true);
    }
    const games = markets.map(({ game }) => game);
    explainRulings(
      state,
      games.map(({ text }) => text.id),
      command.publicReason,
    );
    const isLapsed =
      state.version >= SINCE.postponementLapses &&
      actor === SYSTEM &&
      fixture.facts?.state === "postponed" &&
      facts.state === "abandoned";
    const isHalfTimeNew = facts.halfTime?.join() !== halfTimeOf(fixture)?.join();
    const replacedFacts = isCorrection ? replacedAfter(state, fixture) : fixture.replacedFacts;
    const lacks = markets.flatMap(({ view }) => view.lacks ?? []);
    const voidsAt =
      facts.state === "postponed" || facts.state === "halfTime"
        ? undefined
        : voidsAtOf(fixture, lacks, state.at);
    const changed = amended(fixture, { facts, replacedFacts, lapsed: isLapsed || undefined, voidsAt });
    storeFixture(state, changed, () => isHalfTimeNew);
    markListedResult(state, fixture, command, isCorrection);
    state.proposedResults.remove(fixtureId);
    emitTieChanged(state, fixture, games);
    const count = (change: string): number => markets.filter(({ view }) => view.change === change).length;
    const [settled, resettled] = [count("settled"), count("resettled")];
    const after = {
      facts: factsText(facts),
      settled,
      resettled,
      paid: first.paid,
      ...(lacks.length > 0 && { waiting: lacks.length }),
      ...overridden(excess, excess),
      house: state.counters.house,
    };
    state.note(type, { actor, fixtureId, ...present("reason", reason), before, after });
    if (settled + resettled > 0) state.emitBook();
    return { reference: 0, first };
  },

  answer: (state, { fixtureId }) => factsUnchanged(state, fixtureId),

  refusal(state, { fixtureId, facts }, code) {
    const fixture = state.fixtures.get(fixtureId);
    if (fixture === undefined) return undefined;
    if (code === "preview_stale") {
      const plan = planFacts(state, { fixtureId, facts, reason: "a preview needs none" }, state.at);
      return { code, previewHash: factsHash(state, fixture, facts, "code" in plan ? [] : plan.markets) };
    }
    if (code === "wrong_status") return wrongStatus(fixture);
    if (code === "outcome_withdrawn") return { code, outcome: withdrawnIn(state, fixture, facts) ?? "" };
    return code === "already_settled" ? { code, ...present("facts", fixture.facts ?? undefined) } : undefined;
  },
};

/** A correction keeps the old facts, so that a customer can be told both scores. */
function replacedAfter(
  { version, at }: BookState,
  { facts: before, replacedFacts }: FixtureRecord,
): readonly ReplacedFacts[] | undefined {
  if (version < SINCE.shownCorrections || before === null) return replacedFacts;
  const replaced: ReplacedFacts = { at: trusted(at), facts: before };
  return [...(replacedFacts ?? []), replaced].slice(-REPLACED_MAX);
}

/** The answer to a repeat under the same key: each market is `same`. */
export function factsUnchanged(state: BookState, fixtureId: number): FactsRecorded {
  const fixture = state.fixtures.get(fixtureId) as FixtureRecord;
  const grading = gradingView(marketsGradedBy(state, fixture).map((game) => unchanged(state, game, fixture)));
  return { fixtureId, changed: false, ...grading };
}
