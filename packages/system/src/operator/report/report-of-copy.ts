// A report from a copy of the book in this process: of a backup, a stopped node or the running cluster.
import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Book } from "@quorumbook/betting-core";
import { dateReader, deletedForReport, type ReportQuery, sumLedger } from "@quorumbook/betting-core/internal";
import { ArchiveFolder } from "@quorumbook/node-server/archive";
import { CommandError } from "../../lib/command-error.ts";
import { copyArchive } from "../archive/copy-archive.ts";
import { recordsFrom } from "../archive/needed-segments.ts";
import { loadBackupFile } from "../backup/backup-file.ts";
import { openerOf } from "../backup/backup-key.ts";
import { readRunningBook } from "../backup/read-running-book.ts";
import { replayFolder } from "../offline/load-book.ts";
import { paymentRows } from "./payments.ts";
import type { Context, Options, Report } from "./report.ts";

/** For the snapshot, and for each file of the archive. */
const WAIT_MS = 600_000;

export function reportOfCopy(options: Options, context: Context): Promise<Report> {
  return withBook(options, context, (book, lastEntry = 0) => {
    const { by, from, to, timeZone, index = book.index } = options;
    if (index > Math.max(lastEntry, book.index))
      throw new CommandError(`--index ${index} is past the book's last entry, ${book.index}`);
    const query = { from, to, timeZone, index };
    const { currency, timeZone: bookTimeZone = "UTC" } = book.rules();
    const hasPayments = book.payments({ limit: 1 }).items.length > 0;
    return {
      index,
      currency,
      bookTimeZone,
      hasPayments,
      ...recordsFrom(book),
      ...(by === "payment"
        ? { payments: paymentRows(book, query, dateReader(timeZone)) }
        : { items: sumsOf(book, { ...query, by }) }),
    };
  });
}

export function sumsOf(book: Book, query: ReportQuery) {
  const deleted = deletedForReport(book, query);
  if (deleted !== undefined) {
    throw new CommandError(
      `the records until ${new Date(deleted.at).toISOString()} (log index ${deleted.index}) were deleted`,
    );
  }
  for (const counting = sumLedger(book, query); ;) {
    const step = counting.next();
    if (step.done === true) return step.value;
  }
}

/** Opens the book with its archive, for as long as `use` runs. */
async function withBook<Result>(
  { data, backup, key, archive, index }: Options,
  context: Context,
  use: (book: Book, lastEntry?: number) => Result,
): Promise<Result> {
  const named = archive === undefined ? undefined : new ArchiveFolder(archive);
  if (data !== undefined) {
    // It stops at `index`, so that a later entry that cannot be applied is not in the way.
    const replay = await replayFolder(data, named, index);
    return use(replay.book, replay.index);
  }
  const { progress } = context.output;
  const open = key === undefined ? undefined : await openerOf(key);
  // It is made with its first file, and only its owner can read it.
  const temporary = new ArchiveFolder(join(tmpdir(), `quorumbook-report-${randomUUID()}`));
  try {
    if (backup !== undefined)
      return use((await loadBackupFile(backup, open, { archive: temporary, progress }, named)).book);
    progress("Fetching a snapshot of the book …");
    const folder = named ?? temporary;
    const { book, files } = await readRunningBook(context.api, folder, { waitMs: WAIT_MS, progress }, open);
    await copyArchive(book, files, folder, progress);
    return use(book);
  } finally {
    await rm(temporary.path, { recursive: true, force: true });
  }
}
