import type { SetAside } from "@quorumbook/raft-store";
import type { CommittedEntry } from "../log-administration.ts";

interface AppliedBatch {
  /** The index of its first command. */
  readonly first: number;
  readonly at: number;
  readonly version: number;
  readonly commands: readonly Uint8Array[];
}

/**
 * This holds about a minute of 1 000 bets a second. If the backup's place is out of reach for longer, the backup
 * continues with a snapshot.
 */
const BYTES_MAX = 16 << 20;
/** What a command costs in memory besides its bytes. */
const OVERHEAD_BYTES = 128;

/** The newest commands, for the continuous backup. The stream has no log indexes, so it cannot be asked for them. */
export class RecentCommands {
  #batches: AppliedBatch[] = [];
  #bytes = 0;
  readonly #setAsideAt: (index: number) => SetAside | undefined;

  constructor(setAsideAt: (index: number) => SetAside | undefined) {
    this.#setAsideAt = setAsideAt;
  }

  add(batch: AppliedBatch): void {
    if (batch.commands.length === 0) return;
    this.#batches.push(batch);
    this.#bytes += sizeOf(batch);
    if (this.#bytes <= BYTES_MAX) return;
    for (const old of this.#batches.splice(0, this.#batches.length >> 2)) this.#bytes -= sizeOf(old);
  }

  /** Returns about `bytesMax` of the commands after `index`, or undefined if the first of them is not here. */
  after(index: number, bytesMax: number): CommittedEntry[] | undefined {
    const start = this.#batches.findLastIndex(({ first }) => first <= index + 1);
    if (start < 0) return undefined;
    const entries: CommittedEntry[] = [];
    for (let place = start, bytes = 0; bytes < bytesMax && place < this.#batches.length; place++) {
      const batch = this.#batches[place] as AppliedBatch;
      const { first, at, version, commands } = batch;
      for (const [offset, command] of commands.entries()) {
        const setAside = this.#setAsideAt(first + offset);
        if (first + offset > index)
          entries.push({ index: first + offset, at, version, command, ...(setAside && { setAside }) });
      }
      if (entries.length > 0) bytes += sizeOf(batch);
    }
    return entries;
  }
}

function sizeOf({ commands }: AppliedBatch): number {
  return commands.reduce((sum, { length }) => sum + length + OVERHEAD_BYTES, 0);
}
