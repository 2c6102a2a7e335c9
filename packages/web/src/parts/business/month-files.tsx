// The files of a month's close. They have the columns that `quorumbook close-month` writes.
import { CLOSE_ACCOUNTS } from "@quorumbook/betting-core/internal";
import type { RouteAnswer } from "@quorumbook/client";
import type { Cell } from "../../audit/csv.ts";
import { commands, rules } from "../../page/client.ts";
import { month as words } from "../../strings/month.ts";
import { download } from "../controls/download.ts";
import { ExportButton } from "../staff/export-button.tsx";
import { whenCounted } from "./counted.tsx";

export type Close = NonNullable<RouteAnswer<"GET /api/admin/months/:month">["close"]>;

const PAGE_ROWS = 2_000;
const CLOSE_COLUMNS = columnsOf(
  ["firstDay", "timeZone", "logIndex", "currency", "line"],
  [...CLOSE_ACCOUNTS, "debts", "owedToCustomers"],
);
const JOURNAL_COLUMNS = columnsOf(
  ["index", "at", "line", "userId", "betId", "multipleId", "paymentId"],
  CLOSE_ACCOUNTS,
);
const BET_COLUMNS = columnsOf(
  ["kind", "id", "userId", "placedAt", "picks", "status"],
  ["stake", "openStake", "paid", "result"],
  ["markets", "settledAt"],
);

export function sheetOf({ opening, movements, closing }: Close) {
  return [{ line: "opening" as const, ...opening }, ...movements, { line: "closing" as const, ...closing }];
}

export function betsOf(close: Close, more: { status?: "open"; limit?: number } = {}) {
  return (cursor: string | null) =>
    whenCounted(() => commands.call("GET /api/admin/months/:month/bets", requestOf(close, cursor, more)));
}

export function MonthFiles({ close }: { close: Close }) {
  const { month, timeZone, index } = close;
  const named = (name: keyof typeof words.files) => ({
    file: `${name}-${month}-${index}.csv`,
    text: words.files[name],
  });
  const saveSheet = async (): Promise<void> => {
    const basis = {
      firstDay: { day: `${month}-01` },
      timeZone,
      logIndex: index,
      currency: rules.value?.currency.code,
    };
    const rows = sheetOf(close).map((row) =>
      Object.values(CLOSE_COLUMNS).map((cell) => cell({ ...basis, ...row })),
    );
    const { csv } = await import("../../audit/csv.ts");
    download(named("close").file, "text/csv", csv([Object.keys(CLOSE_COLUMNS), ...rows]));
  };
  const journal = (cursor: string | null) =>
    whenCounted(() => commands.call("GET /api/admin/months/:month/journal", requestOf(close, cursor)));
  return (
    <div class="button-row">
      <button type="button" class="button small primary" onClick={() => void saveSheet()}>
        {words.files.close}
      </button>
      <ExportButton {...named("journal")} read={journal} columns={JOURNAL_COLUMNS} />
      <ExportButton {...named("bets")} read={betsOf(close)} columns={BET_COLUMNS} />
      <ExportButton {...named("open-bets")} read={betsOf(close, { status: "open" })} columns={BET_COLUMNS} />
    </div>
  );
}

function requestOf({ month, timeZone, index }: Close, cursor: string | null, more = {}) {
  return {
    params: { month },
    query: { timeZone, index, limit: PAGE_ROWS, ...(cursor && { cursor }), ...more },
  };
}

function columnsOf<Label extends string, Amount extends string>(
  labels: readonly Label[],
  amounts: readonly Amount[],
  appended: readonly Label[] = [],
) {
  const columns: Record<string, (row: Partial<Record<Label, Cell> & Record<Amount, number>>) => Cell> = {};
  for (const name of labels) columns[name] = (row) => row[name];
  for (const name of amounts)
    columns[name] = (row) => (row[name] === undefined ? null : { money: row[name] });
  for (const name of appended) columns[name] = (row) => row[name];
  return columns;
}
