// What the waiting decisions hold of one account together. It reads no file.
//
// Two decisions about one bet can take more than the sum of what each takes. A customer has cashed out a winning bet, for
// example. The undoing of that cash-out would pay them, and a correction of the result would not touch a sold bet, but both
// together take the whole price back. So the book tries each combination of the decisions that meet in a bet.

import type { BookState } from "../../all-features/book-state.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { dueOf, withoutCashOuts } from "../due/due.ts";
import { type Facts, factsOf } from "../due/facts.ts";
import { gainOfMove, movesDue } from "../due/moves.ts";
import { recordOfSingle } from "../due/read-single.ts";
import { recordOf } from "../multiples/multiple-row.ts";
import { gainOfVoidedBet } from "./gains-of-decision.ts";
import { gainOfSingle } from "./gains-of-results.ts";
import { type Loss, sumOf, totalOf } from "./losses.ts";

/** The combinations of a group times its shared bets. So many take about a millisecond. */
const TRIALS_MAX = 1_024;

export interface Held {
  readonly total: number;
  /** The decisions behind it. One that takes money only with others has the amount of them all. */
  readonly losses: readonly Loss[];
}

/** By bet, as in a `Part`: the decisions that meet in it, each with what it would take of that bet by itself. */
type Shared = Map<number, Map<Loss, number>>;

export function heldBy(state: BookState, all: readonly Loss[]): Held {
  let total = totalOf(state, all);
  const raised = new Map<Loss, Loss>();
  for (const group of state.version < SINCE.holds || all.length < 2 ? [] : groupsOf(all)) {
    const shared = sharedIn(group);
    if (![...shared.values()].some(mayTakeMore)) continue;
    const isSmall = shared.size <= TRIALS_MAX >> Math.min(group.length, 31);
    const worst = isSmall ? worstCombination(state, group, shared) : upperBound(state, group, shared);
    const more = totalOf(state, [...worst.values()]) - totalOf(state, group);
    if (more <= 0) continue;
    total += more;
    for (const [alone, together] of worst) raised.set(alone, together);
  }
  return { total, losses: all.map((each) => raised.get(each) ?? each).filter(({ amount }) => amount > 0) };
}

/** Decisions are in one group if a chain of common bets or subjects joins them. A group of one is left out. */
function groupsOf(all: readonly Loss[]): Loss[][] {
  const keysOf = ({ subject, parts }: Loss) => [subject, ...parts.map(({ of }) => of)];
  const byKey = new Map<number | string, Loss[]>();
  for (const loss of all)
    for (const key of keysOf(loss)) if (byKey.get(key)?.push(loss) === undefined) byKey.set(key, [loss]);
  const left = new Set(all);
  const groups: Loss[][] = [];
  for (const first of left) {
    const group = new Set([first]);
    for (const loss of group) {
      left.delete(loss);
      for (const key of keysOf(loss)) {
        for (const other of byKey.get(key) ?? []) group.add(other);
        byKey.delete(key);
      }
    }
    if (group.size > 1) groups.push([...group]);
  }
  return groups;
}

function sharedIn(group: readonly Loss[]): Shared {
  const byBet: Shared = new Map();
  for (const loss of group)
    for (const { of, amount } of loss.parts)
      if (typeof of === "number") byBet.set(of, (byBet.get(of) ?? new Map<Loss, number>()).set(loss, amount));
  for (const [bet, meeting] of byBet) if (subjectsIn([...meeting.keys()]) < 2) byBet.delete(bet);
  return byBet;
}

/** Corrections that only lower a payout take at most the sum of what each takes. */
function mayTakeMore(meeting: ReadonlyMap<Loss, number>): boolean {
  return [...meeting].some(([loss, amount]) => amount < 0 || !isCorrection(loss));
}

