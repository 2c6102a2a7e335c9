// Each tick brings the multiples of queued games up to date. A visit can be repeated, so a corrected result needs
// no code of its own.

import { BET } from "../../kernel/base/codes.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { GIVE_WAY_MS } from "../../kernel/settlement/pace.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { type Facts, factsOf } from "../due/facts.ts";
import { spanOverCashOut } from "../due/read-multiple.ts";
import { spanOverLeg, START_CORRECTED } from "../due/voided-spans.ts";
import { isWithdrawn } from "../../kernel/games/standing.ts";
import { asDue, changeMultiple, type Correction, repricedBy } from "./change-multiple.ts";
import { type MultipleRecord, picksOf } from "./multiple-record.ts";
import { HEAD, isChangeable, type MultipleRow, recordOf } from "./multiple-row.ts";
import { storeMultiple } from "./store-multiple.ts";
import { isResting } from "../freezes/failing-often.ts";
import { workOn } from "../../kernel/apply/failed-work.ts";
import { withMovedLegs } from "../purses/older-gain-rules/moved-legs.ts";

/** A tick that reaches either limit takes about 10 ms. */
const VISITS_PER_TICK = 1_024;
const PICKS_PER_TICK = 5_120;
/** While bets arrive, a tick does only this part of that. */
const SHARE_BESIDE_BETS = 1 / 4;
/** Pricing a sale again also changes the purses and the bound on sales, so it counts as this many visits. */
const VISITS_OF_SALE = 4;

export function areVisitsDue({ freezes, multiplesIndex }: BookState, at: number): boolean {
  return multiplesIndex.queue.length > 0 && !isResting(freezes, "multiple", at);
}

export function visitMultiples(state: BookState): void {
  const { multiples, multipleGames, multiplesIndex } = state;
  const { queue } = multiplesIndex;
  if (!areVisitsDue(state, state.at)) return;
  const share = givesWay(state) ? SHARE_BESIDE_BETS : 1;
  let visitsLeft = share * VISITS_PER_TICK;
  let picksLeft = share * PICKS_PER_TICK;
  let paid = 0;
  let done = 0;
  for (const game of queue) {
    const { loads, queued } = multipleGames.get(game)!;
    let { after } = queued!;
    const list = multiplesIndex.idsIn(game, after);
    let place = 0;
    for (; place < list.length; place++) {
      const id = list[place]!;
      const row = multiples.inMemory(id);
      // Skipped multiples do not count, so a tick does the same whether or not final ones have left memory.
      if (row === undefined || !followsResults(row, state.at)) continue;
      const multiple = recordOf(row);
      picksLeft -= picksOf(multiple).length;
      visitsLeft -= Math.max(1, VISITS_OF_SALE * multiple.cashOuts.length);
      if (visitsLeft < 0 || picksLeft < 0) break;
      paid += visitMultiple(state, id, multiple);
      after = id;
    }
    const isDone = place === list.length;
    multipleGames.put(game, { loads, queued: isDone ? null : { ...queued!, after } });
    if (!isDone) break;
    multiplesIndex.reserves.total -= queued!.reserved ?? 0;
    done++;
  }
  queue.splice(0, done);
  state.multiplesFund.add({ paid });
  state.emitBook();
}

/** Whether the book has just accepted a single or a multiple. One that has left memory is days old. */
function givesWay({ archive, at, bets, multiples, version }: BookState): boolean {
  if (version < SINCE.payingGivesWay) return false;
  const since = at - GIVE_WAY_MS;
  if (bets.count > archive.floor.bets && bets.at.get(bets.count) > since) return true;
  return (multiples.inMemory(multiples.count)?.numbers[HEAD.placedAt] ?? since) > since;
}

/** A multiple follows results unless it is voided by an admin, final, or was sold before version 4. */
export function followsResults(row: MultipleRow, at: number): boolean {
  return (
    (row.numbers[HEAD.status] !== BET.cashedOut || (row.sale ?? row.cashOuts) !== undefined) &&
    isChangeable(row, at)
  );
}

/** Gives a multiple what it is due. The caller takes the result out of the fund. @returns what the owner gains */
export function visitMultiple(state: BookState, id: number, multiple: MultipleRecord): number {
  // A frozen multiple catches up when it is released.
  if (state.freezes.hasId("multiple", id)) return 0;
  return workOn(state, { kind: "multiple", id }, () => regrade(state, id, multiple));
}

function regrade(state: BookState, id: number, multiple: MultipleRecord): number {
  const facts = factsOf(state);
  const due = asDue(multiple, facts);
  if (
    due.status !== multiple.status ||
    due.payout !== multiple.payout ||
    repricedBy(multiple, due).length > 0
  )
    return changeMultiple(state, id, multiple, due, correctionOf(state, multiple, due, facts));
  if (due.parts !== multiple.parts) storeMultiple(state, id, multiple, withMovedLegs(state, due));
  return 0;
}

/**
 * Every change of a cash-out is a correction, and so is every change after the first end. So is a void that comes from a
 * voided leg or game, or a non-runner.
 */
function correctionOf(
  state: BookState,
  before: MultipleRecord,
  due: MultipleRecord,
  facts: Facts,
): Correction | undefined {
  const repriced = repricedBy(before, due);
  const wasPaid = before.endedAt !== null || repriced.length > 0;
  if (!wasPaid && due.status !== "void") return undefined;
  const stored = picksOf(before);
  const changed = picksOf(due).filter((pick, at) => pick !== stored[at]);
  const placed = { at: before.placedAt, index: before.index };
  const span = [
    ...changed.map(({ game }) => spanOverLeg(facts.spansOf(game), placed)),
    ...repriced.map(({ cashOut }) => spanOverCashOut(due, cashOut, facts)),
  ].find((each) => each !== undefined);
  if (span !== undefined) return { reason: span.reason };
  if (repriced.some((each) => each.before === null)) return { reason: START_CORRECTED };
  const causes = changed.map(({ game, position }) => ({ game: state.games.get(game)!, position }));
  const wasVoided = causes.some(
    ({ game, position }) => game.result?.type === "void" || isWithdrawn(game, position),
  );
  if (!wasPaid && !wasVoided) return undefined;
  return {
    reason: causes.map(({ game }) => game.rulings.at(-1)?.reason).find((text) => text !== undefined) ?? null,
  };
}
