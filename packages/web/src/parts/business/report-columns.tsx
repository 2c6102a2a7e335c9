// The columns of a report, on the screen and in its file.
import type { RouteAnswer } from "@quorumbook/client";
import type { Cell } from "../../audit/csv.ts";
import { rules } from "../../page/client.ts";
import { router } from "../../page/routing.ts";
import { business as words } from "../../strings/business.ts";
import { formatMoney } from "../../text/money.ts";
import { formatCount, formatTenths } from "../../text/number.ts";
import type { Column } from "../controls/table.tsx";
import { CustomerLink, userName } from "../staff/links.tsx";
import { Signed } from "../staff/panel.tsx";
import { dayName } from "./periods.ts";
import { type Grouping, type ReportChoice, reportPath } from "./report-choice.ts";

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

export function shownColumns(choice: ReportChoice): Column<Row>[] {
  const { by } = choice;
  const sortable = (sort: Exclude<ReportChoice["sort"], "age">, cell: Column<Row>["cell"]): Column<Row> => ({
    name: figures[sort],
    kind: "number",
    cell,
    sorting: sortingBy(sort, choice),
  });
  const columns: (Column<Row> | false)[] = [
    {
      name: words.groupings[by],
      kind: "title",
      cell: (row) => <Heading by={by} row={row} />,
      ...(by === "day" && { sorting: sortingBy("age", choice) }),
    },
    by === "day" && {
      name: figures.customers,
      kind: "number",
      cell: (row) => formatCount(row.customers ?? 0),
    },
    sortable("bets", ({ bets }) => formatCount(bets)),
    sortable("turnover", ({ turnover }) => formatMoney(turnover)),
    sortable("settled", ({ settled }) => formatMoney(settled)),
    sortable("result", ({ result }) => <Signed amount={result} />),
    { name: figures.hold, kind: "number", cell: holdOf },
    hasPayments(by) && sortable("netDeposits", (row) => formatMoney(row.deposits - row.withdrawals)),
  ];
  return columns.filter((column) => column !== false);
}

function sortingBy(sort: ReportChoice["sort"], choice: ReportChoice): NonNullable<Column<Row>["sorting"]> {
  const order = choice.sort === sort ? (`${choice.order}ending` as const) : undefined;
  return {
    order,
    onPress() {
      const top = scrollY;
      router.go(reportPath({ ...choice, sort, order: order === "descending" ? "asc" : "desc" }), {
        replace: true,
      });
      scrollTo(0, top);
    },
  };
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
