// Part of a tick: brings the multiples of queued games up to date. A visit can be repeated, so a corrected result needs
// no code of its own.

import type { BookState } from "../../state/book-state.ts";
import { changeMultiple } from "./change-multiple.ts";
import { gradedParts } from "./grade-picks.ts";
import { isFinal, type MultipleRecord, picksOf } from "./multiple-record.ts";
import { rowOf } from "./multiple-row.ts";
import { standingOf } from "./payout.ts";

/** Either takes about 10 ms. */
const VISITS_PER_TICK = 1_024;
const PICKS_PER_TICK = 5_120;

export function visitMultiples(state: BookState): void {
  const { multiples, multipleGames, multiplesIndex } = state;
  const { queue } = multiplesIndex;
  if (queue.length === 0) return;
  let visitsLeft = VISITS_PER_TICK;
  let picksLeft = PICKS_PER_TICK;
  let paid = 0;
  let done = 0;
  for (const game of queue) {
    const { loads, queued } = multipleGames.get(game)!;
    let { after } = queued!;
    const [list, first] = multiplesIndex.listAfter(game, after);
    let place = first;
    for (; place < list.length; place++) {
      const id = list[place]!;
      const multiple = multiples.held(id);
      // Skipped multiples do not count, so a tick does the same whether or not final ones have left memory.
      if (multiple === undefined || !followsResults(multiple, state.at)) continue;
      picksLeft -= picksOf(multiple).length;
      if (--visitsLeft < 0 || picksLeft < 0) break;
      paid += visit(state, id, multiple);
      after = id;
    }
    const isDone = place === list.length;
    multipleGames.put(game, { loads, queued: isDone ? null : { ticket: queued!.ticket, after } });
    if (!isDone) break;
    done++;
  }
  queue.splice(0, done);
  state.multiplesFund.add({ paid });
  state.emitBook();
}

export function followsResults(multiple: MultipleRecord, at: number): boolean {
  return multiple.status !== "cashedOut" && !multiple.isVoidedByHand && !isFinal(multiple, at);
}

/** @returns what the owner gains */
function visit(state: BookState, id: number, multiple: MultipleRecord): number {
  const parts = gradedParts(state, multiple);
  if (parts === multiple.parts) return 0;
  const { status, payout } = standingOf({ stake: multiple.stake, folds: multiple.folds, parts });
  if (status !== multiple.status || payout !== multiple.payout) {
    return changeMultiple(state, id, multiple, { parts, status, payout });
  }
  state.multiples.put(id, rowOf({ ...multiple, parts }));
  return 0;
}
