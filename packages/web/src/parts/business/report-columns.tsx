// The columns of a report, on the screen and in its file.
import type { RouteAnswer } from "@quorumbook/client";
import type { Cell } from "../../audit/csv.ts";
import { rules } from "../../client.ts";
import { business as words } from "../../strings/business.ts";
import { formatMoney } from "../../text/money.ts";
import { formatCount, formatTenths } from "../../text/number.ts";
import type { Column } from "../controls/table.tsx";
import { CustomerLink, userName } from "../staff/links.tsx";
import { Signed } from "../staff/panel.tsx";
import { dayName } from "./periods.ts";
import { type Grouping, reportPath } from "./report-choice.ts";

export type Report = RouteAnswer<"GET /api/admin/reports/betting">;
type Row = Report["items"][number];

const { figures } = words;

export function holdOf({ result, settled }: Pick<Row, "result" | "settled">): string {
  return settled > 0 ? `${formatTenths((100 * result) / settled)}\u00a0%` : "–";
}

export function hasPayments(by: Grouping): boolean {
  return (by === "day" || by === "customer") && rules.value?.payments !== "none";
}

export function nameOf(by: Grouping, { key, name }: Row): string {
  if (by === "day") return dayName(key, "long");
  return by === "customer" ? userName(key) : (name ?? words.groups[key] ?? key);
}

function Heading({ by, row }: { by: Grouping; row: Row }) {
  const { key } = row;
  const name = nameOf(by, row);
  if (by === "customer") return <CustomerLink userId={key} />;
  if (by === "day") return <a href={reportPath({ by: "match", from: key, to: key })}>{name}</a>;
  return by === "match" && row.name !== undefined ? (
    <a href={`/admin/matches/${key}`}>{name}</a>
  ) : (
    <>{name}</>
  );
}

export function shownColumns(by: Grouping): Column<Row>[] {
  const numbers: (Column<Row> | false)[] = [
    by === "day" && { name: figures.customers, cell: ({ customers = 0 }) => formatCount(customers) },
    { name: figures.bets, cell: ({ bets }) => formatCount(bets) },
    { name: figures.turnover, cell: ({ turnover }) => formatMoney(turnover) },
    { name: figures.settled, cell: ({ settled }) => formatMoney(settled) },
    { name: figures.result, cell: ({ result }) => <Signed amount={result} /> },
    { name: figures.hold, cell: holdOf },
    hasPayments(by) && {
      name: figures.netDeposits,
      cell: (row) => formatMoney(row.deposits - row.withdrawals),
    },
  ];
  return [
    { name: words.groupings[by], kind: "title", cell: (row) => <Heading by={by} row={row} /> },
    ...numbers.flatMap((column) => (column ? [{ ...column, kind: "number" } as const] : [])),
  ];
}

/** A customer stands in the file by their id, so that it has no personal data. */
export function savedColumns(by: Grouping): Record<string, (row: Row) => Cell> {
  const money = [
    "turnover",
    "settled",
    "result",
    ...(hasPayments(by) ? (["deposits", "withdrawals"] as const) : []),
  ] as const;
  return {
    [by]: (row) => (by === "day" ? { day: row.key } : by === "customer" ? row.key : nameOf(by, row)),
    ...(by === "day" && { customers: (row: Row) => row.customers }),
    bets: (row) => row.bets,
    ...Object.fromEntries(money.map((name) => [name, (row: Row) => ({ money: row[name] })])),
  };
}
