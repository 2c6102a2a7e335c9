// `quorumbook reconcile`: the step between a restore and a book that pays again.
import { createReadStream } from "node:fs";
import { buffer } from "node:stream/consumers";
import type { RouteAnswer, RouteRequest } from "@quorumbook/client";
import { enterStatement, FILE_BYTES_MAX, InputError, statementBody } from "@quorumbook/sources";
import { type Command, InvalidArgumentError, Option } from "commander";
import { askYesOrNo } from "../../lib/ask.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { table } from "../../lib/table.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { type BankOptions, withBankAnswers } from "./bank-answers.ts";
import { creditRow } from "./credit-row.ts";
import { confirm, type Context, type OnDesk, withApproval, withPreview } from "./desk-command.ts";
import type { Desk } from "./desk.ts";
import { comparisonLines, hasConflicts, isInDoubt } from "./format-comparison.ts";
import { printable } from "./format-report.ts";
import { withTypedCommands } from "../../lib/typed-command.ts";

type Body = RouteRequest<"POST /api/admin/payments/reconcile">["body"];
type Restore = RouteAnswer<"GET /api/admin/restore">;
type Meaning = NonNullable<Body["meanings"]>[string];
import { adviceOn, ENCODING_FLAG } from "./input-file.ts";

interface Options extends Pick<Body, "units" | "accept" | "keepHeld" | "period">, BankOptions {
  readonly credit?: number;
  readonly sameAs?: number;
  readonly encoding?: string;
  readonly overlaps?: true;
  readonly column?: Pick<Body, "columns" | "meanings">;
}

const MEANINGS: Readonly<Record<Meaning, string>> = {
  reference: "Required. The provider's id of the movement, as your cashier reports it",
  amount: "Required, or credit and debit. What the customer paid or got",
  credit: "Money that came in, where the amount has two columns",
  debit: "Money that went out",
  direction: "Such as in and out, or credit and debit",
  currency: "Without it, the currency is the book's",
  type: "Such as deposit, payout, refund or chargeback. Without it, the direction decides",
  status: "Such as paid, pending or failed. Without it, the money has moved",
  customer: "The book's id of the customer. Without it, a lost payment needs a person",
  original: "The reference of the deposit that a refund or a chargeback takes back",
  fee: "The provider's fee, which never changes a balance",
  refunded: "How much of this deposit was refunded",
  disputed: "How much of it is disputed",
  ignore: "The column changes no amount",
};
/** These may also stand first: `--column "reference=Transaction code"`. */
const PARTS = ["reference", "amount", "credit", "debit", "type", "status", "customer", "currency"];

const HELP = `
It confirms the payments that a statement shows beyond doubt. At a terminal it shows a preview first, and asks. If a row needs
a person, it exits with 3: decide that row, and run it again. A script confirms those payments without --yes, and
needs that flag only with --credit. docs/guides/statements.md has the rules.

It also lists the payments that the book confirmed within the statement's period, and that no row explains. Those do not change
the exit code.

After a restore it needs an admin, and also enters what the book has lost. Withdrawals then resume if nothing needs a person and
the statement covers the lost time, or with --accept. A last date without a time counts only up to the start of that day. If the
file does not show how far it reaches, a terminal asks, and a script exits with 3 unless it states that with --period.
Without a statement, it shows which time the book lacks, and changes nothing.

In a bank's CSV or CAMT.053 file it looks for pay references. A terminal asks once which kinds of row are booked money that
came in, and remembers that for the layout. A script passes --incoming or --remembered.

It knows the exports of Stripe, PayPal, Wise, Revolut Business and Adyen. In other files it finds columns by their usual titles.
While a column is not understood and could change an amount, nothing is entered. Say what it holds, by its title or its place,
such as --column "Af Bij=direction" --column "#4=ignore":

${table(Object.entries(MEANINGS).map((cells) => ["", ...cells]))}

The statement has at most 8 MB, and 1 MB when compressed. Give a longer one in parts with --keep-held, and end with the part that has the
book's last payment. If each part states its own period, none covers the lost time, so give the last one --accept.`;

export function reconcileCommand(program: Command, onDesk: OnDesk, shell: Shell): void {
  onDesk(
    withPreview(withApproval(program.command("reconcile")))
      .description(
        "enter the payments in a bank's or provider's statement; after a restore, resume withdrawals",
      )
      .argument(
        "[statement]",
        "a CSV, CAMT.053 or .xlsx file, or a ZIP of CAMT.053 files, as the bank or provider exports it",
        shell.readPath,
      )
      .option(...ENCODING_FLAG)
      .option("--column <title=meaning>", "what a column holds", readColumn)
      .option(
        "--incoming <kind>",
        "this kind of row is booked money that came in; may be repeated",
        (id, earlier: string[] | undefined) => [...(earlier ?? []), id],
      )
      .option("--bank", "read it as a bank's statement, even if it has the usual titles")
      .option("--overlaps", "the file has whole days, and repeats rows that are credited already")
      .option("--remembered", "use and update the remembered answers, as a terminal does")
      .option("--forget", "drop the remembered answers for this file's layout")
      .addOption(
        new Option("--credit <row>", "only credit this row, which was left to a person")
          .argParser(readCount)
          .conflicts("accept"),
      )
      .option(
        "--same-as <payment>",
        "with --credit: credit nothing, because the row is the transfer of this deposit",
        readCount,
      )
      .addOption(
        new Option("--units <units>", "whether amounts are euros or cents").choices(["major", "minor"]),
      )
      .option(
        "--period <from..until>",
        "state that the file has every payment of this time: 2027-08-01..2027-08-14T18:00+02:00",
        readPeriod,
      )
      .option("--accept <reason>", "resume withdrawals, although differences remain or there is no statement")
      .addOption(
        new Option("--keep-held", "keep withdrawals on hold, because another file follows").conflicts(
          "accept",
        ),
      )
      .addHelpText("after", HELP),
    reconcile,
  );
}

