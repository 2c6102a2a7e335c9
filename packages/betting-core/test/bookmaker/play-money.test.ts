// @module-tag long
// What the players of a chat game ask for, on every kind of log.
import { runInNewContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { BookMachine } from "../../src/bookmaker/replicated/book-machine.ts";
import { ROWS_AT_ONCE } from "../../src/features/club/level.ts";
import { type Bookmaker, checkBook, logIndex, openBookmaker, SYSTEM } from "../../src/index.ts";
import { NOON } from "./desk.ts";
import { collectWarnings, LOGS } from "./logs.ts";

const DAY_MS = 86_400_000;
const GAME = { clock: () => NOON, playMoney: true, welcomeCents: 1000 };
const RAIN = { text: "Will it rain?", answers: ["Yes", "No"] };
const [question, customer, reason] = ["question-1", "player-0", "The moderator says so"];

/** The players with an even number have lost half of their money to the others. */
function played(players: number): Bookmaker {
  const book = openBookmaker(GAME);
  book.ask(RAIN);
  for (let n = 0; n < players; n++)
    book.bet({ customer: `player-${n}`, question, pick: n % 2 ? "Yes" : "No", stakeCents: 500 });
  book.settle({ question, answer: "Yes" });
  return book;
}

const CROWD = 3 * ROWS_AT_ONCE + 2;
const crowd = played(CROWD);
const beforeSeason = await crowd.save();
crowd.core.apply(
  { type: "startSeason", actor: SYSTEM, season: 2 },
  { index: logIndex(crowd.core.index + 1), at: crowd.core.at },
);
const interrupted = await crowd.save();

describe.each(Object.entries(LOGS))("a chat game over %s", { timeout: 120_000 }, (_kind, newLog) => {
  test("has a gift, longer betting, a daily allowance, a cancelled result and a history", async () => {
    let now = NOON;
    const book = await (await newLog())({ ...GAME, allowanceCents: 300, clock: () => now });
    expect(await book.account(customer)).toMatchObject({ balanceCents: 0, availableCents: 1000 });
    expect(await book.history(customer)).toEqual({ items: [], nextCursor: null });
    expect(await book.customers()).toEqual([]);

    await book.ask({ ...RAIN, odds: [1.9, 1.9], closesAt: new Date(now + 1000) });
    now += 1000;
    const allIn = { customer, question, pick: "No", stakeCents: 1000 };
    await expect(book.bet(allIn)).rejects.toMatchObject({ code: "betting_closed" });
    for (const closesAt of [null, new Date(now + 1)])
      expect(await book.extendBetting({ question, closesAt })).toMatchObject({ status: "open", closesAt });
    await book.bet(allIn);
    await book.settle({ question, answer: "Yes" });
    await expect(book.extendBetting({ question, closesAt: null })).rejects.toMatchObject({
      code: "wrong_status",
    });

    const claim = () => book.claimAllowance({ customer, key: "message-1" });
    for (const paid of [await claim(), await claim()])
      expect(paid).toMatchObject({ amountCents: 300, balanceCents: 300 });
    now += DAY_MS - 1;
    await expect(book.claimAllowance({ customer })).rejects.toThrow(`due at ${new Date(now + 1).toJSON()}`);
    now += 1;
    expect((await book.claimAllowance({ customer })).amountCents).toBe(0);

    const cancelled = await book.callOff({ question, reason });
    expect(cancelled).toMatchObject({ isRefunded: true, answers: [{ hasWon: false }, { hasWon: false }] });
    expect(await book.callOff({ question, reason })).toEqual(cancelled);
    const newest = await book.history(customer, { limit: 2 });
    const older = await book.history(customer, { cursor: newest.nextCursor });
    expect([...newest.items, ...older.items]).toMatchObject([
      { cause: "adjustment", amountCents: 1000, balanceCents: 1300, bet: "single-1", question },
      { cause: "allowance", amountCents: 300 },
      { cause: "stake", amountCents: -1000, balanceCents: 0, bet: "single-1", question },
      { cause: "welcome", amountCents: 1000 },
    ]);
  });

  test("resets every balance within the call that starts a season, and replays to the same book", async () => {
    const open = await newLog();
    const book = await open({ clock: GAME.clock, from: beforeSeason });
    const balances = () =>
      book.query((core) => [...new Set(Array.from(core.userIds(), (id) => core.account(id)!.balance))]);
    const firstTable = await book.leaderboard({ season: 1 });
    expect(firstTable).toHaveLength(CROWD);
    await expect(book.leaderboard({ season: 2 })).rejects.toThrow("The book is in season 1");

    await book.startSeason({ season: 2 });
    expect(await balances()).toEqual([1000]);
    expect([await book.startSeason({ season: 2 }), await book.season()]).toEqual([2, 2]);
    expect(await book.leaderboard({ season: 1 })).toEqual(firstTable);
    expect(await book.leaderboard()).toHaveLength(CROWD);
    await book.callOff({ question, reason });
    expect(await balances()).toEqual([1000]);

    const next = await book.ask({ ...RAIN, odds: [1.5, 2] });
    await book.bet({ customer, question: next, pick: "No", stakeCents: 100 });
    await expect(book.startSeason({ season: 3 })).rejects.toThrow("Call settle or callOff");
    await book.settle({ question: next, answer: "No" });
    expect(await book.leaderboard({ season: 2 })).toMatchObject([{ rank: 1, customer, profitCents: 100 }]);

    await book.query(checkBook);
    const digest = await book.query((core) => core.digest());
    await book.close();
    expect(await (await open()).query((core) => core.digest())).toBe(digest);
  });

  test("finishes an interrupted season before the next write, and not for a read", async () => {
    const book = await (await newLog())({ clock: GAME.clock, from: interrupted });
    await book.changes();
    expect((await book.account(customer)).balanceCents).toBe(500);
    await expect(book.claimAllowance({ customer })).rejects.toMatchObject({ code: "no_allowance" });
    expect((await book.account(customer)).balanceCents).toBe(1000);
  });
});

function follow(book: object, message: string): unknown {
  return runInNewContext(`book.${/call (\w+\(.*\))/.exec(message)![1]}`, {
    book,
    question,
    customer,
    reason,
    amount: 2000,
  });
}

test.each<[string, number, () => Bookmaker, (book: Bookmaker) => unknown]>([
  ["a season", 1, openBookmaker, (book) => book.startSeason({ season: 2 })],
  ["an allowance", 1, openBookmaker, (book) => book.claimAllowance({ customer })],
  [
    "a large stake",
    2,
    () => openBookmaker({ welcomeCents: 1000 }),
    (book) => book.bet({ customer, question: book.ask(RAIN), pick: "No", stakeCents: 2000 }),
  ],
])("the advice in the refusal of %s works", (_what, refusals, open, call) => {
  const book = open();
  for (let left = refusals; left > 0; left--)
    follow(
      book,
      messageOf(() => call(book)),
    );
  expect(() => call(book)).not.toThrow();
});

test("refusals say how to cancel a result, and what a deposit rules out", () => {
  const book = played(2);
  follow(
    book,
    messageOf(() => book.callOff({ question })),
  );
  expect(book.account(customer).balanceCents).toBe(1000);
  expect(() => book.deposit({ customer, amountCents: 1 })).toThrow("daily allowance");
  const real = openBookmaker();
  real.deposit({ customer, amountCents: 1 });
  expect(() => real.startSeason({ season: 2 })).toThrow("has taken a deposit");
  expect(() => openBookmaker({ allowanceCents: 1 })).toThrow("needs playMoney");
});

test("an existing book names the calls that turn it into a game for play money", async () => {
  const [open, warnings] = [await LOGS["storage"]!(), collectWarnings()];
  await (await open()).close();
  const book = await open({ playMoney: true, allowanceCents: 700 });
  expect(warnings).toHaveLength(2);
  for (const warning of warnings) await follow(book, warning);
  expect((await book.claimAllowance({ customer })).balanceCents).toBe(700);
});

test("storeSegment is refused before it is logged, but a log that has it still replays", () => {
  let now = NOON;
  const book = openBookmaker({ clock: () => now });
  for (let made = 0; made < 10; made++) book.deposit({ customer, amountCents: 100 });
  now += 100 * DAY_MS;
  book.apply({ type: "expire", actor: SYSTEM });
  const draft = book.core.archive.next({ rows: 8 })!;
  Array.from(draft.blocks());
  const command = draft.stored({ hash: "first", node: "me", voters: ["me"] });
  const { index, version } = book.core;
  expect(() => book.apply(command)).toThrow("cannot read back");
  expect(book.core.index).toBe(index);

  const machine = Object.assign(new BookMachine({}, undefined), { book: book.core });
  const transaction = { version, ticksFirst: false, starts: undefined, commands: [command] };
  machine.apply({ command: { transaction, precondition: undefined }, at: now });
  expect(book.core.archive.segments).toHaveLength(1);
});

function messageOf(call: () => unknown): string {
  try {
    call();
  } catch (error) {
    return (error as Error).message;
  }
  return expect.unreachable("The call was not refused.");
}
