// The next snapshot removes a failed entry from the log. So a node keeps the newest ones in its folder, each with the book
// before it, for `quorumbook bug-report`.
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { encodeCommand } from "@quorumbook/betting-core/internal";
import type { FailedEntry } from "../replication/book/betting-state-machine.ts";
import { VERSION } from "../version.ts";
import { writeFailureFile } from "./failure-file.ts";

/** Each is about as large as a snapshot. */
const KEPT_MAX = 3;
const NAME = /^failure-(\d+)\.private$/;

export function keptFailurePath(dataDir: string, index: number): string {
  return join(dataDir, `failure-${index}.private`);
}

/** The indexes of the entries, newest first. */
export async function keptFailures(dataDir: string): Promise<number[]> {
  const indexes = (await readdir(dataDir)).flatMap((name) => NAME.exec(name)?.[1] ?? []);
  return indexes.map(Number).toSorted((one, other) => other - one);
}

/** Writes one file after the other, while the book goes on. */
export class FailureKeeper {
  readonly #dataDir: string;
  readonly #onWarning: (message: string) => void;
  #writing = Promise.resolve();

  constructor(dataDir: string, onWarning: (message: string) => void) {
    this.#dataDir = dataDir;
    this.#onWarning = onWarning;
  }

  keep(failed: FailedEntry): void {
    this.#writing = this.#write(failed, this.#writing);
  }

  async idle(): Promise<void> {
    await this.#writing;
  }

  /** Takes its view of the book before it first waits. It never rejects, because a report must not stop a node. */
  async #write({ book, command, entry }: FailedEntry, earlier: Promise<void>): Promise<void> {
    try {
      const snapshot = book.snapshot();
      const head = {
        release: VERSION,
        entry,
        command: Buffer.from(encodeCommand(command)).toString("base64"),
      };
      await earlier;
      const kept = await keptFailures(this.#dataDir);
      // A restart meets the entry again.
      if (kept.includes(entry.index) || entry.index < (kept[KEPT_MAX - 1] ?? 0)) return;
      for (const index of kept.slice(KEPT_MAX - 1)) await rm(keptFailurePath(this.#dataDir, index));
      for (const name of await readdir(this.#dataDir))
        if (name.endsWith(".private.draft")) await rm(join(this.#dataDir, name));
      await writeFailureFile(keptFailurePath(this.#dataDir, entry.index), head, snapshot.encode());
    } catch (error) {
      this.#onWarning(`entry ${entry.index} was not kept for a bug report: ${String(error)}`);
    }
  }
}
