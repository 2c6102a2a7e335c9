// `quorumbook close-month`. It reads the same routes as the console's screen, so the two cannot differ.
import { CLOSE_ACCOUNTS, dateReader } from "@quorumbook/betting-core/internal";
import { type Command, InvalidArgumentError } from "commander";
import { table } from "../../lib/table.ts";
import type { Context, OnDesk } from "../desk/desk-command.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { type Close, sheetOf, whenCounted, writeMonthFiles } from "./month-files.ts";
import { LOCALE, ownLocale, readTimeZone, zoneUsed } from "./report-options.ts";
import { withTypedCommands } from "../../lib/typed-command.ts";

const HELP = `
It changes nothing in the book. It prints the close, and writes four files:
  close.csv       opening balances, movements and closing balances
  journal.csv     every movement
  bets.csv        all bets that the month has placed, paid, corrected or left open, as they stood at its end
  open-bets.csv   only those that were open then
In each row, balances + unpaidWithdrawals + openStakes + house = bank.`;

interface Options {
  readonly timeZone?: string;
  readonly index?: number;
  readonly locale?: string;
  readonly out?: string;
}

export function closeMonthCommand(program: Command, onDesk: OnDesk, shell: Shell): void {
  onDesk(
    program
      .command("close-month")
      .description("a month's balances, journal and bets for the accountant")
      .argument("[month]", "such as 2027-08 (default: last month)", readMonth)
      .option("--out <folder>", "where the files go (default: close-MONTH-INDEX)")
      .option("--time-zone <name>", "where the month begins (default: the book's)", readTimeZone)
      .option("--index <log index>", "reproduce an earlier close", (text) =>
        text === "0" ? 0 : readCount(text),
      )
      .option(...LOCALE)
      .addHelpText("after", HELP),
    (context, month: string | undefined, options: Options) => closeMonth(context, shell, month, options),
  );
}

async function closeMonth(
  context: Context,
  shell: Shell,
  asked: string | undefined,
  options: Options,
): Promise<void> {
  const { desk, output } = context;
  const { currency, timeZone: ofBook = "UTC" } = await desk.ask((commands) => commands.rules());
  const { index, locale = ownLocale() } = options;
  const timeZone = zoneUsed(options.timeZone ?? ofBook, output);
  const params = { month: asked ?? lastMonthIn(timeZone) };
  const query = { timeZone, ...(index !== undefined && { index }) };
  const counted = await whenCounted(context, (commands) =>
    commands.call("GET /api/admin/months/:month", { params, query }),
  );
  const close = counted.close!;
  const folder = shell.readPath(options.out ?? `close-${close.month}-${close.index}`);
  await writeMonthFiles(context, close, { folder, locale, currency: currency.code });
  output.answer({ ...close, currency, folder }, inWords(context, close, folder));
}

function inWords({ desk }: Context, close: Close, folder: string): string {
  const { month, timeZone, index, isFinal, closing, result } = close;
  const sheet = sheetOf(close);
  const columns = CLOSE_ACCOUNTS.map((account) => {
    const cells = [account, ...sheet.map((row) => desk.money(row[account]))];
    return cells.map((cell) => cell.padStart(Math.max(...cells.map(({ length }) => length))));
  });
  const names = ["", ...sheet.map(({ line }) => line)];
  return [
    `${month} in ${timeZone}, up to log index ${index}.${isFinal ? "" : " This is not the whole month."}`,
    "",
    table(names.map((name, row) => [name, ...columns.map((cells) => cells[row]!)])),
    "",
    `Owed to customers: ${desk.money(closing.owedToCustomers)}. Open stakes: ${desk.money(closing.openStakes)}. Result of settled bets: ${desk.money(result)}.`,
    `The files are in ${folder}.`,
    withTypedCommands(
      `To get them again: quorumbook close-month ${month} --time-zone ${timeZone} --index ${index}`,
    ),
  ].join("\n");
}

function lastMonthIn(timeZone: string): string {
  const today = new Date(dateReader(timeZone)(Date.now()));
  return new Date(today.setUTCDate(0)).toISOString().slice(0, 7);
}

/** Takes 2027-08, 2027/8 and 08.2027. */
function readMonth(text: string): string {
  const parts = text.trim().split(/[-/.]/);
  const [year, number = "", ...more] = parts[0]?.length === 4 ? parts : parts.toReversed();
  const month = `${year}-${number.padStart(2, "0")}`;
  if (more.length === 0 && /^2\d{3}-(0[1-9]|1[0-2])$/.test(month)) return month;
  throw new InvalidArgumentError("Must be a month such as 2027-08.");
}
