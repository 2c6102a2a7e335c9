import type { LogPart } from "../core/entry.ts";
import { logIndex, type LogIndex, term } from "../units.ts";
import { LogContents } from "./log-contents.ts";
import type { LogStorage, LogWrite, RecoveredLog } from "./log-storage.ts";

/** An in-memory log: for tests, and for a machine whose state need not outlive its process. */
export class MemoryLog implements LogStorage {
  readonly #contents = new LogContents({ index: logIndex(0), term: term(0) });

  async open(): Promise<RecoveredLog> {
    const { hardState, base, entries } = this.#contents.recovered();
    return { hardState, base, entries: [...entries] };
  }

  async append(writes: readonly LogWrite[]): Promise<void> {
    for (const write of writes) this.#contents.apply(write);
  }

  settle(): void {
    // There is nothing to confirm.
  }

  async read(after: LogIndex, bytesMax: number): Promise<LogPart | undefined> {
    return this.#contents.part(after, bytesMax);
  }

  async compact(through: LogIndex): Promise<void> {
    this.#contents.compact(through);
  }

  async close(): Promise<void> {
    // There is nothing to release; the contents stay for the next open.
  }
}
