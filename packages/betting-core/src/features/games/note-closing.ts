// Records the history's root in a game's draw when betting ends.

import { toHex } from "../../base/hash/hex.ts";
import { bytesOf } from "../../base/hash/sha256.ts";
import { hashHistory, historyRoot, historySize } from "../../state/history/tree.ts";
import type { BookState } from "../../state/book-state.ts";

/** Hashes the leaves that are still open. A node hashes in the background, so this takes milliseconds at most. */
export function noteClosing(state: BookState, gameId: number): void {
  const draw = state.draws.get(gameId);
  if (draw === undefined) return;
  const size = historySize(state);
  hashHistory(state, size);
  const root = toHex(bytesOf(historyRoot(state, size)));
  state.draws.put({ ...draw, closing: { size, root } });
}
