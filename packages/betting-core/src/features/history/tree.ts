// The Merkle tree over the history (RFC 6962 §2.1). It is hashed on demand from the book's rows, so placing a bet
// costs no time or memory for it.

import { invariant } from "../../kernel/base/errors.ts";
import {
  hashBytes,
  HASH_WORDS,
  hashPair,
  type HashWords,
  sha256,
  wordsOf,
} from "../../kernel/base/hash/sha256.ts";
import { payoutOf } from "../../kernel/base/money.ts";
import type { BookState } from "../../all-features/book-state.ts";
import { NODE_PREFIX, RUN_LEAVES } from "../../kernel/snapshot/history-table.ts";
import {
  type BetId,
  type GameId,
  type LogIndex,
  type MinorUnits,
  type Odds,
  trusted,
  type UnixMillis,
} from "../../kernel/base/units.ts";
import { encodeBetLeaf } from "./leaf.ts";
import { namedLeaf } from "./named-leaf.ts";
import { leafAt } from "./salt.ts";

/** First byte of what is hashed for a leaf. */
const LEAF_PREFIX = 0;

/** Counts the leaves of the history. */
export function historySize({ bets, history }: BookState): number {
  return bets.count + history.count;
}

/** Hashes up to so many more leaves. @returns how many still wait */
export function hashHistory(state: BookState, leavesMax: number): number {
  const { history } = state;
  const size = historySize(state);
  const end = Math.min(size, history.hashed + leavesMax);
  for (let place = history.hashed; place < end; place++) history.addHashed(leafHash(state, place));
  return size - end;
}

/** Returns MTH(D[0:size]) of RFC 6962. The root of an empty tree is the hash of no bytes. */
export function historyRoot(state: BookState, size: number): HashWords {
  invariant(size <= historySize(state), () => `the history has fewer than ${size} leaves`);
  return size === 0 ? wordsOf(sha256(new Uint8Array(0))) : subtree(state, 0, size);
}

/** PATH(m, D[0:size]): what a leaf's hash must be combined with, from the leaf up, to give the root. */
export function inclusionPath(state: BookState, place: number, size: number): HashWords[] {
  const path: HashWords[] = [];
  let start = 0;
  let count = size;
  while (count > 1) {
    const left = splitOf(count);
    if (place < start + left) {
      path.push(subtree(state, start + left, count - left));
      count = left;
    } else {
      path.push(subtree(state, start, left));
      start += left;
      count -= left;
    }
  }
  return path.reverse();
}

/** PROOF(from, D[0:size]), §2.1.2: that the tree of `from` leaves is the beginning of the tree of `size`. */
export function consistencyPath(state: BookState, from: number, size: number): HashWords[] {
  return consistencySubtrees(from, size).map(({ start, count }) => subtree(state, start, count));
}

/** The subtrees whose roots make up that proof. */
export function consistencySubtrees(from: number, size: number): { start: number; count: number }[] {
  const path = [];
  let start = 0;
  let count = size;
  let old = from;
  // Whether the old tree is still one whole subtree here, whose root the verifier has.
  let known = true;
  while (old !== count) {
    const left = splitOf(count);
    if (old <= left) {
      path.push({ start: start + left, count: count - left });
      count = left;
    } else {
      path.push({ start, count: left });
      start += left;
      count -= left;
      old -= left;
      known = false;
    }
  }
  if (!known) path.push({ start, count });
  return path.reverse();
}

/** Bytes of a bet's leaf. */
export function betLeaf(state: BookState, bet: number, place: number): Uint8Array {
  const { accounts, bets } = state;
  const stake = trusted<MinorUnits>(bets.stake.get(bet));
  const odds = trusted<Odds>(bets.odds.get(bet));
  const agreed = {
    betId: trusted<BetId>(bet),
    userId: accounts.nameOf(bets.account.get(bet)),
    gameId: trusted<GameId>(bets.game.get(bet)),
    stake,
    odds,
    payout: payoutOf(stake, odds),
    placedAt: trusted<UnixMillis>(bets.at.get(bet)),
    index: trusted<LogIndex>(bets.index.get(bet)),
  };
  return namedLeaf(state, place, encodeBetLeaf(agreed, bets.outcome.get(bet)), [agreed.gameId]);
}

export function placeOfBet({ history }: BookState, bet: number): number {
  return bet - 1 + history.rowsBeforeBet(bet);
}

/** Adds the leaf of a command that is not a bet. */
export function appendCommandLeaf(state: BookState, unsalted: Uint8Array): void {
  const { history, bets } = state;
  history.append(bets.count, leafHashOf(leafAt(history, historySize(state), unsalted)));
}

export function leafHashOf(leaf: Uint8Array): HashWords {
  const hash = new Int32Array(HASH_WORDS);
  hashBytes(leaf, hash, LEAF_PREFIX);
  return hash;
}

/** Root of a whole run, from its leaves. */
export function recomputedRun(state: BookState, run: number): HashWords {
  return subtree(state, (run - 1) * RUN_LEAVES, RUN_LEAVES, false);
}

function subtree(state: BookState, start: number, count: number, mayUseStored = true): HashWords {
  if (count === 1) return state.history.tailHash(start) ?? leafHash(state, start);
  const left = splitOf(count);
  if (mayUseStored && left * 2 === count && count >= RUN_LEAVES) {
    const stored = state.history.storedRoot(start, count);
    if (stored !== undefined) return stored;
  }
  const root = new Int32Array(HASH_WORDS);
  hashPair(NODE_PREFIX, subtree(state, start, left), subtree(state, start + left, count - left), root);
  return root;
}

/** The largest power of two below the count. */
function splitOf(count: number): number {
  let left = 1;
  while (left * 2 < count) left *= 2;
  return left;
}

function leafHash(state: BookState, place: number): HashWords {
  const { history } = state;
  const rows = history.rowsBefore(place);
  const next = rows + 1;
  if (next <= history.count && history.placeOf(next) === place) return history.hashOf(next);
  return leafHashOf(betLeaf(state, place - rows + 1, place));
}
