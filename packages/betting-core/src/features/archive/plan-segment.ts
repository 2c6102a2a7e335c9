// What the next segment holds. The book alone decides that, so all replicas write the same file.

import { countWhile } from "../../kernel/base/numbers/count-while.ts";
import { TAG } from "../../kernel/base/tags.ts";
import type { ArchivedTable } from "../archived-rows/archived-table.ts";
import type { Extent } from "../../kernel/archive/segment-layout.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { isOver } from "../fixtures/fixtures-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { gamesOfWaiting } from "../in-play/waiting-table.ts";
import { frozenGames } from "../freezes/frozen-money.ts";
import { picksOf } from "../multiples/multiple-record.ts";
import { beginsDaySums, isStillRead, planTimeOf } from "./early-archive.ts";

/** The entry that stores a segment reads each of its rows, so a larger one would stop the book for too long. */
export const SEGMENT_ROWS_MAX = 16_384;
/**
 * These weigh the quotas of a segment. A row of the audit log or of a declared table takes as long to store as 8 ledger
 * rows, and a game as long as 128.
 */
const ROWS_PER_AUDIT = 8;
const ROWS_PER_GAME = 128;

export interface SegmentPlan {
  readonly extent: Extent;
  /** The games that are archived with this segment, in ascending order. */
  readonly games: readonly GameRecord[];
  /** The rows of declared tables that leave. A table without any is not listed. */
  readonly records: readonly { readonly table: ArchivedTable<object>; readonly ids: readonly number[] }[];
  /** A hash of the plan, which changes with the segment's content. */
  readonly name: string;
}

/**
 * Plans the next segment.
 *
 * @param before only rows older than this log time are taken
 * @param rows the ledger rows of a full segment; the other tables have quotas in proportion
 * @returns undefined unless one of the quotas is full
 */
export function planSegment(state: BookState, before: number, rows: number): SegmentPlan | undefined {
  const { accounts, archive, audit, history, ledger, requests } = state;
  const { floor } = archive;
  const { end, at, index } = ledgerEnd(state, before, rows);
  const bets = end === floor.ledger ? floor.bets : ledger.stakes.upTo(end);
  const auditMax = Math.ceil(rows / ROWS_PER_AUDIT);
  const audited = countWhile(
    Math.min(auditMax, audit.count - floor.audit),
    (place) => audit.get(floor.audit + place + 1).at < at,
  );
  const gamesMax = Math.ceil(rows / ROWS_PER_GAME);
  const games = gamesToRest(state, bets, at, gamesMax, rows);
  const now = planTimeOf(state);
  const records = state.archivedTables
    .map((table) => ({ table, ids: withoutFrozen(state, table, table.idsToLeave(at, now, auditMax)) }))
    .filter(({ ids }) => ids.length > 0);
  const isFull = end - floor.ledger >= rows || audited >= auditMax || games.length >= gamesMax;
  if (!isFull && records.every(({ ids }) => ids.length < auditMax)) return undefined;

  const leaves = countWhile(
    Math.min(rows, history.count - floor.leaves),
    (place) => history.betsBeforeOf(floor.leaves + place + 1) < bets,
  );
  const { permanent } = requests;
  const extent: Extent = {
    number: floor.number + 1,
    at,
    index,
    ledger: end,
    bets,
    leaves: floor.leaves + leaves,
    audit: floor.audit + audited,
    keys:
      floor.keys +
      countWhile(permanent.size, (place) => permanent.reference.get(permanent.rowAt(place)) <= end),
    accounts: countWhile(accounts.count, (place) => accounts.opening.get(place + 1) <= end),
    games: games.length,
    ...(records.length > 0 && {
      records: records.map(({ table, ids }) => [table.declaration.tag, ids.length] as const),
    }),
  };
  const hasher = state.hasher.start(TAG.segment).text(JSON.stringify(extent));
  for (const { text, version } of games) hasher.word(text.id).integer(version);
  for (const { ids } of records) for (const id of ids) hasher.integer(id);
  // If the rule ends before a majority has the file, its rows must not leave without their sums.
  if (beginsDaySums(state, extent)) hasher.text("early");
  return { extent, games, records, name: hasher.finish().hex() };
}

