// `quorumbook report`. It reads a copy of the book in this process, so that no node spends time on the sums.
import { randomUUID } from "node:crypto";
import { rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { writeDisposableSync } from "@quorumbook/raft-store/platform";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Book } from "@quorumbook/betting-core";
import { ArchiveFolder } from "@quorumbook/node-server/archive";
import { type Cell, writeTable } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import { copyArchive } from "../archive/copy-archive.ts";
import { recordsFrom } from "../archive/needed-segments.ts";
import { loadBackupFile } from "../backup/backup-file.ts";
import { openerOf } from "../backup/backup-key.ts";
import { readCount } from "../lib/readers.ts";
import { replayFolder } from "../offline/load-book.ts";
import { readRunningBook } from "../backup/read-running-book.ts";
import type { Shell } from "../shell.ts";
import { PAYMENT_FIGURES, paymentRows } from "./payments.ts";
import { LOCALE, ownLocale, readTimeZone, zoneUsed } from "./report-options.ts";
import {
  ACCOUNT_FIGURES,
  BETTING_FIGURES,
  dayReader,
  GROUPINGS,
  LAST_FIGURES,
  type ReportQuery,
  sumLedger,
} from "./sum-ledger.ts";

/** For the snapshot, and for each file of the archive. */
const WAIT_MS = 600_000;

const PAYMENT_LABELS = [
  "payment",
  "reference",
  "customer",
  "kind",
  "state",
  "requestedAt",
  "decidedAt",
  "breach",
] as const;

const COLUMNS_HELP = `
Columns:
  result                  turnover - refunds - payouts - corrections, so it includes stakes that are still open
  turnover                the stakes
  payouts                 wins and cash-outs
  corrections             what corrections paid to customers, less what they took back
  deposits, withdrawals, gifts, writeOffs
                          money that moved outside of bets
  customerFunds, debts    the positive and the negative balances at the end of the period
  requested, held         in a book with payments: the deposits and withdrawals that wait for the cashier
  chargebacks             in a book with payments: deposits that were taken back
  logIndex                the last entry that counts; pass it as --index to get the same report again
  settledResult           what the house has won on bets that have ended, as the console counts it
  openStakes              the stakes that were open at the end of the period
  credits                 what admins have credited by hand
The house owes its customers customerFunds + held.
By match, all accumulators share one row.`;

interface Options extends Omit<ReportQuery, "by" | "index"> {
  readonly by: ReportQuery["by"] | "payment";
  readonly index?: number;
  readonly locale?: string;
  readonly backup?: string;
  readonly key?: string;
  readonly data?: string;
  readonly archive?: string;
  readonly out?: string;
}

export function reportCommand(program: Command, shell: Shell): void {
  shell
    .online(program.command("report"), "an admin")
    .description("turnover, result and customer funds as CSV")
    .addOption(
      new Option("--by <group>", "one row for each").choices([...GROUPINGS, "payment"]).default("day"),
    )
    .option("--from <day>", "the first day, as YYYY-MM-DD", readDay)
    .option("--to <day>", "the last day", readDay)
    .option("--time-zone <name>", "where days begin, such as Europe/Rome", readTimeZone, "UTC")
    .option("--index <log index>", "reproduce an earlier report (default: the newest entry)", readCount)
    .option(...LOCALE)
    .addOption(new Option("--out <file>", "write the CSV to a file").argParser(shell.readPath))
    .option("--backup <file>", "read a backup instead of the running cluster", shell.readPath)
    .option(
      "--key <file>",
      "the private backup key, if the book or its backup comes encrypted",
      shell.readPath,
    )
    .addOption(
      new Option("--data <folder>", "read a stopped node's data")
        .argParser(shell.readPath)
        .conflicts("backup"),
    )
    .option(
      "--archive <folder>",
      "keep the archive's files here between runs (default: a temporary folder)",
      shell.readPath,
    )
    .addHelpText("after", COLUMNS_HELP)
    .action(async (given: Options, command: Command) => {
      const { from = "", to = from, out } = given;
      if (from > to) throw new CommandError(`--from ${from} is after --to ${to}`);
      const context = shell.of(command);
      const options = { ...given, timeZone: zoneUsed(given.timeZone, context.output) };
      const { json, csv } = await withBook(options, context, (book, last) => {
        const { timeZone = "UTC" } = book.rules();
        if (timeZone !== options.timeZone && timeZone !== given.timeZone)
          context.output.progress(
            `This report's days follow ${options.timeZone}, but the book's follow ${timeZone}. To match the console, pass --time-zone ${timeZone}.`,
          );
        return reportOf(book, options, last);
      });
      if (json.recordsFrom !== undefined)
        context.output.progress(
          `The records begin at ${json.recordsFrom}. Older ones were deleted: only their balances count.`,
        );
      if (out !== undefined) writeDisposableSync(out, csv, { inPlace: "w" });
      context.verbatim.answer(json, out === undefined ? csv : `Wrote ${out}, up to log index ${json.index}.`);
    });
}

/** Opens the book with its archive, for as long as `use` runs. */
async function withBook<Result>(
  { data, backup, key, archive, index }: Options,
  context: ReturnType<Shell["of"]>,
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

function reportOf(
  book: Book,
  { by, from, to, timeZone, index = book.index, locale }: Options,
  lastEntry = 0,
) {
  if (index > Math.max(lastEntry, book.index))
    throw new CommandError(`--index ${index} is past the book's last entry, ${book.index}`);
  const query = { by, from, to, timeZone, index };
  const { currency } = book.rules();
  const language = locale ?? ownLocale();
  if (by === "payment") {
    const items = paymentRows(book, query, dayReader(timeZone));
    const cells = items.map((row): Cell[] => [
      ...PAYMENT_LABELS.map((label) => row[label]),
      { units: row.amount, decimals: currency.exponent },
      currency.code,
      index,
    ]);
    const csv = writeTable([[...PAYMENT_LABELS, "amount", "currency", "logIndex"], ...cells], language);
    return { json: { ...query, ...recordsFrom(book), currency, items }, csv };
  }
  // A book without a cashier's payments keeps the columns that it always had.
  const ofPayments = book.payments({ limit: 1 }).items.length === 0 ? [] : PAYMENT_FIGURES;
  const labels = by === "match" ? (["key", "name", "bets"] as const) : (["key", "bets"] as const);
  const amounts = by === "match" ? BETTING_FIGURES : [...BETTING_FIGURES, ...ACCOUNT_FIGURES, ...ofPayments];
  const last = LAST_FIGURES.filter((name) => by !== "match" || name !== "credits");
  const rows = sumLedger(book, { ...query, by });
  const cells = rows.map((row): Cell[] => [
    ...labels.map((label) => row[label] ?? ""),
    ...amounts.map((name) => ({ units: row[name], decimals: currency.exponent })),
    currency.code,
    index,
    ...last.map((name) => ({ units: row[name], decimals: currency.exponent })),
  ]);
  const fields = [...labels, ...amounts];
  const titleOf = (field: string): string => (field === "key" ? by : field);
  const items = rows.map((row) =>
    Object.fromEntries([...fields, ...last].map((field) => [titleOf(field), row[field]])),
  );
  const header = [...fields.map(titleOf), "currency", "logIndex", ...last];
  return {
    json: { ...query, ...recordsFrom(book), currency, items },
    csv: writeTable([header, ...cells], language),
  };
}

function readDay(text: string): string {
  const time = Date.parse(text);
  if (!Number.isNaN(time) && new Date(time).toISOString().slice(0, 10) === text) return text;
  throw new InvalidArgumentError("Must be a day such as 2027-08-14.");
}
