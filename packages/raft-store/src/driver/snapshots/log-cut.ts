import type { LogIndex } from "../../units.ts";

/** Chooses how much of the log to delete from disk after a snapshot. */
export class LogCut {
  /** The compactable index at the previous snapshot. */
  #before = 0 as LogIndex;

  /**
   * Entries that a follower still needs are kept until the next snapshot. Otherwise a follower that has just received a
   * snapshot would need the next one too. If it still needs them then, it is too slow and receives a snapshot.
   *
   * @param mayGo the last index that the snapshot covers and that is outside the trailing log
   * @param fetched the index that all responsive followers have reached
   * @returns the last index to delete
   */
  through(mayGo: LogIndex, fetched: LogIndex): LogIndex {
    const through = Math.max(this.#before, Math.min(mayGo, fetched)) as LogIndex;
    this.#before = mayGo;
    return through;
  }
}
