import { CLOSE_ACCOUNTS } from "@quorumbook/betting-core/internal";
import { commands, rules, serverClock } from "../page/client.ts";
import { Progress, useCounted } from "../parts/business/counted.tsx";
import { betsOf, type Close, MonthFiles, sheetOf } from "../parts/business/month-files.tsx";
import { dayIn } from "../parts/business/periods.ts";
import { Table } from "../parts/controls/table.tsx";
import { CustomerLink, customerPath } from "../parts/staff/links.tsx";
import { PagedTable } from "../parts/staff/paged.tsx";
import { Figures, Panel, Screen } from "../parts/staff/panel.tsx";
import { Pending, Trouble } from "../parts/staff/trouble.tsx";
import { router } from "../page/routing.ts";
import { month as words } from "../strings/month.ts";
import { strings } from "../strings/staff.ts";
import { formatMoney } from "../text/money.ts";
import { formatTime } from "../text/time.ts";

const MONTHS_OFFERED = 120;
const MONTH_NAMES = new Intl.DateTimeFormat("en", { month: "long", year: "numeric", timeZone: "UTC" });

/** A month's close. The address has all that reproduces it. */
export function MonthPage() {
  const months = monthsUpTo(dayIn(rules.value?.timeZone ?? "UTC", serverClock.now.peek()));
  const { month = months[1]!, timeZone, index } = Object.fromEntries(new URLSearchParams(router.query.value));
  const query = { ...(timeZone && { timeZone }), ...(index && { index: Number(index) }) };
  const { value, problem } = useCounted(`${month} ${timeZone} ${index}`, () =>
    commands.call("GET /api/admin/months/:month", { params: { month }, query }),
  );
  const choice = (
    <div class="report-period">
      <select
        aria-label={words.month}
        value={month}
        onChange={(event) => router.go(pathOf({ month: event.currentTarget.value }))}
      >
        {months.map((each) => (
          <option key={each} value={each}>
            {MONTH_NAMES.format(new Date(each))}
          </option>
        ))}
      </select>
    </div>
  );
  return (
    <Screen title={words.title} tools={choice}>
      {value ? <Trouble of={problem} /> : <Pending problem={problem} />}
      <Progress of={value} />
      {value?.close && (
        <>
          <Summary close={value.close} />
          <Sheet close={value.close} />
          <OpenBets key={router.query.value} close={value.close} />
        </>
      )}
    </Screen>
  );
}

function Summary({ close }: { close: Close }) {
  const { month, timeZone, index, isFinal, closing, result } = close;
  return (
    <div class="panel stack">
      {!isFinal && <p class="caution">{words.notFinal}</p>}
      <Figures
        testId="month-figures"
        figures={[
          [words.owed, formatMoney(closing.owedToCustomers)],
          [words.accounts.openStakes, formatMoney(closing.openStakes)],
          [words.debts, formatMoney(closing.debts)],
          [words.result, formatMoney(result, { sign: true })],
        ]}
      />
      <p class="quiet">
        {words.basis(timeZone, index)}{" "}
        <a href={pathOf({ month, timeZone, index: String(index) })}>{words.link}</a>
      </p>
      <MonthFiles close={close} />
    </div>
  );
}

function Sheet({ close }: { close: Close }) {
  const rows = sheetOf(close).filter(
    (row) => "debts" in row || CLOSE_ACCOUNTS.some((account) => row[account] !== 0),
  );
  return (
    <Panel title={words.sheet}>
      <Table
        testId="month-sheet"
        rows={rows}
        keyOf={({ line }) => line}
        columns={[
          { name: strings.columns.what, kind: "title", cell: ({ line }) => words.lines[line] },
          ...CLOSE_ACCOUNTS.map((account) => ({
            name: words.accounts[account],
            kind: "number" as const,
            cell: (row: (typeof rows)[number]) =>
              "debts" in row ? (
                <b>{formatMoney(row[account])}</b>
              ) : (
                row[account] !== 0 && formatMoney(row[account], { sign: true })
              ),
          })),
        ]}
      />
      <p class="quiet">{words.how}</p>
    </Panel>
  );
}

function OpenBets({ close }: { close: Close }) {
  const { columns } = words;
  return (
    <Panel title={words.openBets}>
      <PagedTable
        testId="month-open-bets"
        read={betsOf(close, { status: "open", limit: 20 })}
        empty={words.noOpenBets}
        keyOf={numberOf}
        columns={[
          {
            name: columns.bet,
            kind: "title",
            cell: (bet) => (
              <a href={`${customerPath(bet.userId)}/${numberOf(bet)}`}>{`${columns.bet} ${numberOf(bet)}`}</a>
            ),
          },
          { name: columns.customer, cell: ({ userId }) => <CustomerLink userId={userId} /> },
          { name: columns.placed, cell: ({ placedAt }) => formatTime(placedAt) },
          { name: columns.openStake, kind: "number", cell: ({ openStake }) => formatMoney(openStake) },
        ]}
      />
    </Panel>
  );
}

function numberOf({ kind, id }: { kind: string; id: number }): string {
  return `${kind === "multiple" ? "M" : ""}${id}`;
}

function pathOf(choice: Record<string, string>): string {
  return `/admin/month?${new URLSearchParams(choice)}`;
}

/** Newest first, such as 2027-08. */
function monthsUpTo(today: string): string[] {
  const [year = 0, month = 0] = today.split("-").map(Number);
  return Array.from({ length: MONTHS_OFFERED }, (_, back) =>
    new Date(Date.UTC(year, month - 1 - back)).toISOString().slice(0, 7),
  );
}
