// Rehearses a write to the book. A real entry would stay in the log, and wake the backup of an idle book at every check.
// So the trial takes the steps of a write one by one: this node's guards, a round from the leader to a majority, and a
// flush of the log's disk.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { writeDurably } from "@quorumbook/raft-store/platform";
import { type Item, itemOf, spanOf } from "@quorumbook/server-kit";
import { ProblemError } from "../contract/problem-codes.ts";
import type { CommandGateway } from "../replication/book/command-gateway.ts";

const BLOCK_BYTES = 4_096;

export class WriteTrial {
  readonly #gateway: Pick<CommandGateway, "rehearse">;
  readonly #dataDir: string | undefined;
  /** Checks share one flush, so that a disk that hangs blocks only one of Node's threads. */
  #flush: Promise<string | undefined> | undefined;

  constructor(gateway: Pick<CommandGateway, "rehearse">, dataDir: string | undefined) {
    this.#gateway = gateway;
    this.#dataDir = dataDir;
  }

  async findings(waitMs: number): Promise<Item[]> {
    return (await Promise.all([this.#ofLog(), this.#ofDisk(waitMs)])).flat();
  }

  async #ofLog(): Promise<Item[]> {
    try {
      await this.#gateway.rehearse();
      return [];
    } catch (error) {
      if (!(error instanceof ProblemError)) throw error;
      const { code } = error.refusal;
      // That has a finding of its own, with another remedy.
      if (code === "book_ended") return [];
      const text = `A write to the book is refused with ${code}.`;
      return [
        itemOf(
          "write-refused",
          text,
          "If that node has just started, check again in a minute. Fix any other problems first. Then check that node's connection to the leader, and see quorumbook logs on its machine.",
          code,
        ),
      ];
    }
  }

  async #ofDisk(waitMs: number): Promise<Item[]> {
    if (this.#dataDir === undefined) return [];
    this.#flush ??= flushIn(this.#dataDir)
      .then(
        () => undefined,
        ({ code, message }: NodeJS.ErrnoException) => `fails with ${code ?? message}`,
      )
      .finally(() => (this.#flush = undefined));
    const late = pause(waitMs, `takes more than ${spanOf(waitMs)}`, { ref: false });
    const failure = await Promise.race([this.#flush, late]);
    if (failure === undefined) return [];
    const text = `A write to the book's disk ${failure}.`;
    return [
      itemOf(
        "disk-fails",
        text,
        "Make sure that this disk works and has free space, and that the book's user may write to the node's folder.",
      ),
    ];
  }
}

async function flushIn(folder: string): Promise<void> {
  const path = join(folder, "write-trial.tmp");
  await writeDurably(path, Buffer.alloc(BLOCK_BYTES), { draft: `${path}.new` });
  await rm(path);
}
