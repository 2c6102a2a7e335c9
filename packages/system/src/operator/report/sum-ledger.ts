// Adds up the ledger. Its rows never change, so the same log index always gives the same figures.
import type { Book, GameId, TransactionView, UserId } from "@quorumbook/betting-core";
import { everyItem } from "../offline/every-item.ts";

export const GROUPINGS = ["day", "match", "customer"] as const;
export const BETTING_FIGURES = ["turnover", "refunds", "payouts", "corrections", "result"] as const;
export const ACCOUNT_FIGURES = [
  "deposits",
  "withdrawals",
  "gifts",
  "writeOffs",
  "customerFunds",
  "debts",
] as const;

type Figures = Record<"bets" | (typeof BETTING_FIGURES | typeof ACCOUNT_FIGURES)[number], number>;

export interface ReportQuery {
  readonly by: (typeof GROUPINGS)[number];
  /** The last log entry that counts. */
  readonly index: number;
  /** The first and last day that count, as YYYY-MM-DD. */
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly timeZone: string;
}

export interface ReportRow extends Figures {
  /** The day, the fixture's ref, or the customer's id. A game without a fixture is "game 7". */
  readonly key: string;
  /** The name of a match. */
  readonly name?: string;
}

type Group = Pick<ReportRow, "key" | "name">;

/** Every time zone changes its day at a multiple of this. */
const QUARTER_HOUR_MS = 900_000;

/** One row for each group that has ledger rows, in the order of their keys. */
export function sumLedger(book: Book, query: ReportQuery): ReportRow[] {
  const { by, index, from = "", to = "9999" } = query;
  const dayOf = dayReader(query.timeZone);
  const matchOf = remembered((id: GameId) => matchGroup(book, id));
  const groupOf = (userId: UserId, { at, gameId }: TransactionView): Group | undefined => {
    if (by === "match") return gameId === undefined || dayOf(at) < from ? undefined : matchOf(gameId);
    return { key: by === "day" ? dayOf(at) : userId };
  };
  const rows = new Map<string, ReportRow>();
  for (const userId of book.userIds()) {
    for (const posting of everyItem((page) => book.transactions(userId, page))) {
      const day = dayOf(posting.at);
      const group = posting.index > index || day > to ? undefined : groupOf(userId, posting);
      if (group === undefined) continue;
      const row = rows.get(group.key) ?? { ...group, ...noFigures() };
      rows.set(group.key, row);
      addBalanceChange(row, posting);
      if (day >= from) addMovement(row, posting);
    }
  }
  const order = new Intl.Collator("en", { numeric: true });
  const sorted = [...rows.values()].toSorted((one, other) => order.compare(one.key, other.key));
  return by === "day" ? carryForward(sorted).filter(({ key }) => key >= from) : sorted;
}

function noFigures(): Figures {
  return Object.fromEntries(
    ["bets", ...BETTING_FIGURES, ...ACCOUNT_FIGURES].map((name) => [name, 0]),
  ) as Figures;
}

function addMovement(figures: Figures, { cause, amount, betId }: TransactionView): void {
  if (betId !== undefined) figures.result -= amount;
  switch (cause) {
    case "stake":
      figures.bets += 1;
      figures.turnover -= amount;
      break;
    case "refund":
      figures.refunds += amount;
      break;
    case "payout":
      figures.payouts += amount;
      break;
    case "adjustment":
      figures[betId === undefined ? "writeOffs" : "corrections"] += amount;
      break;
    case "deposit":
      figures.deposits += amount;
      break;
    case "withdrawal":
      figures.withdrawals -= amount;
      break;
    case "welcome":
      figures.gifts += amount;
      break;
  }
}

/** One customer's debt does not lower what the house owes the others, so the two are kept apart. */
function addBalanceChange(figures: Figures, { amount, balance }: TransactionView): void {
  const before = balance - amount;
  figures.customerFunds += Math.max(0, balance) - Math.max(0, before);
  figures.debts += Math.min(0, before) - Math.min(0, balance);
}

/** Turns each day's change of funds and debts into their level at its end. */
function carryForward(days: readonly ReportRow[]): ReportRow[] {
  let customerFunds = 0;
  let debts = 0;
  return days.map((day) => {
    customerFunds += day.customerFunds;
    debts += day.debts;
    return { ...day, customerFunds, debts };
  });
}

function matchGroup(book: Book, id: GameId): Group {
  const game = book.game(id);
  const fixture = game?.fixtureId === undefined ? undefined : book.fixture(game.fixtureId);
  return { key: fixture?.ref ?? `game ${id}`, name: fixture?.name ?? game?.question ?? "" };
}

function dayReader(timeZone: string): (at: number) => string {
  // Swedish dates are written as in ISO 8601.
  const dates = new Intl.DateTimeFormat("sv", { timeZone });
  const dayOf = remembered((quarter: number) => dates.format(quarter * QUARTER_HOUR_MS));
  return (at) => dayOf(Math.floor(at / QUARTER_HOUR_MS));
}

function remembered<Key, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const known = new Map<Key, Value>();
  return (key) => {
    if (!known.has(key)) known.set(key, compute(key));
    return known.get(key) as Value;
  };
}
