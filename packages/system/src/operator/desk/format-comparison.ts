// The comparison of the book with a statement, for a terminal.
import { refusalsIn, type RouteAnswer } from "@quorumbook/client";
import { someOf } from "@quorumbook/server-kit";
import { table } from "../../lib/table.ts";
import type { Desk } from "./desk.ts";
import { printable } from "./format-report.ts";
import { unexplainedLines } from "./format-unexplained.ts";

export type Compared = RouteAnswer<"POST /api/admin/payments/reconcile">;

const HEADER = ["row", "reference", "kind", "amount", "customer", "payment", "balance", "result"];
const PLANNED = { entered: "to enter", confirmed: "to confirm", failed: "to fail", sent: "to note as sent" };

export function isInDoubt(compared: Compared): boolean {
  return compared.warning !== null || hasConflicts(compared);
}

export function hasConflicts(compared: Compared): boolean {
  return refusalsIn(compared).length > 0;
}

export function comparisonLines(desk: Desk, compared: Compared, isPreview: boolean): string[] {
  const { file, agreeing, differences, debtors, warning, assumed = [] } = compared;
  const rows = differences.map(
    ({ row, reference, kind = "", amount, userId, paymentId, change, verdict, detail, breach }) =>
      [
        String(row),
        reference,
        kind,
        amount === undefined ? "" : desk.money(amount),
        userId === undefined ? "" : `id:${userId}`,
        String(paymentId ?? ""),
        change ? `${change > 0 ? "+" : ""}${desk.money(change)}` : "",
        verdict === "conflict"
          ? `NEEDS A PERSON: ${detail}`
          : `${isPreview ? PLANNED[verdict] : verdict}${breach ? `, PAY BACK: ${breach}` : ""}`,
      ].map((cell) => printable([cell])),
  );
  const conflicts = differences.filter(({ verdict }) => verdict === "conflict").length;
  const sum = (sign: number): number =>
    differences.reduce((all, { change = 0 }) => all + Math.max(0, sign * change), 0);
  const [rise, fall] = [sum(1), sum(-1)];
  return [
    ...(file === undefined ? [] : [readingOf(file)]),
    ...(rows.length > 0 ? [table([HEADER, ...rows])] : []),
    ...differences.flatMap((each) =>
      each.earlier
        ? printable([
            `If row ${each.row} is new money, credit it with --credit ${each.row}.`,
            ...earlierLines(desk, each),
          ])
        : [],
    ),
    ...(assumed.length > 0
      ? [
          `Counted as credited already: ${someOf(
            assumed.map(({ row, paymentId }) => `row ${row} as payment ${paymentId}`),
            20,
          )}. A further equal transfer would look the same.`,
        ]
      : []),
    `Movements that agreed: ${agreeing}. That the book lacked: ${differences.length - conflicts}. That need a person: ${conflicts}.`,
    ...(rise + fall > 0
      ? [
          `Customers ${isPreview ? "will be" : "were"} credited ${desk.money(rise)}, and debited ${desk.money(fall)}.`,
        ]
      : []),
    ...debtors.map(
      ({ userId, debt }) =>
        `Customer id:${userId} ${isPreview ? "will owe" : "now owes"} ${desk.money(debt)}.`,
    ),
    ...unexplainedLines(desk, compared),
    ...periodLines(compared),
    ...(warning === null ? [] : [printable([warning])]),
  ];
}

function periodLines({ period, coverage, incomplete }: Compared): string[] {
  const risk =
    "If the restore has lost it, its customer can withdraw that money again, so reconcile the next statements too.";
  return [
    incomplete ? `The file's ${incomplete} show that it is only a part of its statement.` : reachOf(period),
    ...(coverage === "unknown"
      ? ["Nothing in the statement shows that it covers all of the lost time."]
      : []),
    `A bank may book a payout after the statement ends.${coverage === undefined ? "" : ` ${risk}`}`,
  ];
}

function reachOf(period: Compared["period"]): string {
  if (!period) return "The statement has no dates, so it does not show up to when the book was compared.";
  const { from, until, untilAtMost, isStated } = period;
  const end = until === untilAtMost ? until : `${until} at least, and ${untilAtMost} at most`;
  return `The book was compared from ${from} up to ${end}.${isStated ? "" : " The statement states no period, so that is the time of its rows."}`;
}

export function earlierLines(desk: Desk, { earlier = [] }: Compared["differences"][number]): string[] {
  return earlier.map(
    ({ paymentId, amount, at, reference }) =>
      `  It may be payment ${paymentId}: ${desk.money(amount)}, credited at ${at} under ${reference}`,
  );
}

function readingOf({ format, columns, skipped, kinds = [] }: NonNullable<Compared["file"]>): string {
  const read = columns.flatMap(({ name, meaning }) =>
    meaning === null || meaning === "ignore" ? [] : `${name}=${meaning}`,
  );
  return printable([
    `Read${format === null ? "" : ` as ${format},`} with these columns: ${read.join(", ") || "none"}.`,
    ...kinds.map(({ id, row, example, isIncoming }) =>
      isIncoming
        ? `As you have answered, rows like row ${row} are booked money that came in (${example}).`
        : `If rows like row ${row} are booked money that came in (${example}), add --incoming ${id}`,
    ),
    ...(skipped > 0 ? [`Rows that move no customer's money, such as fees: ${skipped}.`] : []),
  ]);
}
