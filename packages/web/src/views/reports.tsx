import { useState } from "preact/hooks";
import { commands } from "../page/client.ts";
import { Refusals } from "../parts/business/refusals.tsx";
import { editableMoney, formatMoney, parseMoney } from "../text/money.ts";
import { formatTime } from "../text/time.ts";
import { may } from "../page/may.ts";
import { BettingReport } from "../parts/business/betting-report.tsx";
import { Segmented } from "../parts/controls/segmented.tsx";
import { ExportButton } from "../parts/staff/export-button.tsx";
import { CustomerLink, customerPath } from "../parts/staff/links.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Panel, Screen } from "../parts/staff/panel.tsx";
import { reports as words } from "../strings/reports.ts";

const DAY_MS = 86_400_000;
const LARGE_WIN = 100_000;
const { columns } = words;

/** Turnover and result, and the lists that a licence asks an operator to keep. */
export function ReportsPage() {
  return (
    <Screen title={words.title}>
      {may("GET /api/admin/reports/betting") && <BettingReport />}
      <Refusals />
      <Breaks />
      <LargeWins />
    </Screen>
  );
}

function Breaks() {
  const read = (cursor: string | null) =>
    commands.call("GET /api/admin/reports/breaks", { query: { ...(cursor && { cursor }) } });
  return (
    <Panel
      title={words.breaks}
      tools={
        <ExportButton
          file="breaks.csv"
          read={read}
          columns={{
            userId: (row) => row.userId,
            by: (row) => row.by,
            since: (row) => row.since,
            until: (row) => row.until,
          }}
        />
      }
    >
      <PagedTable
        testId="breaks"
        read={read}
        empty={words.noBreaks}
        keyOf={({ userId, by }) => `${userId} ${by}`}
        columns={[
          { name: columns.customer, kind: "title", cell: ({ userId }) => <CustomerLink userId={userId} /> },
          { name: columns.by, cell: ({ by }) => words.setBy[by] },
          { name: columns.since, cell: ({ since }) => since && formatTime(since) },
          {
            name: columns.until,
            cell: ({ until, waitsForReturn }) => (waitsForReturn ? words.untilReturn : formatTime)(until),
          },
        ]}
      />
    </Panel>
  );
}

function LargeWins() {
  const [of, setOf] = useState<"bets" | "multiples">("bets");
  const [days, setDays] = useState<"7" | "31" | "366">("31");
  const [min, setMin] = useState(LARGE_WIN);
  const read = (cursor: string | null) => {
    const from = new Date(Date.now() - Number(days) * DAY_MS).toISOString();
    return commands.call("GET /api/admin/reports/large-wins", {
      query: { of, min, from, ...(cursor && { cursor }) },
    });
  };
  const numberOf = (id: number): string => `${of === "multiples" ? "M" : ""}${id}`;
  return (
    <Panel
      title={words.largeWins}
      tools={
        <ExportButton
          file={`large-wins-${of}.csv`}
          read={read}
          columns={{
            id: (row) => row.id,
            userId: (row) => row.userId,
            placedAt: (row) => row.placedAt,
            about: (row) => row.about,
            status: (row) => row.status,
            stake: (row) => ({ money: row.stake }),
            payout: (row) => ({ money: row.payout }),
          }}
        />
      }
    >
      <div class="button-row report-filters">
        <Segmented label={words.kind} choices={words.kinds} value={of} onChange={setOf} />
        <Segmented label={words.period} choices={words.periods} value={days} onChange={setDays} />
        <label>
          <span>{words.min}</span>
          <input
            inputMode="decimal"
            defaultValue={editableMoney(LARGE_WIN)}
            onChange={({ currentTarget: field }) => {
              const amount = parseMoney(field.value) ?? min;
              field.value = editableMoney(amount);
              setMin(amount);
            }}
          />
        </label>
      </div>
      <PagedTable
        key={`${of} ${days} ${min}`}
        testId="large-wins"
        read={read}
        empty={words.noWins}
        keyOf={({ id }) => id}
        columns={[
          {
            name: columns.bet,
            kind: "title",
            cell: ({ id, userId, about }) => (
              <a href={`${customerPath(userId)}/${numberOf(id)}`}>{`${numberOf(id)} · ${about}`}</a>
            ),
          },
          { name: columns.customer, cell: ({ userId }) => <CustomerLink userId={userId} /> },
          { name: columns.placed, cell: ({ placedAt }) => formatTime(placedAt) },
          { name: columns.stake, kind: "number", cell: ({ stake }) => formatMoney(stake) },
          { name: columns.payout, kind: "number", cell: ({ payout }) => formatMoney(payout) },
        ]}
      />
    </Panel>
  );
}
