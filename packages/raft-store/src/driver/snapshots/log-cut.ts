import type { LogIndex } from "../../units.ts";

/** How far the log is cut when a snapshot has been taken. */
export class LogCut {
  /** How far it might have been cut the time before. */
  #before = 0 as LogIndex;

  /**
   * What followers have still to fetch stays until the next snapshot, so that one which has just been sent a snapshot is
   * not sent the next as well. A follower that still needs it then is too slow for the log, and receives a snapshot.
   *
   * @param mayGo    the machine's snapshot covers it, and more than the bytes to keep lie behind it
   * @param fetched  every follower that answers has the log up to here
   * @returns the last index to be cut off
   */
  through(mayGo: LogIndex, fetched: LogIndex): LogIndex {
    const through = Math.max(this.#before, Math.min(mayGo, fetched)) as LogIndex;
    this.#before = mayGo;
    return through;
  }
}
