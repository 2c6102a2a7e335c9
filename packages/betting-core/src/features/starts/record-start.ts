// Records when a match really began. What was staked from then on is void, and a later start restores it.

import type { Declaration } from "../../all-features/declared.ts";
import { fieldsOf, flag, number, optional, reason, time, word } from "../../kernel/base/bytes/layout.ts";
import { invariant } from "../../kernel/base/errors.ts";
import { present } from "../../kernel/base/present.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { FromFeed } from "../../kernel/games/change-status.ts";
import { numberOf } from "../../kernel/ledger/house-movement.ts";
import { stalePreview } from "../../kernel/settlement/game-settlement.ts";
import { AFTER_START, hasOldSpans } from "../due/voided-spans.ts";
import { marketsDecidedBy } from "../fixtures/deciding-matches.ts";
import type { FixtureRecord } from "../fixtures/fixtures-table.ts";
import { applyPlan } from "../matches/apply-plan.ts";
import { suspendIfSilent } from "../matches/change-fixture.ts";
import { voidPositions } from "../positions/void-positions.ts";
import { changesBook, hashOfStart, planStart, type StartEffect } from "./plan-start.ts";
import { restoreBets } from "./restore-bets.ts";
import { moveOldSpans, moveSpans, spanOfStart } from "./start-spans.ts";
import { endDisputes } from "../stopping/disputed-starts.ts";

/** Confirms or corrects the start of a fixture. No margin refuses it: like a corrected result, it states a fact. */
export interface RecordStart extends Envelope, FromFeed {
  readonly type: "recordStart";
  readonly fixtureId: number;
  /** A time that is still to come restores all that a real start has voided. */
  readonly startsAt: UnixMillis;
  /** The feed whose source says so. It changes no real start that a person has recorded. */
  readonly feed?: string;
  readonly reason?: string;
  /** The hash that `previewStart` gave. The command is refused if the preview is out of date. */
  readonly previewHash?: string;
}

/** The reference holds two flags, and above them two counts of this size. */
const COUNTS = 1 << 24;

export const recordStart: Declaration<
  RecordStart,
  StartEffect & { readonly fixtureId: number; readonly changed: boolean }
> = {
  type: "recordStart",
  since: SINCE.confirmedStarts,
  actor: "any",
  body: fieldsOf({
    fixtureId: number,
    startsAt: time,
    feed: optional(word),
    reason: optional(reason),
    previewHash: optional(word),
    byKey: optional(flag),
  }),
  keyLifetime: "day",
  isLeaf: true,
  audited: true,
  houseCause: "adjustment",
  ifArchived: "own",
  subjects: ({ fixtureId }) => [{ fixtureId, withTie: true, tieSince: SINCE.decidingMatches }],

  decide(state, command) {
    const { type, actor, fixtureId, startsAt } = command;
    const plan = planStart(state, command, state.at);
    if ("code" in plan) return plan;
    if (!changesBook(state, plan)) return 0;
    const stale = stalePreview(command.previewHash, () => hashOfStart(state, plan));
    if (stale !== undefined) return stale;

    const old = state.fixtures.get(fixtureId) as FixtureRecord;
    const { start, spans, hasAllVoids } = plan;
    const decided = marketsDecidedBy(state, old);
    const hadSpan = decided.some((game) => spanOfStart(state, old, game) !== undefined);
    const hadOldSpans = decided.some((game) => hasOldSpans(state.voidedSpans.get(game)));
    moveSpans(state, start, spans);
    const audit = voidPositions(state, plan.voids, { force: true, publicReason: AFTER_START, byStart: true });
    invariant(!("code" in audit), "a forced void is never refused");
    let gain = numberOf(audit.after, "house") - numberOf(audit.before, "house");
    for (const { game, moves } of plan.restored) gain += restoreBets(state, game.text.id, moves);
    const isOld = state.version < SINCE.dueFromFacts;
    if (isOld && hasAllVoids) moveOldSpans(state, start);
    // Ticks bring up to date the multiples that the plan lacks. A builder needs the grades of all its games.
    if (isOld ? hadSpan && hasAllVoids : spans.size > 0 && (hadSpan || hadOldSpans || !hasAllVoids))
      for (const game of decided) state.multiplesIndex.enqueue(game);
    applyPlan(state, { fixture: plan.fixture, markets: [], prices: [] }, actor);
    const { house } = state.counters;
    const { voided, restored, isDone } = plan.effect;
    state.note(type, {
      actor,
      fixtureId,
      ...present("reason", command.reason),
      before: { startsAt: old.startsAt, house: house - gain },
      after: { startsAt, ...audit.after, restored, ...present("feed", command.feed), house },
    });
    if (command.feed === undefined) endDisputes(state, fixtureId);
    suspendIfSilent(state, fixtureId);
    return (isDone ? 1 : 2) + 4 * (Math.min(voided, COUNTS - 1) + COUNTS * Math.min(restored, COUNTS - 1));
  },

  answer: (_state, { fixtureId }, { reference }) => ({
    fixtureId,
    changed: reference > 0,
    voided: Math.floor(reference / 4) % COUNTS,
    restored: Math.floor(reference / 4 / COUNTS),
    isDone: reference % 4 !== 2,
  }),

  refusal(state, command, code) {
    if (code === "wrong_status") return { code, state: "abandoned" };
    if (code !== "preview_stale") return undefined;
    const plan = planStart(state, command, state.at);
    return { code, previewHash: "code" in plan ? "" : hashOfStart(state, plan) };
  },
};
