// The files of a month's close. Each is written page by page, and gets its name only once it is whole.
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as wait } from "node:timers/promises";
import { CLOSE_ACCOUNTS } from "@quorumbook/betting-core/internal";
import type { Page, RouteAnswer } from "@quorumbook/client";
import { writeDisposable } from "@quorumbook/raft-store/platform";
import { type Cell, writeTable } from "@quorumbook/server-kit";
import type { Context } from "../desk/desk-command.ts";
import type { Request } from "../desk/desk.ts";

export type Close = NonNullable<RouteAnswer<"GET /api/admin/months/:month">["close"]>;

interface Counted {
  readonly progress: number;
  readonly waits?: true;
}

const PAGE_ROWS = 2_000;
const PAGES_PER_NOTE = 50;
const JOURNAL_LABELS = ["index", "at", "line", "userId", "betId", "multipleId", "paymentId"] as const;
const BET_LABELS = ["kind", "id", "userId", "placedAt", "picks", "status"] as const;
const BET_AMOUNTS = ["stake", "openStake", "paid", "result"] as const;
const BET_APPENDED = ["markets", "settledAt"] as const;

export function sheetOf({ opening, movements, closing }: Close) {
  return [{ line: "opening", ...opening }, ...movements, { line: "closing", ...closing }];
}

export async function writeMonthFiles(
  context: Context,
  close: Close,
  { folder, locale, currency }: Readonly<Record<"folder" | "locale" | "currency", string>>,
): Promise<void> {
  const { month, timeZone, index } = close;
  const { decimals } = context.desk;
  const write = <Label extends string, Amount extends string>(
    file: string,
    labels: readonly Label[],
    amounts: readonly Amount[],
    pages: NoInfer<Pages<Partial<Record<Label, Cell> & Record<Amount, number>>>>,
    appended: readonly Label[] = [],
  ): Promise<void> => {
    async function* chunks(): AsyncGenerator<Uint8Array> {
      yield Buffer.from(writeTable([[...labels, ...amounts, ...appended]], locale));
      for await (const rows of pages) {
        const cells = rows.map((row): Cell[] => [
          ...labels.map((name) => row[name] ?? ""),
          ...amounts.map((name) => (row[name] === undefined ? "" : { units: row[name], decimals })),
          ...appended.map((name) => row[name] ?? ""),
        ]);
        yield Buffer.from(writeTable(cells, locale).replace(/^\uFEFF/, ""));
      }
    }
    return writeDisposable(join(folder, file), chunks());
  };
  const [params, query] = [{ month }, { timeZone, index, limit: PAGE_ROWS }];
  const journal = pagesOf(
    context,
    "movements",
    (place) => (commands) =>
      commands.call("GET /api/admin/months/:month/journal", { params, query: { ...query, ...place } }),
  );
  const bets = (only?: { status: "open" }) =>
    pagesOf(
      context,
      only ? "open bets" : "bets",
      (place) => (commands) =>
        commands.call("GET /api/admin/months/:month/bets", {
          params,
          query: { ...query, ...only, ...place },
        }),
    );
  const sheet = sheetOf(close).map((row) => ({
    ...row,
    firstDay: `${month}-01`,
    timeZone,
    logIndex: index,
    currency,
  }));

  await mkdir(folder, { recursive: true });
  await write(
    "close.csv",
    ["firstDay", "timeZone", "logIndex", "currency", "line"],
    [...CLOSE_ACCOUNTS, "debts", "owedToCustomers"],
    [sheet],
  );
  context.output.progress(`The summary is in ${join(folder, "close.csv")}. The lists follow …`);
  await write("journal.csv", JOURNAL_LABELS, CLOSE_ACCOUNTS, journal);
  await write("bets.csv", BET_LABELS, BET_AMOUNTS, bets(), BET_APPENDED);
  await write("open-bets.csv", BET_LABELS, BET_AMOUNTS, bets({ status: "open" }), BET_APPENDED);
}

type Pages<Row> = AsyncIterable<readonly Row[]> | Iterable<readonly Row[]>;

async function* pagesOf<Item>(
  context: Context,
  what: string,
  request: (place: { cursor?: string }) => Request<Counted & Page<Item>>,
): AsyncGenerator<readonly Item[]> {
  for (let [place, pages, rows] = [{}, 1, 0]; ; pages++) {
    const { items, nextCursor } = await whenCounted(context, request(place));
    yield items;
    if (nextCursor === null) return;
    place = { cursor: nextCursor };
    rows += items.length;
    if (pages % PAGES_PER_NOTE === 0) context.output.progress(`${rows} ${what} so far …`);
  }
}

/** Repeats a request until the node has added up the ledger. */
export async function whenCounted<Value extends Counted>(
  { desk, output }: Context,
  request: Request<Value>,
): Promise<Value> {
  for (const said = new Set<string>(); ;) {
    const answer = await desk.ask(request);
    if (answer.progress === 1) return answer;
    const note = answer.waits
      ? "Waiting until a large result is written to the ledger …"
      : `Adding up the ledger: ${10 * Math.floor(10 * answer.progress)} %`;
    if (!said.has(note)) output.progress(note);
    said.add(note);
    if (answer.waits) await wait(1_000);
  }
}