function readPeriod(text: string): Options["period"] {
  const [from, until, ...more] = text.split("..").map((part) => part.trim());
  if (!from || !until || more.length > 0)
    throw new InvalidArgumentError("Must be two dates or times, such as 2027-08-01..2027-08-14T18:00+02:00.");
  return { from, until, byCaller: true };
}

function readColumn(text: string, earlier: Options["column"] = {}): Options["column"] {
  const [, part = "", title] = /^(\w+)=(.+)$/.exec(text) ?? [];
  if (PARTS.includes(part) && title !== "ignore")
    return { ...earlier, columns: { ...earlier.columns, [part]: title } };
  const [, name, meaning = ""] = /^(.+)=(.+)$/.exec(text) ?? [];
  if (name === undefined || !Object.hasOwn(MEANINGS, meaning))
    throw new InvalidArgumentError(
      `Must be a title and its meaning, such as Total=amount. Choose from: ${Object.keys(MEANINGS).join(", ")}.`,
    );
  return { ...earlier, meanings: { ...earlier.meanings, [name.trim()]: meaning as Meaning } };
}

async function reconcile(context: Context, file: string | undefined, options: Options): Promise<void> {
  const { desk, output } = context;
  if (file === undefined && (options.credit ?? options.forget ?? options.period) !== undefined)
    throw new CommandError("--credit, --forget and --period need the statement's file");
  if (options.sameAs !== undefined && options.credit === undefined)
    throw new CommandError("--same-as needs --credit with the number of a row");
  const { column, units, accept, keepHeld, period, dryRun, yes } = options;
  if (file === undefined && accept === undefined) {
    const shown = await desk.ask((commands) => commands.call("GET /api/admin/restore", { query: {} }));
    return output.answer(shown, restoreLines(desk, shown).join("\n"));
  }
  const given = {
    ...(file !== undefined && (await statementIn(context, file, options.encoding))),
    ...column,
    ...(units && { units }),
    ...(period && { period }),
    ...(accept !== undefined && { accept }),
    ...(keepHeld && { keepHeld }),
  };
  if (given.limit !== undefined) output.progress("Reading a long statement …");
  const send = senderOf(desk);
  let body: Body = file === undefined ? given : await withBankAnswers(context, given, options, send);
  if (options.credit !== undefined)
    return await creditRow(context, await send(body), options.credit, options);
  if (file !== undefined && process.stdin.isTTY && !dryRun && !yes) {
    const preview = await send(body);
    let lines = comparisonLines(desk, preview, true);
    let staysHeld = keepHeld === true || (isInDoubt(preview) && accept === undefined);
    if (!staysHeld && accept === undefined && preview.coverage === "unknown" && preview.restore) {
      const { lacksFrom: from, lacksUntil: until } = preview.restore;
      output.progress(lines.join("\n"));
      lines = [];
      staysHeld = !(await askYesOrNo(`Does it have all payments from ${from} up to ${until}?`));
      body = { ...body, ...(staysHeld ? { keepHeld: true } : { period: { from, until, byCaller: true } }) };
    }
    const hold = staysHeld ? "Withdrawals will stay on hold." : "Withdrawals will resume.";
    if (preview.restore?.comparedAt === null) lines.push(hold);
    // If nothing would change, there is nothing to ask.
    if (!staysHeld || preview.differences.some(({ verdict }) => verdict !== "conflict"))
      await confirm(output, {}, { json: preview, words: lines.join("\n") });
  }
  const { restore } = await desk.ask((commands) => commands.call("GET /api/admin/restore", { query: {} }));
  const isAfterRestore = restore !== null && (restore.comparedAt === null || restore.inDoubtCount > 0);
  const done = await enterStatement(
    () => send(body, dryRun === true),
    (entered, all) => output.progress(`Entered ${entered} of ${all} rows …`),
  );
  const lines = [
    ...(file === undefined ? [] : comparisonLines(desk, done, dryRun === true)),
    ...(file === undefined || isAfterRestore
      ? restoreLines(desk, done)
      : done.hold === null
        ? []
        : [done.hold]),
    ...(dryRun ? ["Dry run: nothing was changed."] : []),
  ];
  output.answer(done, lines.join("\n"));
  if (accept !== undefined) return;
  if (!isInDoubt(done) && done.coverage === "unknown" && !keepHeld)
    throw new CommandError(
      `withdrawals stay on hold. Run this again with a statement whose period includes the day after ${done.restore?.lacksUntil}, exported on that day or later. ` +
        "If neither the file nor the book names a time zone, it must include the second day after that time. " +
        "If you know that this one has all payments up to then, state its period with --period FROM..UNTIL, and give UNTIL a time zone, as in 2027-08-14T18:00+02:00. To continue anyway, add --accept REASON",
      exitCodes.incomplete,
    );
  if (!isInDoubt(done)) return isAfterRestore ? undefined : checkOverlap(done, options);
  if ((done.file?.kinds?.length ?? 0) > 0 && !body.incoming?.length)
    throw new CommandError(
      "say which rows are incoming money: run this at a terminal without --yes, or add --incoming or --remembered",
      exitCodes.incomplete,
    );
  const unclear = done.file?.columns.find(({ meaning }) => meaning === null);
  if (unclear === undefined && done.coverage === "short" && !keepHeld && !hasConflicts(done))
    throw new CommandError(
      "run this again with a statement that covers the lost time. To continue anyway, add --accept REASON",
      exitCodes.incomplete,
    );
  throw new CommandError(
    unclear === undefined
      ? `decide what needs a person with \`quorumbook payment\`, and run this again${isAfterRestore ? ". To continue anyway, add --accept REASON" : ""}`
      : printable([
          `say what each column holds, as in --column "${unclear.name}=MEANING". --help lists the meanings. Use ignore only if the column changes no payment`,
        ]),
    exitCodes.incomplete,
  );
}

