// `quorumbook report`: its options, and its rows as CSV and JSON.
import {
  ACCOUNT_FIGURES,
  BETTING_FIGURES,
  GROUPINGS,
  LAST_FIGURES,
  PAYMENT_FIGURES,
} from "@quorumbook/betting-core/internal";
import { writeDisposableSync } from "@quorumbook/raft-store/platform";
import { type Command, InvalidArgumentError, Option } from "commander";
import { type Cell, writeTable } from "@quorumbook/server-kit";
import { CommandError } from "../../lib/command-error.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { reportOfNode } from "./report-of-node.ts";
import { LOCALE, ownLocale, readTimeZone, zoneUsed } from "./report-options.ts";
import type { Options, Report } from "./report.ts";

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
      const report =
        (await reportOfNode(options, context)) ??
        (await (await import("./report-of-copy.ts")).reportOfCopy(options, context));
      const { bookTimeZone } = report;
      if (bookTimeZone !== options.timeZone && bookTimeZone !== given.timeZone)
        context.output.progress(
          `This report's days follow ${options.timeZone}, but the book's follow ${bookTimeZone}. To match the console, pass --time-zone ${bookTimeZone}.`,
        );
      const { json, csv } = written(report, options);
      if (json.recordsFrom !== undefined)
        context.output.progress(
          `The records begin at ${json.recordsFrom}. Older ones were deleted: only their balances count.`,
        );
      if (out !== undefined) writeDisposableSync(out, csv, { inPlace: "w" });
      context.verbatim.answer(json, out === undefined ? csv : `Wrote ${out}, up to log index ${json.index}.`);
    });
}

function written(report: Report, { by, from, to, timeZone, locale }: Options) {
  const { index, currency, recordsFrom } = report;
  const head = { by, from, to, timeZone, index, ...(recordsFrom !== undefined && { recordsFrom }), currency };
  const language = locale ?? ownLocale();
  if ("payments" in report) {
    const items = report.payments;
    const cells = items.map((row): Cell[] => [
      ...PAYMENT_LABELS.map((label) => row[label]),
      { units: row.amount, decimals: currency.exponent },
      currency.code,
      index,
    ]);
    const csv = writeTable([[...PAYMENT_LABELS, "amount", "currency", "logIndex"], ...cells], language);
    return { json: { ...head, items }, csv };
  }
  // A book without a cashier's payments keeps the columns that it always had.
  const ofPayments = report.hasPayments ? PAYMENT_FIGURES : [];
  const labels = by === "match" ? (["key", "name", "bets"] as const) : (["key", "bets"] as const);
  const amounts = by === "match" ? BETTING_FIGURES : [...BETTING_FIGURES, ...ACCOUNT_FIGURES, ...ofPayments];
  const last = LAST_FIGURES.filter((name) => by !== "match" || name !== "credits");
  const rows = report.items;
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
    json: { ...head, items },
    csv: writeTable([header, ...cells], language),
  };
}

function readDay(text: string): string {
  const time = Date.parse(text);
  if (!Number.isNaN(time) && new Date(time).toISOString().slice(0, 10) === text) return text;
  throw new InvalidArgumentError("Must be a day such as 2027-08-14.");
}
