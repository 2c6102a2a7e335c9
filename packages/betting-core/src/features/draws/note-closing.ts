// Records the history's root in a game's draw when betting ends.

import { toHex } from "../../kernel/base/hash/hex.ts";
import { bytesOf } from "../../kernel/base/hash/sha256.ts";
import { hashHistory, historyRoot, historySize } from "../history/tree.ts";
import type { BookState } from "../../all-features/book-state.ts";

/** Hashing this many leaves takes about ten milliseconds. */
const BACKLOG_MAX = 4_096;
/** While the backlog is longer, each entry hashes this many leaves. */
const LEAVES_PER_ENTRY = 64;

/**
 * Keeps the backlog of the history short while a drawn game takes bets, because its closing must hash all of it. Call it
 * after each entry. It changes no outcome.
 */
export function hashBeforeClosing(state: BookState): void {
  if (historySize(state) - state.history.hashed <= BACKLOG_MAX) return;
  const { draws, games } = state;
  for (const id of draws.open) {
    if (!games.isArchived(id) && games.get(id)?.result === null) {
      hashHistory(state, LEAVES_PER_ENTRY);
      return;
    }
    draws.open.delete(id);
  }
}

/** Stores the history's root in the game's draw. It first hashes the backlog: see {@link hashBeforeClosing}. */
export function noteClosing(state: BookState, gameId: number): void {
  const draw = state.draws.get(gameId);
  if (draw === undefined) return;
  const size = historySize(state);
  hashHistory(state, size);
  const root = toHex(bytesOf(historyRoot(state, size)));
  state.draws.put({ ...draw, closing: { size, root } });
}
