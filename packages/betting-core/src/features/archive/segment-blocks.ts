// Makes the blocks of a segment from the rows in memory, one at a time.

import { ByteWriter } from "../../kernel/base/bytes/byte-writer.ts";
import { BET_WORDS } from "../../kernel/base/columns/bet-rows.ts";
import { shortKeyOf } from "../../kernel/archive/old-keys.ts";
import { encodeArchivedGame } from "../../kernel/archive/archived-game.ts";
import {
  BLOCK_ROWS,
  type Extent,
  KEY_BYTES,
  type KeyRecord,
  LEAF_BYTES,
  NEWEST_EVERY,
  type Part,
  PARTS,
  POSTING_BYTES,
  RECORDS_PER_BLOCK,
  rowsOf,
  writeKey,
  writePosting,
} from "../../kernel/archive/segment-layout.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { hashHistory } from "../history/tree.ts";
import { oddsHistory } from "../odds-history/odds-history.ts";
import { paidUnder } from "../../kernel/settlement/game-settlement.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import type { SegmentPlan } from "./plan-segment.ts";

/** Hashing this many leaves takes about two milliseconds. */
const LEAVES_PER_STEP = 512;

/** Makes one block of `count` rows. `first` counts within the segment, from 0. */
type BlockMaker = (first: number, count: number) => Uint8Array;

export function* segmentBlocks(
  state: BookState,
  plan: SegmentPlan,
): Generator<Uint8Array | undefined, void, undefined> {
  const { archive, history } = state;
  const { floor } = archive;
  // A generator begins at its first step, and the segment may have been stored since it was planned.
  if (floor.number >= plan.extent.number) return;
  // The entry that stores the segment would otherwise have to hash these leaves in one go.
  while (history.hashed < leavesToHash(state, plan.extent)) {
    hashHistory(state, LEAVES_PER_STEP);
    yield undefined;
    if (archive.floor !== floor) return;
  }
  const makers = makersOf(state, plan);
  for (const part of PARTS) {
    const rows = rowsOf(part, plan.extent, floor);
    for (let first = 0; first < rows; first += BLOCK_ROWS[part]) {
      yield makers[part](first, Math.min(BLOCK_ROWS[part], rows - first));
      if (archive.floor !== floor) return;
    }
  }
  for (const { table, ids } of plan.records) {
    const make = lines((place) => JSON.stringify(table.inMemory(ids[place] as number)));
    for (let first = 0; first < ids.length; first += RECORDS_PER_BLOCK) {
      yield make(first, Math.min(RECORDS_PER_BLOCK, ids.length - first));
      if (archive.floor !== floor) return;
    }
  }
}

/** Returns how many leaves the tree must have hashed before the segment's rows leave memory. */
export function leavesToHash({ history }: BookState, { bets }: Extent): number {
  return bets + history.rowsBeforeBet(bets);
}

export function archivedTextOf(state: BookState, game: GameRecord): string {
  return encodeArchivedGame(game, paidUnder(state, game, game.result), state.departures.ofGame(game.text.id));
}

/** Returns the records of the permanent keys that leave with a segment, in the order of their hashes. */
export function keysOf({ archive, requests: { permanent } }: BookState, { keys }: Extent): KeyRecord[] {
  const records = Array.from({ length: keys - archive.floor.keys }, (_, place): KeyRecord => {
    const row = permanent.rowAt(place);
    return {
      low: permanent.hash0.get(row),
      high: permanent.hash1.get(row),
      fingerprint: permanent.fingerprint.get(row),
      kind: permanent.kind.get(row),
      reference: permanent.reference.get(row),
    };
  });
  return records.sort((one, other) => shortKeyOf(one) - shortKeyOf(other));
}

function makersOf(state: BookState, { extent, games }: SegmentPlan): Record<Part, BlockMaker> {
  const { archive, audit, bets, history, ledger } = state;
  const { floor } = archive;
  const turn = extent.number % NEWEST_EVERY;
  /** The ledger's blocks fill this map with the newest row of each account that the segment lists. */
  const newest = new Map<number, number>();
  let keys: KeyRecord[] | undefined;
  return {
    ledger: fixedRows(POSTING_BYTES, (view, at, place) => {
      const row = floor.ledger + place + 1;
      const posting = ledger.postingOf(row);
      if (posting === undefined) return;
      writePosting(view, at, posting);
      if (posting.account % NEWEST_EVERY === turn) newest.set(posting.account, row);
    }),
    bets: fixedRows(BET_WORDS * 4, (view, at, place) => {
      const bet = floor.bets + place + 1;
      const [words, row] = [bets.wordsOf(bet), bets.placeOf(bet)];
      for (let word = 0; word < BET_WORDS; word++)
        view.setInt32(at + word * 4, words[row + word] as number, true);
    }),
    leaves: fixedRows(LEAF_BYTES, (view, at, place) => {
      const row = floor.leaves + place + 1;
      view.setFloat64(at, history.betsBeforeOf(row), true);
      history.hashOf(row).forEach((word, each) => view.setInt32(at + 8 + each * 4, word, true));
    }),
    keys: fixedRows(KEY_BYTES, (view, at, place) => {
      writeKey(view, at, (keys ??= keysOf(state, extent))[place] as KeyRecord);
    }),
    audit: lines((place) => {
      const { index, at, actor, action, fixtureId, gameId, userId, reason, before, after } = audit.get(
        floor.audit + place + 1,
      );
      return JSON.stringify({ index, at, actor, action, fixtureId, gameId, userId, reason, before, after });
    }),
    newest: fixedRows(8, (view, at, place) => {
      const account = place * NEWEST_EVERY + turn;
      view.setFloat64(at, newest.get(account) ?? archive.accounts.row.get(account), true);
    }),
    games: lines((place) => archivedTextOf(state, games[place] as GameRecord)),
    charts: lines((place) => {
      const game = games[place] as GameRecord;
      // A quoted game has its chart in its record.
      return JSON.stringify(game.quotes === null ? oddsHistory(state, game, 0) : []);
    }),
  };
}

function fixedRows(bytes: number, write: (view: DataView, at: number, place: number) => void): BlockMaker {
  return (first, count) => {
    const view = new DataView(new ArrayBuffer(count * bytes));
    for (let row = 0; row < count; row++) write(view, row * bytes, first + row);
    return new Uint8Array(view.buffer);
  };
}

function lines(lineAt: (place: number) => string): BlockMaker {
  return (first, count) => {
    const writer = new ByteWriter();
    for (let place = first; place < first + count; place++) writer.text(lineAt(place));
    return writer.take();
  };
}