/** What is frozen stays in memory, so that its release can finish the work. */
function withoutFrozen({ freezes, multiples, payments }: BookState, table: object, ids: number[]): number[] {
  if (table === multiples) return ids.filter((id) => !freezes.hasId("multiple", id));
  return table === payments ? ids.filter((id) => !freezes.hasId("payment", id)) : ids;
}

function gamesOfMultiple({ multiples }: BookState, id: number): number[] {
  const multiple = multiples.held(id);
  return multiple === undefined ? [] : picksOf(multiple).map(({ game }) => game);
}

/** The last ledger row of the segment, and the segment's time and log index. */
function ledgerEnd(
  { archive: { floor }, ledger, settlements }: BookState,
  before: number,
  rows: number,
): { readonly end: number; readonly at: number; readonly index: number } {
  // Finds the newest written row up to this one. A settlement leaves the rows empty that it does not need.
  const written = (upTo: number): number => {
    let row = upTo;
    while (row > floor.ledger && !ledger.has(row)) row--;
    return row;
  };
  const timeOf = (row: number): number => (row === floor.ledger ? floor.at : ledger.at.get(row));
  const isOld = (upTo: number): boolean => timeOf(written(upTo)) < before;
  // Rows of a pending settlement can still change.
  const most = Math.min(floor.ledger + rows, settlements.list[0]?.base ?? ledger.count);
  const isCut = most > floor.ledger && !isOld(most);
  const end = isCut
    ? floor.ledger + countWhile(most - floor.ledger, (place) => isOld(floor.ledger + place + 1))
    : most;
  const last = written(end);
  // If more rows from before `before` may follow, the segment ends at the time of its own last row.
  const hasAllOldRows = isCut || (end === ledger.count && end < floor.ledger + rows);
  return {
    end,
    at: hasAllOldRows ? Math.max(before, floor.at) : timeOf(last),
    index: last === floor.ledger ? floor.index : ledger.index.get(last),
  };
}

/** Lists the games that can be archived now. @param rows the list ends once its games have twice as many bets */
function gamesToRest(
  state: BookState,
  lastBet: number,
  at: number,
  gamesMax: number,
  rows: number,
): GameRecord[] {
  const { games, order, settlements, waiting } = state;
  const busy = new Set([
    ...settlements.list.map(({ game }) => game),
    ...state.multiplesIndex.queue,
    ...[...waiting.all()].flatMap(gamesOfWaiting),
    ...[...frozenGames(state)].map(({ text }) => text.id),
    ...state.freezes.idsOf("multiple").flatMap((id) => gamesOfMultiple(state, id)),
  ]);
  const found: GameRecord[] = [];
  let bets = 0;
  for (const id of games.held) {
    if (found.length === gamesMax || bets >= 2 * rows) break;
    const game = games.get(id) as GameRecord;
    if (game.text.createdAt >= at) break;
    if (game.result === null || game.lastBet > lastBet || busy.has(id) || !isQuiet(state, game, at)) continue;
    if (isStillRead(state, game, at)) continue;
    found.push(game);
    bets += order.countOf(id);
  }
  return found;
}

/** Whether nothing has changed the game since that time, and no tick will. */
function isQuiet({ archive, departures, fixtures }: BookState, game: GameRecord, since: number): boolean {
  const { id } = game.text;
  if (game.closedAt >= since || game.settledAt >= since) return false;
  if ((departures.ofGame(id).at(-1)?.at ?? 0) >= since || (archive.recalled.get(id)?.at ?? 0) >= since)
    return false;
  const fixture = fixtures.get(game.trading?.fixture ?? 0);
  return fixture === undefined || (isOver(fixture) && fixture.voidsAt === undefined);
}
