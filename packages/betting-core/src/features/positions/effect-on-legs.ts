// What results would do to the multiples that have picked their games. Previews show it, and their hash covers it.

import type { BookState } from "../../all-features/book-state.ts";
import { IdSet } from "../../kernel/base/columns/id-set.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { type MinorUnits, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import { type Due, dueOf } from "../due/due.ts";
import { factsOf } from "../due/facts.ts";
import { recordOf } from "../multiples/multiple-row.ts";
import { followsResults } from "../multiples/visit-multiples.ts";
import { legsOf } from "./positions.ts";
import { LEGS_PER_STEP, type Steps } from "./steps.ts";
import type { MultiplesEffectView } from "./views.ts";

/** Some games, each with the grades that it would get. */
export type Results = ReadonlyMap<number, readonly Grade[]>;

interface Effect {
  readonly id: number;
  readonly account: number;
  /** The multiple has this many lines. */
  readonly lines: number;
  readonly before: Due;
  readonly after: Due;
}

/** A hash grades at most this many multiples, which takes a few milliseconds. */
const GRADED_MAX = 512;

/** Returns undefined if the results reach no multiple. The book may change between two steps. */
export function* effectOnLegs(state: BookState, results: Results): Steps<MultiplesEffectView | undefined> {
  const sums = { changed: 0, open: 0, paid: 0, takenBack: 0, bookResult: 0 };
  let count = 0;
  for (const { lines, before, after } of effectsOf(state, results)) {
    const gain = after.payout - before.payout;
    const ended = Number(before.status === "open") - Number(after.status === "open");
    if (gain !== 0 || after.status !== before.status) sums.changed++;
    if (after.status === "open") sums.open++;
    sums.paid += Math.max(0, gain);
    sums.takenBack += Math.max(0, -gain);
    sums.bookResult += ended * before.unsold * lines - gain;
    if (++count % LEGS_PER_STEP === 0) yield;
  }
  const money = (name: keyof typeof sums): MinorUnits => trusted(sums[name]);
  return count === 0
    ? undefined
    : { ...sums, paid: money("paid"), takenBack: money("takenBack"), bookResult: money("bookResult") };
}

/**
 * Feeds the hasher with the effect, if there is any. For a few multiples that is what each owner gains. For many it is
 * all that this depends on, in constant time, so a result elsewhere may then outdate a preview without need.
 */
export function hashEffectOnLegs(state: BookState, hasher: Hasher, results: Results): Hasher {
  if (state.version < SINCE.positions) return hasher;
  const { byGame, queue } = state.multiplesIndex;
  const lists = [...results.keys()].flatMap((game) => byGame.get(game) ?? []);
  if (lists.reduce((sum, { held }) => sum + held, 0) > GRADED_MAX) {
    for (const { mark } of lists) hasher.word(mark.low).word(mark.high);
    // The results and voids of these games have not reached all rows yet.
    for (const game of queue)
      hasher
        .word(game)
        .integer(state.games.get(game)!.version)
        .word(state.voidedSpans.get(game)?.length ?? 0);
    return hasher;
  }
  for (const { id, before, after } of effectsOf(state, results))
    hasher
      .integer(id)
      .integer(after.payout - before.payout)
      .word(Number(opensAgain(before, after)));
  return hasher;
}

function opensAgain(before: Due, after: Due): boolean {
  return before.status !== "open" && after.status === "open";
}

export function* effectsOf(state: BookState, results: Results): Generator<Effect> {
  const grades = new Map([...results].filter(([game]) => state.multiplesIndex.follows(game)));
  const [facts, assumed] = [factsOf(state), factsOf(state, { grades })];
  const seen = new IdSet();
  for (const game of grades.keys()) {
    for (const { multiple: id, row } of legsOf(state, game)) {
      if (seen.has(id) || !followsResults(row, state.at) || state.freezes.hasId("multiple", id)) continue;
      seen.add(id);
      const multiple = recordOf(row);
      // A result that ticks have yet to pay is no part of the effect.
      const [before, after] = [dueOf(multiple, facts), dueOf(multiple, assumed)];
      yield { id, account: multiple.account, lines: multiple.cost / multiple.stake, before, after };
    }
  }
}
