// What the open multiples on a game would bring the house, summed by what they have picked there. Only reads use these
// sums. Each read brings them up to date with the rows that have changed, so `apply` pays nothing for them.

import { PackedColumn } from "../../kernel/base/columns/packed-column.ts";
import { PAGE_ROWS, pageOf } from "../../kernel/base/columns/page.ts";
import { SumColumn } from "../../kernel/base/columns/sum-column.ts";
import type { Grade } from "../../kernel/settlement/grade.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { type GradedPick, type Leg, standingOf } from "../due/lines.ts";
import { unsoldOf } from "../due/unsold.ts";
import { type MultipleRecord, picksOf } from "../multiples/multiple-record.ts";
import { packedPick, pickOf } from "../multiples/multiple-row.ts";
import type { GameLegs } from "../multiples/multiples-index.ts";
import { atOnce, LEGS_PER_STEP, type Steps } from "./steps.ts";

/** Finding a multiple unchanged takes this part of the time of counting it. */
const WORK_OF_A_LOOK = 1 / 512;
/** The book cannot change much during so few steps. */
const FEW_STEPS = 8;

/** A score gives a leg one of these grades. */
const GRADES: readonly Grade[] = ["won", "halfWon", "void", "halfLost", "lost"];

/** The open multiples whose leg on this match still waits for the same picks. */
export interface LegGroup {
  /** A builder has several picks, and an each-way bet has its place last. */
  readonly picks: readonly GradedPick[];
  count: number;
  cost: number;
  /** For each of `GRADES`: the house's result if all their other open legs win. */
  readonly atWorst: number[];
  /** For each of `GRADES`: the house's result on those that it ends. */
  readonly onEnded: number[];
}

/** All that can change in an open multiple: its unsold stake, and the state of each pick. */
type Counted = readonly [stake: number, ...picks: number[]];

class LegSums {
  readonly groups = new Map<string, LegGroup>();
  /** By their place in the game's list: the revision at which each multiple was counted, and what it was then. */
  readonly revisions = new SumColumn();
  readonly counted = new PackedColumn<Counted>();
  /** The ids of one page make a run. A run is up to date while its page has had this many changes. */
  readonly changes = new SumColumn();
  /** The sums are up to date while the list has this mark. */
  mark = "";
}

const sumsOfLists = new WeakMap<GameLegs, LegSums>();

/** Returns the groups with an open pick in that game. */
export function legGroupsOf(state: BookState, game: number): LegGroup[] {
  return [...(atOnce(refreshLegSums(state, game))?.groups.values() ?? [])];
}

/** Refreshes the games until little is left for the read itself, which does not pause. */
export function* prepareLegSums(state: BookState, games: readonly number[]): Steps {
  for (let steps = Number.POSITIVE_INFINITY; steps > FEW_STEPS;) {
    steps = 0;
    for (const game of games) {
      for (const pause of refreshLegSums(state, game)) {
        steps++;
        yield pause;
      }
    }
  }
}

/** Several refreshes of a game may take turns, and the book may change between two steps. */
function* refreshLegSums(state: BookState, game: number): Steps<LegSums | undefined> {
  const legs = state.multiplesIndex.byGame.get(game);
  if (legs === undefined) return undefined;
  if (state.games.isArchived(game) || state.games.get(game)!.result !== null) {
    sumsOfLists.delete(legs);
    return undefined;
  }
  const sums = sumsOfLists.get(legs) ?? new LegSums();
  sumsOfLists.set(legs, sums);
  const mark = legs.mark.hex();
  if (sums.mark === mark) return sums;
  sums.mark = "";
  const { open } = state.multiplesIndex;
  let work = 0;
  for (let run = 0, place = 0; place < legs.ids.length; run++) {
    const page = pageOf(legs.ids.at(place));
    const [changes, end] = [open.changesInPage(page), legs.ids.countUpTo((page + 1) * PAGE_ROWS - 1)];
    const isLast = end === legs.ids.length;
    if (changes === sums.changes.get(run)) place = end;
    for (; place < end; place++) {
      const id = legs.ids.at(place);
      const hasChanged = open.revisionOf(id) !== sums.revisions.get(place);
      if (hasChanged && !countAgain(state, sums, game, id, place)) {
        if (sumsOfLists.get(legs) === sums) sumsOfLists.delete(legs);
        return yield* refreshLegSums(state, game);
      }
      work += hasChanged ? 1 : WORK_OF_A_LOOK;
      if (work < LEGS_PER_STEP) continue;
      work = 0;
      yield;
    }
    sums.changes.add(run, changes - sums.changes.get(run));
    // What has come meanwhile may lie on this same page, and is left to the next refresh.
    if (isLast) break;
  }
  if (legs.mark.hex() === mark) sums.mark = mark;
  return sums;
}