/** Returns the members of the combination that takes most, each with that amount. */
function worstCombination(state: BookState, group: readonly Loss[], shared: Shared): Map<Loss, Loss> {
  let worst = { members: [] as Loss[], amount: 0 };
  for (let bits = 1; bits < 1 << group.length; bits++) {
    const members = group.filter((_, place) => (bits >> place) & 1);
    if (subjectsIn(members) < members.length) continue;
    let amount = sumOf(members.map((each) => each.amount));
    for (const [bet, meeting] of shared) {
      const met = members.filter((each) => meeting.has(each));
      if (met.length > 1) amount += lossOn(state, bet, met) - sumOf(met.map((each) => meeting.get(each)!));
    }
    if (amount > worst.amount) worst = { members, amount };
  }
  const { members, amount } = worst;
  const parts = [{ of: `with ${members[0]?.subject}`, amount, payout: 0 }];
  return new Map(members.map((each) => [each, { ...each, amount, parts }]));
}

/** In a group that is too large to try, a gain on a shared bet offsets nothing, and a void may take all that the bet has paid. */
function upperBound(state: BookState, group: readonly Loss[], shared: Shared): Map<Loss, Loss> {
  const paid = new Map<number | string, number | undefined>();
  for (const [bet, meeting] of shared)
    paid.set(bet, [...meeting.keys()].every(isCorrection) ? undefined : payoutOf(state, bet));
  return new Map(
    group.map((loss) => {
      const parts = loss.parts.map((part) =>
        paid.has(part.of) ? { ...part, amount: Math.max(paid.get(part.of) ?? 0, part.amount) } : part,
      );
      return [loss, { ...loss, amount: sumOf(parts.map(({ amount }) => amount)), parts }];
    }),
  );
}

/** What the decisions would take of one bet, if all were carried out. */
function lossOn(state: BookState, bet: number, decisions: readonly Loss[]): number {
  // A market's own regrade comes before the correction of its match, on every node.
  const ordered = decisions.toSorted((one, other) => (one.subject < other.subject ? -1 : 1));
  const effects = ordered.flatMap(({ effect }) => effect ?? []);
  const voided = decisions.find((each) => each.voided !== undefined)?.voided;
  const facts = factsTogether(
    factsOf(state),
    effects.map((each) => each.facts),
  );
  if (bet < 0) {
    let multiple = recordOf(state.multiples.inMemory(0 - bet)!);
    if (voided !== undefined)
      multiple = voided.onlyCashOuts ? withoutCashOuts(multiple) : { ...multiple, isVoidedByHand: true };
    return payoutOf(state, bet) - dueOf(multiple, facts).payout;
  }
  const id = state.bets.game.get(bet);
  const corrected = effects.flatMap(({ results }) => results?.get(id) ?? [])[0];
  const game = { ...facts.gameOf(id), ...(corrected && { result: corrected.result }) };
  const after = { ...facts, gameOf: () => game };
  // A bet that a span voids is not placed again at other odds.
  const moved =
    voided === undefined || dueOf(recordOfSingle(state, bet), after).isCancelled
      ? sumOf(movesDue(state, bet, after).map((move) => gainOfMove(state, game, move)))
      : gainOfVoidedBet(state, voided, after);
  return 0 - moved - (corrected ? gainOfSingle(state, corrected, bet) : 0);
}

/** Each of the others differs from the present facts by some grades, or by spans that it adds or replaces. */
function factsTogether(present: Facts, others: readonly Facts[]): Facts {
  return {
    ...present,
    grades: new Map(others.toReversed().flatMap(({ grades = [] }) => [...grades])),
    spansOf(game) {
      const [spans, lists] = [present.spansOf(game), others.map((each) => each.spansOf(game))];
      const kept = spans.filter((span) => lists.every((list) => list.includes(span)));
      return [...kept, ...lists.flat().filter((span) => !spans.includes(span))];
    },
  };
}

function payoutOf(state: BookState, bet: number): number {
  return bet < 0
    ? dueOf(recordOf(state.multiples.inMemory(0 - bet)!), factsOf(state)).payout
    : dueOf(recordOfSingle(state, bet), factsOf(state)).payout;
}

function isCorrection({ effect }: Loss): boolean {
  return effect?.results !== undefined;
}

function subjectsIn(losses: readonly Loss[]): number {
  return new Set(losses.map(({ subject }) => subject)).size;
}
