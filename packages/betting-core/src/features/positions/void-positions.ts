// Voids all positions of some games in a span of time, such as those after a goal.

import { invariant } from "../../kernel/base/errors.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { hasOldSpans, plannedSpan } from "../due/voided-spans.ts";
import { numberOf } from "../../kernel/ledger/house-movement.ts";
import type { AuditFacts } from "../../kernel/views.ts";
import { voidAll, type Voiding } from "../corrections/voiding.ts";
import { visitMultiple } from "../multiples/visit-multiples.ts";
import { undoMultipleSale } from "../multiples/void-multiple-sale.ts";
import { type GameVoids, hasMoreThanSingles, singlesInTurn, type VoidsPlan } from "./plan-voids.ts";
import { excessOfFund, excessOfPlan } from "./weigh-voids.ts";

type Marks = Pick<Voiding, "publicReason" | "byStart">;

/** What the audit log is to keep of the voids. */
export interface VoidsAudit {
  readonly before: AuditFacts;
  readonly after: AuditFacts;
}

/**
 * Carries out a plan of the current entry, all of it or nothing. A single is refunded, a leg counts as void, a sale is
 * undone, and a waiting request is refused when its time has come.
 *
 * @param force proceeds even if a game or the fund may then lose more than it should
 */
export function voidPositions(
  state: BookState,
  plan: VoidsPlan,
  { force, publicReason, byStart }: Marks & { readonly force?: boolean | undefined },
): VoidsAudit | Rejection {
  const excess = excessOfPlan(state, plan);
  if (excess > 0 && force !== true) return { code: "margin_exceeded", excess: trusted(excess) };
  const fundExceededBy = excessOfFund(state, plan);
  const { before, after } = voidSingles(state, singlesInTurn(plan), { publicReason, byStart });
  for (const voids of plan.games) noteSpan(state, voids, { publicReason, byStart });
  if (plan.multiples.length > 0) {
    let paid = 0;
    for (const { id, before: multiple, undoesSale } of plan.multiples) {
      if (undoesSale === true) undoMultipleSale(state, id, publicReason);
      else paid += visitMultiple(state, id, multiple);
    }
    state.multiplesFund.add({ paid });
    state.emitBook();
  }
  const { voided, ...others } = countsOf(plan);
  const more = Object.entries({ ...others, fundExceededBy }).filter(([, count]) => count > 0);
  return { before, after: { voided, ...after, ...Object.fromEntries(more) } };
}

export function countsOf({ games }: VoidsPlan): Record<"voided" | "legs" | "waiting" | "sales", number> {
  const sum = (count: (voids: GameVoids) => number): number =>
    games.reduce((all, each) => all + count(each), 0);
  return {
    voided: sum(({ bets }) => bets.length),
    legs: sum(({ legs }) => legs),
    waiting: sum(({ waiting }) => waiting.length),
    sales: sum(({ sales }) => sales),
  };
}

/** Adds up the audit's facts of all games. */
function voidSingles(state: BookState, games: readonly GameVoids[], marks: Marks): VoidsAudit {
  let before: AuditFacts = {};
  const after: Record<string, number> = { refunded: 0 };
  for (const voids of games) {
    const audit = voidAll(state, { ...voids, ...marks }, true);
    invariant(!("code" in audit), "a forced void is never refused");
    before = { ...audit.before, ...before };
    for (const name of Object.keys(audit.after))
      after[name] = numberOf(audit.after, name) + (name === "house" ? 0 : (after[name] ?? 0));
  }
  return { before, after };
}

function noteSpan(state: BookState, voids: GameVoids, { publicReason, byStart }: Marks): void {
  const { index, multiplesIndex, version, voidedSpans } = state;
  const { game, span, legs, waiting, sales, later, reserve } = voids;
  const { id } = game.text;
  const coversAll = version >= SINCE.dueFromFacts;
  // If a match's real start causes the void, the command that records the start has stored the span already.
  if (coversAll ? byStart !== true : hasMoreThanSingles(voids)) {
    const noted = {
      ...plannedSpan(span),
      index,
      reason: publicReason ?? null,
      legs,
      waiting: waiting.length,
      sales,
    };
    voidedSpans.put(id, [...(voidedSpans.get(id) ?? []), coversAll ? { ...noted, coversAll } : noted]);
  }
  for (const record of waiting) state.waiting.markVoided(record, id);
  // Ticks visit the multiples that the plan has left for later. The plan also misses legs that were voided before
  // version 5, since they are void already. The new span may still undo their cash-outs, so those need a visit too.
  if (later > 0 || (coversAll && hasOldSpans(voidedSpans.get(id)))) multiplesIndex.enqueue(id, reserve);
}
