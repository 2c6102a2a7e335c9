// Adds up the ledger. Its rows never change, so the same log index always gives the same figures.
import {
  ArchiveError,
  type Book,
  type GameId,
  type TransactionView,
  type UserId,
} from "@quorumbook/betting-core";
import { CommandError } from "../../lib/command-error.ts";
import { lastForgotten } from "../archive/needed-segments.ts";
import { everyItem } from "../offline/every-item.ts";
import { changeOf, PAYMENT_FIGURES, type PaymentChange, paymentsOf } from "./payments.ts";

/** A report by payment adds nothing up: `paymentRows` makes it. */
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

type Figures = Record<
  "bets" | (typeof BETTING_FIGURES | typeof ACCOUNT_FIGURES | typeof PAYMENT_FIGURES)[number],
  number
>;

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

/** A multiple belongs to no single match. No ref has a blank, so this key is no match's. */
const MULTIPLES: Group = { key: "all multiples", name: "Multiples" };

/** Every time zone changes its day at a multiple of this. */
const QUARTER_HOUR_MS = 900_000;

/** One row for each group that has ledger rows, in the order of their keys. */
export function sumLedger(book: Book, query: ReportQuery): ReportRow[] {
  const { by, index, from = "", to = "9999" } = query;
  const dayOf = dayReader(query.timeZone);
  const forgotten = lastForgotten(book);
  if (forgotten !== undefined && (index < forgotten.index || to < dayOf(forgotten.at))) {
    throw new CommandError(
      `the records until ${new Date(forgotten.at).toISOString()} (log index ${forgotten.index}) were deleted`,
    );
  }
  const matchOf = remembered((id: GameId) => matchGroup(book, id));
  const groupOf = (userId: UserId, { at, gameId, multipleId }: TransactionView): Group | undefined => {
    if (by === "match" && multipleId !== undefined && dayOf(at) >= from) return MULTIPLES;
    if (by === "match") return gameId === undefined || dayOf(at) < from ? undefined : matchOf(gameId);
    return { key: by === "day" ? dayOf(at) : userId };
  };
  const rows = new Map<string, ReportRow>();
  const rowOf = (group: Group): ReportRow => {
    const row = rows.get(group.key) ?? { ...group, ...noFigures() };
    rows.set(group.key, row);
    return row;
  };
  const replacements = replacementsOf(book);
  const moved = new Map<UserId, number>();
  eachPosting(book, (userId, posting) => {
    moved.set(userId, (moved.get(userId) ?? 0) + posting.amount);
    const day = dayOf(posting.at);
    const group = posting.index > index || day > to ? undefined : groupOf(userId, posting);
    if (group === undefined) return;
    const row = rowOf(group);
    addBalanceChange(row, posting);
    const undone = posting.cause === "stake" ? replacements.get(posting.betId ?? 0) : undefined;
    if (day >= from) addMovement(row, undone === undefined ? posting : { ...posting, cause: undone });
  });
  for (const payment of by === "match" ? [] : paymentsOf(book)) {
    for (const [place, step] of payment.steps.entries()) {
      const day = dayOf(step.at);
      if (step.index > index || day > to) break;
      const row = rowOf({ key: by === "day" ? day : payment.userId });
      const change = changeOf(payment, place);
      // The first two are levels, as funds are.
      for (const name of day >= from ? Object.keys(change) : ["requested", "held"])
        row[name as keyof PaymentChange] += change[name as keyof PaymentChange];
    }
  }
  // What the rows do not explain of a balance comes from rows that were forgotten.
  const opening = noFigures();
  for (const userId of book.userIds()) {
    const balance = (book.account(userId)?.balance ?? 0) - (moved.get(userId) ?? 0);
    if (balance === 0) continue;
    addBalanceChange(by === "customer" ? rowOf({ key: userId }) : opening, { amount: balance, balance });
  }
  const order = new Intl.Collator("en", { numeric: true });
  const sorted = [...rows.values()].toSorted((one, other) => order.compare(one.key, other.key));
  return by === "day" ? carryForward(opening, sorted).filter(({ key }) => key >= from) : sorted;
}

/** Visits the archived rows in one pass over their files, and then each user's rows in memory. */
function eachPosting(book: Book, visit: (userId: UserId, posting: TransactionView) => void): void {
  for (const posting of book.archive.transactions()) visit(posting.userId, posting);
  const archived = book.archive.segments.at(-1)?.ledger ?? 0;
  // A longer page would go on into the archive, where each row of a user is in another block.
  const limit = archived === 0 ? undefined : 1;
  for (const userId of book.userIds()) {
    if ((book.account(userId)?.seq ?? 0) <= archived) continue;
    for (const posting of everyItem((page) => book.transactions(userId, page), limit)) {
      if (posting.seq <= archived) break;
      visit(userId, posting);
    }
  }
}

/** A bet at corrected odds is no new turnover. Its stake undoes the row that gave the first stake back, which has this cause. */
function replacementsOf(book: Book): Map<number, "refund" | "adjustment"> {
  const found = new Map<number, "refund" | "adjustment">();
  for (const { action, before, after } of everyItem((page) => book.audit(page))) {
    const bet = action === "voidBet" ? after?.["replacedBy"] : undefined;
    // Only a void after the result moves the house's money.
    if (typeof bet === "number") found.set(bet, before?.["house"] === undefined ? "refund" : "adjustment");
  }
  return found;
}

function noFigures(): Figures {
  return Object.fromEntries(
    ["bets", ...BETTING_FIGURES, ...ACCOUNT_FIGURES, ...PAYMENT_FIGURES].map((name) => [name, 0]),
  ) as Figures;
}

function addMovement(figures: Figures, { cause, amount, betId, multipleId }: TransactionView): void {
  const isBetting = betId !== undefined || multipleId !== undefined;
  if (isBetting) figures.result -= amount;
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
      figures[isBetting ? "corrections" : "writeOffs"] += amount;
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
function addBalanceChange(figures: Figures, { amount, balance }: { amount: number; balance: number }): void {
  const before = balance - amount;
  figures.customerFunds += Math.max(0, balance) - Math.max(0, before);
  figures.debts += Math.min(0, before) - Math.min(0, balance);
}

/** Turns each day's change of funds and debts into their level at its end. */
function carryForward(opening: Figures, days: readonly ReportRow[]): ReportRow[] {
  let { customerFunds, debts, requested, held } = opening;
  return days.map((day) => {
    customerFunds += day.customerFunds;
    debts += day.debts;
    requested += day.requested;
    held += day.held;
    return { ...day, customerFunds, debts, requested, held };
  });
}

function matchGroup(book: Book, id: GameId): Group {
  const game = unlessForgotten(() => book.game(id));
  const fixtureId = game?.fixtureId;
  const fixture = fixtureId === undefined ? undefined : unlessForgotten(() => book.fixture(fixtureId));
  return { key: fixture?.ref ?? `game ${id}`, name: fixture?.name ?? game?.question ?? "" };
}

function unlessForgotten<View>(read: () => View): View | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof ArchiveError && error.code === "ARCHIVE_FORGOTTEN") return undefined;
    throw error;
  }
}

export function dayReader(timeZone: string): (at: number) => string {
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
