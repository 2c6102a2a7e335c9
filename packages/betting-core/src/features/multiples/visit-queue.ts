// Which multiples a tick visits. That depends only on the log, and decides when a multiple is paid, never how much.

import { SINCE } from "../../kernel/base/versions.ts";
import { GIVE_WAY_MS } from "../../kernel/settlement/pace.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { gradeUnder } from "../../kernel/settlement/payout-rule.ts";
import { picksOf } from "./multiple-record.ts";
import { hasUngradedPick, HEAD, type MultipleRow, recordOf } from "./multiple-row.ts";
import { PASS } from "./multiples-index.ts";
import { isResting } from "../freezes/failing-often.ts";
import { followsResults, visitMultiple } from "./visit-multiples.ts";

/** A tick that reaches either limit takes about 10 ms. */
const VISITS_PER_TICK = 1_024;
const PICKS_PER_TICK = 5_120;
/** While bets arrive, a tick does only this part of that. */
const SHARE_BESIDE_BETS = 1 / 4;
/** Pricing a sale again also changes the purses and the bound on sales, so it counts as this many visits. */
const VISITS_OF_SALE = 4;
/** From version 8, a ledger row counts extra, and so does passing over a multiple with or without unpacking its row. */
const VISITS_OF_POSTING = 1;
const VISITS_OF_READ = 1 / 8;
const VISITS_OF_SKIP = 1 / 128;
/** Paying a winner also credits their pending singles, while the same tick writes the rows of others. */
const WEIGHT_OF_WINNERS = 2;
/** A game's turn has at least this many visits. */
const TURN_MIN = 8;

interface Work {
  visitsLeft: number;
  paid: number;
}

export function areVisitsDue({ freezes, multiplesIndex }: BookState, at: number): boolean {
  return multiplesIndex.queue.length > 0 && !isResting(freezes, "multiple", at);
}

export function visitMultiples(state: BookState): void {
  if (!areVisitsDue(state, state.at)) return;
  const share = givesWay(state) ? SHARE_BESIDE_BETS : 1;
  const paid =
    state.version >= SINCE.winnersFirst ? visitByUrgency(state, share) : visitByArrival(state, share);
  state.multiplesFund.add({ paid });
  state.emitBook();
}

/** The games in the most urgent pass share the tick equally. What they leave goes to the next pass. @returns the sum paid */
function visitByUrgency(state: BookState, share: number): number {
  const work: Work = { visitsLeft: share * VISITS_PER_TICK, paid: 0 };
  for (let pass: number = PASS.correction; pass <= PASS.ended && work.visitsLeft > 0;) {
    const games = state.multiplesIndex.queuedIn(pass);
    if (games.length === 0) pass++;
    const turn = Math.max(TURN_MIN, work.visitsLeft / games.length);
    // If there are too many games for one tick, each tick begins with another.
    const first = turn === TURN_MIN ? state.index : 0;
    for (let at = 0; at < games.length && work.visitsLeft > 0; at++)
      takeTurn(state, games[(first + at) % games.length]!, work, Math.max(0, work.visitsLeft - turn));
  }
  return work.paid;
}

/** Continues a game's pass until only `visitsKept` of the tick are left. */
function takeTurn(state: BookState, game: number, work: Work, visitsKept: number): void {
  const { multipleGames, multiplesIndex } = state;
  const { loads, queued } = multipleGames.get(game)!;
  const { pass = PASS.correction, reserved = 0 } = queued!;
  const weight = pass === PASS.winners ? WEIGHT_OF_WINNERS : 1;
  let { after } = queued!;
  for (const id of multiplesIndex.idsIn(game, after)) {
    // Final multiples do not count, so a tick does the same whether or not they have left memory.
    if (state.multiples.isFinal(id, state.at)) continue;
    if (work.visitsLeft <= visitsKept)
      return multipleGames.put(game, { loads, queued: { ...queued!, after } });
    work.visitsLeft -= weight * visitInPass(state, game, pass, id, work);
    after = id;
  }
  if (pass === PASS.winners || pass === PASS.open)
    return multipleGames.put(game, { loads, queued: { ...queued!, after: 0, pass: pass + 1 } });
  multipleGames.put(game, { loads, queued: null });
  multiplesIndex.reserves.total -= reserved;
  multiplesIndex.queue.splice(multiplesIndex.queue.indexOf(game), 1);
}

/** Visits the multiple if it belongs to the pass. @returns how many visits that counts as */
function visitInPass(state: BookState, game: number, pass: number, id: number, work: Work): number {
  const wantsOpen = pass === PASS.winners || pass === PASS.open;
  if (wantsOpen && state.multiplesIndex.open.revisionOf(id) === 0) return VISITS_OF_SKIP;
  const row = state.multiples.inMemory(id)!;
  // A visit grades all picks, so an earlier pass or another game may have done the work.
  const isGraded = pass !== PASS.correction && !hasUngradedPick(row, (picked) => picked === game);
  if (isGraded || !followsResults(row, state.at) || (pass === PASS.winners && !mayPayNow(state, row)))
    return VISITS_OF_READ;
  const [multiple, ledgerRows] = [recordOf(row), state.ledger.count];
  work.paid += visitMultiple(state, id, multiple);
  const byPicks = (picksOf(multiple).length * VISITS_PER_TICK) / PICKS_PER_TICK;
  const byWork = state.ledger.count > ledgerRows ? 1 + VISITS_OF_POSTING : 1;
  return Math.max(byWork, byPicks, VISITS_OF_SALE * multiple.cashOuts.length);
}

/** Whether all picks of an open multiple have results, and it may have survived them. */
function mayPayNow({ games, multipleGames }: BookState, row: MultipleRow): boolean {
  const hasOneLine = row.numbers[HEAD.cost] === row.numbers[HEAD.stake];
  return !hasUngradedPick(row, (game, position) => {
    const result = multipleGames.get(game) === undefined ? null : games.get(game)!.result;
    return result === null || (hasOneLine && gradeUnder(result, position) === "lost");
  });
}

/** Up to version 7, each game waits for all that were queued before it. @returns the sum paid */
function visitByArrival(state: BookState, share: number): number {
  const { multiples, multipleGames, multiplesIndex } = state;
  const { queue } = multiplesIndex;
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
  return paid;
}

/** Whether the book has just accepted a single or a multiple. One that has left memory is days old. */
function givesWay({ archive, at, bets, multiples, version }: BookState): boolean {
  if (version < SINCE.payingGivesWay) return false;
  const since = at - GIVE_WAY_MS;
  if (bets.count > archive.floor.bets && bets.at.get(bets.count) > since) return true;
  return (multiples.inMemory(multiples.count)?.numbers[HEAD.placedAt] ?? since) > since;
}
