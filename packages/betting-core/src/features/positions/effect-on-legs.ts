// What results would do to the multiples that have picked their games. Previews show it.

import type { BookState } from "../../all-features/book-state.ts";
import { IdSet } from "../../kernel/base/columns/id-set.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { type MinorUnits, trusted } from "../../kernel/base/units.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { gradesUnder } from "../../kernel/settlement/decision.ts";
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
 * Feeds the hasher with the terms of the multiples that the results reach, in constant time. The results of their other
 * legs are left out. Each of those has an approval of its own, and with them in the hash, every approved result would
 * outdate all waiting ones that share a multiple with it.
 */
export function hashEffectOnLegs(state: BookState, hasher: Hasher, results: Results): Hasher {
  if (state.version < SINCE.termsInPreviews) return hashGains(state, hasher, results);
  for (const [id, grades] of results) {
    const terms = state.multiplesIndex.byGame.get(id)?.terms ?? [];
    const game = state.games.get(id)!;
    const present = game.result === null ? [] : gradesUnder(game, game.result);
    // A correction does not stop the cash-out of a multiple whose pick keeps its grade, so that must not outdate it.
    const reached = [...terms.entries()].filter(
      ([position, { low, high }]) => (low | high) !== 0 && grades[position] !== present[position],
    );
    if (reached.length === 0) continue;
    hasher.word(id);
    for (const [position, { low, high }] of reached) hasher.word(position).word(low).word(high);
    for (const { outcome } of game.withdrawn) hasher.word(outcome);
    for (const { from, until } of state.voidedSpans.get(id) ?? []) hasher.text(`${from} ${until}`);
  }
  return hasher;
}

/** Before version 10: for a few multiples what each owner gains, and for many all that this depends on. */
function hashGains(state: BookState, hasher: Hasher, results: Results): Hasher {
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
