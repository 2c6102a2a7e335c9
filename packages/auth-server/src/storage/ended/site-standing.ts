// Whether this site has ended, as its game nodes report it.
import { setTimeout as pause } from "node:timers/promises";
import { endedBookIn, keepEnded } from "./ended-file.ts";

/** Nodes report every two seconds, and learn of a mark one after the other. So a report counts for this long. */
const HEARD_MS = 6_000;
/** A site that comes back may have ended meanwhile. In its first minute, a write waits a little for the first report. */
const STARTING_MS = 60_000;
const FIRST_REPORT_MS = 5_000;

export interface StandingReport {
  readonly bookId?: string;
  readonly hasEnded?: boolean;
}

export class SiteStanding {
  readonly #dataDir: string;
  readonly #startedAt = performance.now();
  readonly #firstReport = Promise.withResolvers<void>();
  #endedBook: string | undefined;
  #endedAt = Number.NEGATIVE_INFINITY;
  #living: { readonly bookId: string | undefined; readonly at: number } | undefined;
  #kept: Promise<void> = Promise.resolve();

  /** @param awaitsBook whether nodes are known to report to this server */
  constructor(dataDir: string, awaitsBook: boolean) {
    this.#dataDir = dataDir;
    this.#endedBook = endedBookIn(dataDir);
    if (!awaitsBook || this.#endedBook !== undefined) this.#firstReport.resolve();
  }

  /** The successor may use this server too, if only the nodes were restored. Its reports then count. */
  async note({ bookId, hasEnded = false }: StandingReport): Promise<void> {
    const now = performance.now();
    const before = this.#endedBook;
    if (hasEnded && bookId !== undefined) {
      const living = this.#living;
      const hasSuccessor =
        living?.bookId !== undefined && living.bookId !== bookId && now < living.at + HEARD_MS;
      if (!hasSuccessor) [this.#endedBook, this.#endedAt] = [bookId, now];
    } else {
      this.#living = { bookId, at: now };
      if ((bookId !== undefined && bookId !== before) || now >= this.#endedAt + HEARD_MS)
        this.#endedBook = undefined;
    }
    this.#firstReport.resolve();
    const after = this.#endedBook;
    const keep = (): Promise<void> => keepEnded(this.#dataDir, after);
    // A write that has failed is repeated with the next report.
    this.#kept = this.#kept.then(after === before ? undefined : keep, keep);
    await this.#kept;
  }

  get hasEnded(): boolean {
    return this.#endedBook !== undefined;
  }

  async awaitFirstReport(): Promise<void> {
    if (
      this.#living === undefined &&
      this.#endedBook === undefined &&
      performance.now() < this.#startedAt + STARTING_MS
    )
      await Promise.race([this.#firstReport.promise, pause(FIRST_REPORT_MS, undefined, { ref: false })]);
  }
}
