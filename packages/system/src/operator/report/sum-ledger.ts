// Adds up the ledger. Its rows never change, so the same log index always gives the same figures.
import { ArchiveError, type Book, type GameId, type UserId } from "@quorumbook/betting-core";
import { everyMovement, isBetting, type Movement } from "@quorumbook/betting-core/internal";
import { CommandError } from "../../lib/command-error.ts";
import { lastForgotten } from "../archive/needed-segments.ts";
import { changeOf, PAYMENT_FIGURES, paymentsOf } from "./payments.ts";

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

/** These stand after all other columns, so that a script finds those in their places. A match has no credits. */
export const LAST_FIGURES = ["settledResult", "openStakes", "credits"] as const;
const FIGURES = [
  "bets",
  ...BETTING_FIGURES,
  ...ACCOUNT_FIGURES,
  ...PAYMENT_FIGURES,
  ...LAST_FIGURES,
] as const;

type Figures = Record<(typeof FIGURES)[number], number>;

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
  const groupOf = (userId: UserId, day: string, game: number): Group => {
    if (by === "match") return game === 0 ? MULTIPLES : matchOf(game as GameId);
    return { key: by === "day" ? day : userId };
  };
  const rows = new Map<string, ReportRow>();
  const rowOf = (group: Group): ReportRow => {
    const row = rows.get(group.key) ?? { ...group, ...noFigures() };
    rows.set(group.key, row);
    return row;
  };
  // What the rows do not explain of an account comes from rows that were forgotten.
  const unexplained = remembered((userId: UserId) => {
    const { balance = 0, openStake = 0 } = book.account(userId) ?? {};
    return { amount: Number(balance), opened: Number(openStake) };
  });
  const active = new Set<string>();
  for (const [userId, posting, movement] of everyMovement(book)) {
    unexplained(userId).amount -= movement.amount;
    unexplained(userId).opened -= movement.opened;
    const day = dayOf(posting.at);
    if (posting.index > index || day > to || (by === "match" && !isBetting(movement.line))) continue;
    const row = rowOf(groupOf(userId, day, posting.game));
    addToLevels(row, movement);
    if (day < from) continue;
    addMovement(row, movement);
    active.add(row.key);
  }
  for (const payment of by === "match" ? [] : paymentsOf(book)) {
    for (const [place, step] of payment.steps.entries()) {
      const day = dayOf(step.at);
      if (step.index > index || day > to) break;
      const row = rowOf({ key: by === "day" ? day : payment.userId });
      const { requested, held } = changeOf(payment, place);
      row.requested += requested;
      row.held += held;
      // The ledger has a withdrawal from its request on, and this report once it is paid.
      if (day >= from) row.withdrawals -= held;
    }
  }
  const opening = noFigures();
  for (const userId of book.userIds()) {
    const { amount, opened } = unexplained(userId);
    if (amount === 0 && opened === 0) continue;
    const debt = Math.max(0, -amount);
    addToLevels(by === "customer" ? rowOf({ key: userId }) : opening, { amount, opened, debt });
  }
  const order = new Intl.Collator("en", { numeric: true });
  const sorted = [...rows.values()].toSorted((one, other) => order.compare(one.key, other.key));
  if (by === "match") return sorted.filter(({ key }) => active.has(key));
  return by === "day" ? carryForward(opening, sorted).filter(({ key }) => key >= from) : sorted;
}

function noFigures(): Figures {
  return Object.fromEntries(FIGURES.map((name) => [name, 0])) as Figures;
}

function addMovement(figures: Figures, { line, amount, result }: Movement): void {
  if (isBetting(line)) figures.result -= amount;
  figures.settledResult += result;
  if (line === "stakes") {
    figures.bets += 1;
    figures.turnover -= amount;
  } else if (line === "creditsReversed") figures.credits += amount;
  else figures[line] += line === "withdrawals" || line === "chargebacks" ? -amount : amount;
}

/** One customer's debt does not lower what the house owes the others, so the two are kept apart. */
function addToLevels(
  figures: Figures,
  { amount, debt, opened }: Pick<Movement, "amount" | "debt" | "opened">,
): void {
  figures.customerFunds += amount + debt;
  figures.debts += debt;
  figures.openStakes += opened;
}

/** Turns each day's change of these figures into their level at its end. */
function carryForward(opening: Figures, days: ReportRow[]): ReportRow[] {
  for (const [place, day] of days.entries())
    for (const name of ["customerFunds", "debts", "requested", "held", "openStakes"] as const)
      day[name] += (days[place - 1] ?? opening)[name];
  return days;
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
