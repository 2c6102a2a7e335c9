import type { RouteAnswer } from "@quorumbook/client";
import type { ComponentChild } from "preact";
import { useState } from "preact/hooks";
import { commands, rules, session } from "../../page/client.ts";
import { router } from "../../page/routing.ts";
import { people as words } from "../../strings/people.ts";
import { formatMoney } from "../../text/money.ts";
import { Progress, useCounted } from "../business/counted.tsx";
import { type Column, Table } from "../controls/table.tsx";
import { CustomerLink } from "../staff/links.tsx";
import { Signed } from "../staff/panel.tsx";
import { Pending } from "../staff/trouble.tsx";
import { ListFilters } from "./list-filters.tsx";
import { type ListQuery, listAddress, parseListQuery } from "./list-query.ts";
import { Day, StateBadge } from "./list-cells.tsx";

type Row = RouteAnswer<"GET /api/admin/customers">["items"][number];
type Sort = ListQuery["sort"];

const PAGE_ROWS = 50;
const FIGURES: Record<Sort, (row: Row) => ComponentChild> = {
  balance: ({ balance }) => formatMoney(balance),
  netDeposits: ({ netDeposits }) => (netDeposits === null ? "…" : formatMoney(netDeposits)),
  result: ({ result }) => (result === null ? "…" : <Signed amount={result} />),
  lastBet: ({ lastBetAt }) => (lastBetAt === null ? "–" : <Day at={lastBetAt} />),
  opened: ({ openedAt }) => <Day at={openedAt} />,
};

const READ_EVERY_MS = 5_000;

export function CustomerList() {
  const search = router.query.value;
  const query = parseListQuery(search, seesResults());
  // The cursors of the pages so far belong to one order and filter.
  const [trail, setTrail] = useState({ search, cursors: [] as string[] });
  const cursors = trail.search === search ? trail.cursors : [];
  const cursor = cursors.at(-1);
  const { value: page, problem } = useCounted(
    `${search} ${cursor}`,
    () =>
      commands.call("GET /api/admin/customers", {
        query: { ...query, limit: PAGE_ROWS, ...(cursor && { cursor }) },
      }),
    { everyMs: READ_EVERY_MS },
  );
  const turnTo = (to: string[]): void => {
    setTrail({ search, cursors: to });
    scrollTo(0, 0);
  };
  const change = (changes: Record<string, string>): void => {
    turnTo([]);
    router.go(listAddress(query, changes), { replace: true });
  };
  const before = cursors.length * PAGE_ROWS;
  return (
    <>
      <ListFilters query={query} onChange={change} />
      <Progress of={page} />
      <div class="panel data-list">
        <Table
          testId="customers"
          rows={page?.items ?? []}
          keyOf={({ userId }) => userId}
          columns={columnsOf(query, change)}
        />
        <div class="list-foot">
          {page ? (
            <p class="quiet">
              {page.items.length === 0
                ? words.nobody
                : words.range(before + 1, before + page.items.length, page.total)}
            </p>
          ) : (
            <Pending problem={problem} />
          )}
          <button
            type="button"
            class="button small"
            disabled={!cursor}
            onClick={() => turnTo(cursors.slice(0, -1))}
          >
            {words.previous}
          </button>
          <button
            type="button"
            class="button small"
            disabled={!page?.nextCursor}
            onClick={() => turnTo([...cursors, page?.nextCursor ?? ""])}
          >
            {words.next}
          </button>
        </div>
      </div>
    </>
  );
}

function seesResults(): boolean {
  return session.user.value?.role !== "cashier";
}

function columnsOf(query: ListQuery, change: (changes: Record<string, string>) => void): Column<Row>[] {
  const order = query.order === "asc" ? "ascending" : "descending";
  const sorts = (Object.keys(FIGURES) as Sort[]).filter(
    (sort) =>
      (sort !== "netDeposits" || rules.value?.payments !== "none") && (sort !== "result" || seesResults()),
  );
  return [
    { name: words.name, kind: "title", cell: ({ userId }) => <CustomerLink userId={userId} /> },
    { name: words.state, cell: ({ state }) => <StateBadge state={state} /> },
    ...sorts.map(
      (sort): Column<Row> => ({
        name: words.sorts[sort],
        kind: "number",
        cell: FIGURES[sort],
        sorting: {
          order: sort === query.sort ? order : undefined,
          onPress: () =>
            change({ sort, order: sort === query.sort && query.order === "desc" ? "asc" : "desc" }),
        },
      }),
    ),
  ];
}
