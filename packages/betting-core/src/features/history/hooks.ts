// Where the history meets the kernel.

import type { BookState } from "../../all-features/book-state.ts";
import type { Command } from "../../all-features/commands.ts";
import { writeCommand } from "../../kernel/apply/command-codec.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { encodeCommandLeaf } from "./leaf.ts";
import { appendCommandLeaf, historySize } from "./tree.ts";

/** The history is a Merkle tree of what has changed the book. The leaves of bets come from their rows. */
export function addToHistory(state: BookState, command: Command, reference: number): void {
  appendCommandLeaf(
    state,
    encodeCommandLeaf(writeCommand(state.commands, command), state.index, state.at, reference),
  );
}

/** The leaves from before the raise keep their bytes. */
export function startNamedReceipts(state: BookState, versionBefore: number): void {
  const starts = versionBefore < SINCE.namedReceipts && state.version >= SINCE.namedReceipts;
  if (starts && historySize(state) > 0) state.formerNames.startAt(historySize(state));
}
