import { expect, test } from "vitest";
import { type Bookmaker, checkBook, loadBookmaker, openBookmaker } from "../../src/index.ts";

const OFFER = { text: "Will it rain?", answers: ["Yes", "No"], odds: "moving", creator: "ann" } as const;

function withSmallStakes(book: Bookmaker) {
  const question = book.ask({ ...OFFER, subsidyCents: 1000 });
  for (let count = 0; count < 50; count++)
    book.bet({ customer: "ben", question, pick: "Yes", stakeCents: 5 });
  expect(book.positions("ben", { question })[0]!.potentialPayoutCents).toBe(436);
  return question;
}

function hedged(book: Bookmaker) {
  const question = book.ask({ ...OFFER, subsidyCents: 200 });
  book.bet({ customer: "ben", question, pick: "Yes", stakeCents: 100 });
  book.bet({ customer: "cem", question, pick: "Yes", stakeCents: 150 });
  book.bet({ customer: "ben", question, pick: "No", stakeCents: 100 });
  return { customer: "ben", question };
}

test("10 % of fifty small tickets that pay 436 is 43, and a question of version 9 pays as it would have", () => {
  const book = openBookmaker({ welcomeCents: 5000, version: 9 });
  const older = withSmallStakes(book);
  book.upgrade();
  const paid = [older, withSmallStakes(book)].map((question) => {
    const before = book.account("ben").balanceCents;
    book.settle({ question, answer: { Yes: 0.1, No: 0.9 } });
    return book.account("ben").balanceCents - before;
  });
  expect(paid).toEqual([0, 43]);
  checkBook(book.core);
});

test("a void after the result leaves the payouts of the position's other tickets as they were", async () => {
  const book = openBookmaker({ welcomeCents: 5000 });
  const question = book.ask({ text: "Will it rain?", answers: ["Yes", "No"], odds: "moving" });
  for (let count = 0; count < 20; count++)
    book.bet({ customer: "ben", question, pick: "Yes", stakeCents: 7 });
  book.settle({ question, answer: { Yes: 0.37, No: 0.63 } });
  const payoutsIn = (one: Bookmaker) =>
    one.bets("ben", { status: "won" }).map(({ payoutCents }) => payoutCents);
  const before = payoutsIn(book);
  expect(new Set(before).size).toBeGreaterThan(1);
  book.apply({ type: "voidBet", actor: "admin", betId: 1, reason: "A test", force: true } as never);
  for (const one of [book, await loadBookmaker(await book.save())]) {
    expect(payoutsIn(one)).toEqual(before.slice(0, -1));
    checkBook(one.core);
  }
});

test("a player with Yes and No is shown the profit that selling both brings", () => {
  const book = openBookmaker({ welcomeCents: 1000 });
  const order = hedged(book);
  const [yes, no] = book.positions("ben");
  expect(yes!.profitCents! + no!.profitCents!).toBe(-17);
  for (const { total } of [yes!, no!])
    expect(total).toEqual({ stakeLeftCents: 200, salePriceCents: 227, profitCents: 27 });
  expect(() => book.sell({ ...order, pick: undefined, priceCents: 0 } as never)).toThrow("pick");
  expect(() => book.sell({ ...order, stakeCents: 10, priceCents: 0 } as never)).toThrow("pick");
  expect(() => book.sell({ ...order, answer: "Yes", priceCents: 0 } as never)).toThrow("pick");
  expect(book.sell({ ...order, priceCents: 227 }).priceCents).toBe(227);
  expect(book.account("ben").balanceCents).toBe(1027);
  expect(() => book.salePrice(order)).toThrow("holds nothing on this question");
});

test("a book of version 9 shows the total, but sells it in one write only after its upgrade", () => {
  const book = openBookmaker({ welcomeCents: 1000, version: 9 });
  const order = hedged(book);
  expect(book.positions("ben")[0]!.total.salePriceCents).toBe(227);
  expect(() => book.sell({ ...order, priceCents: 227 })).toThrow(
    expect.objectContaining({ code: "book_version" }),
  );
  book.upgrade();
  expect(book.sell({ ...order, priceCents: 227 }).priceCents).toBe(227);
});

test("every method that returns a list uses or refuses an option", () => {
  const book = openBookmaker({ welcomeCents: 1000 });
  const { question } = hedged(book);
  const calls: Record<string, (options: object) => unknown> = {};
  for (const [name, { value }] of Object.entries(
    Object.getOwnPropertyDescriptors(Object.getPrototypeOf(book)),
  )) {
    if (name === "constructor" || name === "save" || typeof value !== "function") continue;
    const ways = [
      (options: object) => value.call(book, options),
      (options: object) => value.call(book, { question, ...options }),
      (options: object) => value.call(book, "ben", options),
      (options: object) => value.call(book, question, options),
    ];
    const way = ways.find((call) => {
      try {
        const result = call({});
        return Array.isArray(result?.items ?? result);
      } catch {
        return false;
      }
    });
    if (way !== undefined) calls[name] = way;
  }
  expect(Object.keys(calls)).toEqual(
    expect.arrayContaining(["customers", "chanceHistory", "betsOn", "history"]),
  );
  for (const [name, call] of Object.entries(calls)) expect(() => call({ offset: 1 }), name).toThrow("offset");
  expect(() => book.betsOn(...([{ question }, { limit: 1 }] as unknown as [never]))).toThrow("limit");
  expect(book.customers({ limit: 2 })).toEqual(["ann", "ben"]);
  expect(book.customers({ limit: 2, after: "ben" })).toEqual(["cem"]);
  expect(() => book.customers({ after: "nobody" })).toThrow(RangeError);
});
