// Keeps a node's daybook. It is made when staff first ask for figures, and saved so that a restart need not count again.
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { Book } from "@quorumbook/betting-core";
import { Daybook } from "@quorumbook/betting-core/internal";
import type { Job } from "@quorumbook/server-kit";
import { zoneNamed } from "@quorumbook/server-kit/text";
import { oneAtATime } from "../../http/one-at-a-time.ts";
import { VERSION } from "../../version.ts";
import { dayReader } from "../club/weeks.ts";
import { count } from "./count.ts";
import { readCounts, writeCounts } from "./counts-file.ts";

const FILE = "report-counts";
/** Every time zone changes its day at a multiple of this. */
const QUARTER_HOUR_MS = 900_000;
/** Fewer rows are counted again in about a tenth of a second, so they are not worth a write. */
const UNSAVED_ROWS_MIN = 20_000;

export interface Counted {
  readonly book: Book;
  readonly daybook: Daybook;
  readonly timeZone: string;
}

interface Kept extends Counted {
  readonly basis: string;
  /** The daybook's `rowsRead` when it was last saved. */
  savedRows: number;
}

interface KeeperOptions {
  readonly book: () => Book;
  readonly bookId: () => string | undefined;
  /** Without it, nothing is saved. */
  readonly dataDir: string | undefined;
}

export class DaybookKeeper {
  readonly #options: KeeperOptions;
  /** A book that a snapshot has replaced takes its daybook with it. */
  readonly #kept = new WeakMap<Book, Kept>();
  /** How many segments a book had forgotten at the last call of `save`. */
  readonly #forgotten = new WeakMap<Book, number>();
  readonly #inTurn = oneAtATime("reports");
  readonly job: Job = {
    name: "report-counts",
    purpose: "save the counts of the reports",
    subject: "disk",
    everyMs: 10_000,
    run: () => this.save(UNSAVED_ROWS_MIN),
  };

  constructor(options: KeeperOptions) {
    this.#options = options;
  }

  /** Runs a read once the earlier ones have ended. */
  read<Answer>(answer: (counted: Counted) => Promise<Answer>): Promise<Answer> {
    return this.#inTurn(async () => {
      const book = this.#options.book();
      if (this.#kept.get(book)?.basis !== this.#basisOf(book)) this.#kept.set(book, await this.#open(book));
      return await answer(this.#kept.get(book)!);
    });
  }

  /** Writes the file if it lacks at least so many of the rows that were read. */
  async save(rowsMin: number): Promise<void> {
    const [path, book] = [this.#path, this.#options.book()];
    if (path === undefined) return;
    // The sums of deleted records must go too, even if nobody asks this node for a report again.
    const { forgotten } = book.archive;
    if (forgotten > (this.#forgotten.get(book) ?? forgotten)) await rm(path, { force: true });
    this.#forgotten.set(book, forgotten);
    const kept = this.#kept.get(book);
    if (kept === undefined || kept.basis !== this.#basisOf(book)) return;
    const { rowsRead } = kept.daybook;
    if (rowsRead - kept.savedRows < rowsMin) return;
    // No read may count while the sums are copied, but none waits for the disk.
    const { answer: lists } = await this.#inTurn(() => count(kept.daybook.save()));
    await writeCounts(path, kept.basis, lists!);
    kept.savedRows = rowsRead;
  }

  get #path(): string | undefined {
    const { dataDir, bookId } = this.#options;
    return dataDir === undefined || bookId() === undefined ? undefined : join(dataDir, FILE);
  }

  /** The count starts again when any of these changes. A restored book has a new id. */
  #basisOf(book: Book): string {
    const days = [book.rules().timeZone, process.versions["tz"]];
    return JSON.stringify([VERSION, this.#options.bookId(), days, book.archive.forgotten]);
  }

  async #open(book: Book): Promise<Kept> {
    const [path, basis] = [this.#path, this.#basisOf(book)];
    const { timeZone: rule = "UTC" } = book.rules();
    const dayOf = dayReader(rule);
    const daybook = new Daybook(book, (at) => dayOf(Math.floor(at / QUARTER_HOUR_MS) * QUARTER_HOUR_MS));
    if (path !== undefined) {
      const lists = await readCounts(path, basis);
      // A refused file may have the sums of records that an operator has deleted.
      if (lists === undefined) await rm(path, { force: true }).catch(() => undefined);
      else await count(daybook.resume(lists));
    }
    return { book, daybook, timeZone: zoneNamed(rule) ?? "UTC", basis, savedRows: 0 };
  }
}
