// Counts a node's report of a durable file. With a majority for one hash, the segment's rows leave memory.

import type { BookState } from "../../all-features/book-state.ts";
import type { Declaration } from "../../all-features/declared.ts";
import { type Changed, changedOrNot } from "../../kernel/apply/answers.ts";
import type { Segment } from "../../kernel/archive/archive.ts";
import { shortKeyOf } from "../../kernel/archive/old-keys.ts";
import { fieldsOf, listOf, number, time, word } from "../../kernel/base/bytes/layout.ts";
import { CAUSE } from "../../kernel/base/codes.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import { TAG } from "../../kernel/base/tags.ts";
import type { UnixMillis } from "../../kernel/base/units.ts";
import type { Envelope } from "../../kernel/base/values.ts";
import { gameIn } from "../../kernel/bets/bets-table.ts";
import type { GameRecord } from "../../kernel/games/game-record.ts";
import { hashHistory } from "../history/tree.ts";
import { lockedAtWelcome } from "../purses/locked-gifts.ts";
import { sumForLimits } from "./early-archive.ts";
import { planSegment, SEGMENT_ROWS_MAX } from "./plan-segment.ts";
import { archivedTextOf, keysOf, leavesToHash } from "./segment-blocks.ts";

/** A node reports that it has written the next segment of the archive. `SegmentDraft.stored` makes it. */
export interface StoreSegment extends Envelope {
  readonly type: "storeSegment";
  /** The next three say which rows the file has. */
  readonly before: UnixMillis;
  readonly rows: number;
  readonly plan: string;
  /** The hash of the node's file. Equal files have equal hashes. */
  readonly hash: string;
  readonly node: string;
  /** The rows leave memory when more than half of these have reported the same hash. */
  readonly voters: readonly string[];
}

/** `changed` says whether the rows have left. A report of a plan that has changed does not count. */
export const storeSegment: Declaration<StoreSegment, Changed, false> = {
  type: "storeSegment",
  since: 2,
  actor: "any",
  countsAs: "housekeeping",
  body: fieldsOf({ before: time, rows: number, plan: word, hash: word, node: word, voters: listOf(word) }),
  keyLifetime: "day",
  isLeaf: false,
  audited: false,
  houseCause: null,
  subjects: "book",

  decide(state, command) {
    const { before, rows, hash, node, voters } = command;
    if (rows < 1 || rows > SEGMENT_ROWS_MAX) return invalid("rows", `must be 1 to ${SEGMENT_ROWS_MAX}`);
    if (before > state.at) return invalid("before", "must not be in the future");
    const { reports } = state.archive;
    const plan = planSegment(state, before, rows);
    if (plan?.name !== command.plan) return 0;
    reports.set(node, hash);
    const agreeing = new Set(voters.filter((voter) => reports.get(voter) === hash));
    if (agreeing.size * 2 <= voters.length) return 0;
    sumForLimits(state, plan.extent);
    for (const { table, ids } of plan.records) table.leave(state, plan.extent.number, ids);
    dropRows(state, { ...plan.extent, hash }, plan.games);
    return 1;
  },

  answer: changedOrNot,
};

/** The order matters: each step reads rows that a later one drops. */
function dropRows(state: BookState, segment: Segment, games: readonly GameRecord[]): void {
  const { archive, audit, history, ledger, requests } = state;
  hashHistory(state, Math.max(0, leavesToHash(state, segment) - history.hashed));
  raiseAccountFloors(state, segment);
  const hashes = new Map(games.map((game) => [game.text.id, textHashOf(state, archivedTextOf(state, game))]));
  moveBets(state, segment, hashes);
  [...hashes].forEach(([id, { low, high }], place) => {
    archive.places.set(id, { segment: segment.number, place, low, high });
  });
  dropGames(state, [...hashes.keys()]);
  const keys = keysOf(state, segment);
  archive.keys.add(segment.number, Float64Array.from(keys, shortKeyOf));
  requests.dropPermanent(keys.length);
  ledger.dropUpTo(segment.ledger);
  state.bets.dropUpTo(segment.bets);
  history.dropUpTo(segment.leaves);
  audit.dropUpTo(segment.audit);
  state.limitUsage.dropUpTo(segment.ledger);
  archive.add(segment);
  archive.reports.clear();
  // A node that died during a recall leaves parts behind, so all parts are dropped. A live node starts its recall
  // again.
  archive.recalling.clear();
  state.arrivingGames.clear();
}

export function textHashOf({ hasher }: BookState, text: string): DigestSum {
  const sum = new DigestSum();
  sum.add(hasher.start(TAG.gamePlace).text(text).finish());
  return sum;
}

function raiseAccountFloors(state: BookState, segment: Segment): void {
  const { archive, bets, departures, ledger } = state;
  const { accounts, floor } = archive;
  const changed: number[] = [];
  const owners = new Uint32Array(segment.ledger - floor.ledger);
  for (let place = 0; place < owners.length; place++)
    owners[place] = ledger.account.get(floor.ledger + place + 1);
  state.ahead = accounts.touch(owners);
  for (let row = floor.ledger + 1; row <= segment.ledger; row++) {
    const account = owners[row - floor.ledger - 1] as number;
    if (account === 0) continue;
    if (accounts.row.get(account) <= floor.ledger) {
      accounts.unhash(account);
      changed.push(account);
    }
    accounts.row.set(account, row);
    const cause = ledger.cause.get(row);
    if (cause === CAUSE.welcome) {
      const gift = ledger.balance.get(row);
      accounts.gift.set(account, gift);
      accounts.locked.set(account, lockedAtWelcome(state, row));
      accounts.openedAt.set(account, ledger.at.get(row));
      accounts.openedIndex.set(account, ledger.index.get(row));
    } else if (cause === CAUSE.stake && accounts.locked.get(account) > 0) {
      const bet = ledger.reference.get(row);
      const staked = departures.replaced(bet) === undefined ? bets.stake.get(bet) : 0;
      accounts.locked.set(account, Math.max(0, accounts.locked.get(account) - staked));
    }
  }
  for (const account of changed) {
    accounts.balance.set(account, ledger.balance.get(accounts.row.get(account)));
    accounts.hash(account);
  }
}

/**
 * Drops the bets of the games that are archived now, and adds them to each game's hash. The segment's other bets are
 * kept.
 */
function moveBets(
  { archive, bets, games, order, requests }: BookState,
  segment: Segment,
  hashes: ReadonlyMap<number, DigestSum>,
): void {
  const { kept, recalled } = archive;
  for (const [id, sum] of hashes) {
    sum.add(kept.hashOf(id));
    bets.digest.remove(kept.hashOf(id));
    archive.staleKeys.add(kept.rowsOf(id), recalled.get(id)?.lastBet ?? 0);
  }
  requests.forgetBets((forget) =>
    bets.eachYoung(segment.bets, (bet, words, at) => {
      const game = gameIn(words, at);
      const sum = hashes.get(game);
      if (sum === undefined) return kept.add(bet, words, at, order.countOf(game));
      const hash = bets.hashOf(bet, words, at);
      sum.add(hash);
      bets.digest.remove(hash);
      forget(bet, words, at);
    }),
  );
  // Bettors can ask for their open bets at any time, so the lists by account are built now.
  for (const id of kept.games()) if (games.get(id)?.result === null) kept.prepare(id);
}

function dropGames(state: BookState, ids: readonly number[]): void {
  const { archive, departures, large, order } = state;
  for (const id of ids) {
    for (const table of [archive.kept, departures, large, order]) table.drop(id);
    archive.recalled.delete(id);
    state.multipleGames.remove(id);
  }
  state.games.drop(ids);
}
