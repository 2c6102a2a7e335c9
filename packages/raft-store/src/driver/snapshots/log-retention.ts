import type { LogIndex } from "../../units.ts";

/** Chooses how much of the log to delete from disk after a snapshot. */
export class LogRetention {
  /** The compactable index at the previous snapshot. */
  #previous = 0 as LogIndex;

  /**
   * Entries that a follower still needs are kept until the next snapshot. Otherwise a follower that has just received a
   * snapshot would need the next one too. If it still needs them then, it is too slow and receives a snapshot.
   *
   * @param compactable the last index that the snapshot covers and that is outside the trailing log
   * @param fetched the index that all responsive followers have reached
   * @returns the last index to delete
   */
  through(compactable: LogIndex, fetched: LogIndex): LogIndex {
    const through = Math.max(this.#previous, Math.min(compactable, fetched)) as LogIndex;
    this.#previous = compactable;
    return through;
  }
}