function senderOf(desk: Desk) {
  return (body: Body, isPreview = true) => {
    const query = isPreview ? ({ dryRun: "true" } as const) : {};
    return desk.ask((commands, key) =>
      commands.call("POST /api/admin/payments/reconcile", { query, body }, key),
    );
  };
}

/** Only the caller knows whether a row without an id is a repeated one. */
function checkOverlap(
  { assumed }: RouteAnswer<"POST /api/admin/payments/reconcile">,
  { overlaps }: Options,
): void {
  if (assumed === undefined || overlaps) return;
  throw new CommandError(
    "the rows that count as credited already may be further transfers. Export whole days, including those of the earlier credits, and add --overlaps",
    exitCodes.incomplete,
  );
}

async function statementIn({ output }: Context, file: string, encoding: string | undefined): Promise<Body> {
  // One byte more than a file may have is enough to refuse it.
  const bytes = await buffer(createReadStream(file, { end: FILE_BYTES_MAX }));
  const show = (note: string): void => output.progress(printable([note]));
  return await statementBody(bytes, encoding, show).catch((error: unknown) => {
    throw error instanceof InputError
      ? new CommandError([`${file}: ${error.message}`, ...adviceOn(error)].join(". "))
      : error;
  });
}

function restoreLines(desk: Desk, { restore, hold, coverage }: Restore & { coverage?: string }): string[] {
  const payouts = hold ?? "Withdrawals are not on hold.";
  if (restore === null) return ["This book has noted no restore.", payouts];
  const {
    lacksFrom,
    lacksUntil,
    statementFrom,
    comparedAt,
    suspended,
    dropped,
    droppedCount,
    inDoubt,
    inDoubtCount,
  } = restore;
  const lines = [`The book lacks the time from ${lacksFrom} to ${lacksUntil}.`];
  if (droppedCount > 0)
    lines.push(
      `The restore dropped these. Enter again what was right${droppedCount > dropped.length ? ` (${dropped.length} of ${droppedCount})` : ""}:`,
      table(dropped.map(({ at, kind, subject, detail }) => [at, kind, subject, detail])),
    );
  if (dropped.some(({ kind }) => kind !== "result"))
    lines.push(
      withTypedCommands(
        "Set an exclusion again with quorumbook customer break, and a cap or a withdrawn verification with quorumbook customer terms",
      ),
    );
  if (suspended > 0)
    lines.push(
      withTypedCommands(
        `It suspended the markets of ${suspended} matches and games. Enter the results of that time, then run: quorumbook resume --after-restore`,
      ),
    );
  if (inDoubtCount > 0)
    lines.push(
      `Withdrawals that the provider may have: ${inDoubtCount}. A cashier that claims asks it. Otherwise ask it yourself, and release each that it lacks:`,
      table(
        inDoubt.map(({ id, lastingId = "", userId, amount }) => [
          `payment ${id}`,
          lastingId,
          `id:${userId}`,
          desk.money(amount),
        ]),
      ),
    );
  // The warning about a short statement has named the first day, in the bank's zone.
  if (comparedAt === null && hold !== null && coverage !== "short")
    lines.push(`Export the provider's statement from ${statementFrom.slice(0, 10)} until now.`);
  return [...lines, payouts];
}
