// The last message that this node has applied. A killed node has only an old snapshot, and would otherwise accept any
// stream that was reverted to a later point than that.
import { join } from "node:path";
import type { positionIn } from "@quorumbook/betting-core/internal";
import { readDisposable, writeDisposable } from "@quorumbook/raft-store/platform";
import type { StreamMessage } from "./replica.ts";
import { StreamReverted } from "./stream-unusable.ts";

const FILE = "applied.json";

/** A message of the stream, and the book's position after it. */
type Mark = ReturnType<typeof positionIn> & Pick<StreamMessage, "seq" | "at">;

/** It is only a lower bound, so the file is not synced, and a failed write is just retried. */
export class HighWaterMark {
  readonly #path: string;
  #stored: Mark | undefined;
  #writing: Promise<void> | undefined;

  constructor(dataDir: string) {
    this.#path = join(dataDir, FILE);
    this.#stored = readDisposable<Mark>(this.#path);
  }

  get stored(): Mark | undefined {
    return this.#stored;
  }

  advance(mark: Mark): void {
    if (mark.index <= (this.#stored?.index ?? 0)) return;
    this.#writing ??= writeDisposable(this.#path, JSON.stringify(mark), { draft: `${this.#path}.tmp` })
      .then(() => void (this.#stored = mark))
      .catch(() => undefined)
      .finally(() => (this.#writing = undefined));
  }

  async settled(): Promise<void> {
    await this.#writing;
  }

  /**
   * @param isNew whether the message was sent after the mark was stored, and so must follow it
   * @throws StreamReverted
   */
  verify({ seq, at }: StreamMessage, isNew: boolean): void {
    const mark = this.#stored;
    if (mark === undefined || seq > mark.seq) return;
    if (isNew || (seq === mark.seq && at !== mark.at))
      throw new StreamReverted(`it lacks message ${mark.seq}, which this node applied before its restart`);
  }
}