/** @returns false if the multiple has ended and left memory since the last read, so that it cannot be taken out */
function countAgain(state: BookState, sums: LegSums, game: number, id: number, place: number): boolean {
  const multiple = state.multiples.held(id);
  if (multiple === undefined) return false;
  const revision = state.multiplesIndex.open.revisionOf(id);
  const old = sums.counted.get(place);
  const now = revision === 0 ? undefined : countedOf(multiple);
  if (old !== undefined) count(sums, game, multiple, old, -1);
  if (now !== undefined) count(sums, game, multiple, now, 1);
  sums.counted.set(place, now);
  sums.revisions.add(place, revision - sums.revisions.get(place));
  return true;
}

function countedOf(multiple: MultipleRecord): Counted {
  return [unsoldOf(multiple).stake, ...picksOf(multiple).map(packedPick)];
}

function count(
  { groups }: LegSums,
  game: number,
  multiple: MultipleRecord,
  [stake, ...states]: Counted,
  sign: 1 | -1,
): void {
  const { folds } = multiple;
  const cost = (multiple.cost / multiple.stake) * stake;
  const parts = multiple.parts.map((part) =>
    part.map(
      ({ odds, picks }): Leg => ({ odds, picks: picks.map((pick) => pickOf(pick.game, states.shift()!)) }),
    ),
  );
  const isHere = ({ picks }: Leg): boolean => picks.some((pick) => pick.game === game && isOpen(pick));
  const own = Math.max(...parts.map((part) => part.findIndex(isHere)));
  if (own < 0) return;
  const picks = parts.flatMap((part) => part[own]!.picks.filter(isOpen));
  const name = picks.map((pick) => `${pick.game}:${pick.position}`).join();
  const group = groups.get(name) ?? { picks, count: 0, cost: 0, atWorst: zeros(), onEnded: zeros() };
  group.count += sign;
  group.cost += sign * cost;
  if (group.count === 0) groups.delete(name);
  else groups.set(name, group);
  const othersWon = parts.map((part) => part.map((leg) => graded(leg, "won")));
  for (const [place, grade] of GRADES.entries()) {
    // No score decides the place of an each-way bet, so it counts as won whatever becomes of the win.
    const ownLeg = graded(parts[0]![own]!, grade);
    const standingIn = ([win, ...places]: typeof parts) =>
      standingOf({ stake, folds, parts: [win!.with(own, ownLeg), ...places] });
    const { status, payout } = standingIn(parts);
    const isEnded = status !== "open";
    if (isEnded) group.onEnded[place]! += sign * (cost - payout);
    group.atWorst[place]! += sign * (cost - (isEnded ? payout : standingIn(othersWon).payout));
  }
}

function isOpen({ grade }: GradedPick): boolean {
  return grade === undefined;
}

function zeros(): number[] {
  return GRADES.map(() => 0);
}

function graded(leg: Leg, grade: Grade): Leg {
  return { odds: leg.odds, picks: leg.picks.map((pick) => (isOpen(pick) ? { ...pick, grade } : pick)) };
}

/** Returns the grade of an outcome, or undefined if it stays open. */
export type Grader = (pick: GradedPick) => Grade | undefined;

/** Returns the least that the house wins on the groups. Whatever stays open counts as won. */
export function atWorst(groups: readonly LegGroup[], gradeOf: Grader): number {
  return sumOver(groups, "atWorst", (pick) => gradeOf(pick) ?? "won");
}

/** Returns what the house wins on those multiples of the groups that the grades end. */
export function onEnded(groups: readonly LegGroup[], gradeOf: Grader): number {
  return sumOver(groups, "onEnded", gradeOf);
}

function sumOver(groups: readonly LegGroup[], name: "atWorst" | "onEnded", gradeOf: Grader): number {
  let sum = 0;
  for (const group of groups) {
    const grade = gradeOfGroup(group, gradeOf);
    if (grade !== undefined) sum += group[name][GRADES.indexOf(grade)]!;
  }
  return sum;
}

/** Several picks win only together. */
function gradeOfGroup({ picks }: LegGroup, gradeOf: Grader): Grade | undefined {
  let ofAll: Grade = "won";
  for (const pick of picks) {
    const grade = gradeOf(pick);
    if (grade === undefined) return undefined;
    if (grade !== "won") ofAll = grade;
  }
  return ofAll;
}
