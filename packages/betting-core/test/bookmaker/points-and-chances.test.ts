// What a points bot and a prediction market need.
import { expect, test } from "vitest";
import { loadBookmaker, openBookmaker } from "../../src/index.ts";
import { desk, refusalOf } from "./desk.ts";

const RAIN = { text: "Will it rain?", answers: ["Yes", "No"] };

test("a credit counts once for each customer and key, also for a newcomer, and leaves seasons possible", async () => {
  const book = openBookmaker({ playMoney: true, welcomeCents: 1000 });
  const points = { amountCents: 50, key: "minute-1" };
  for (const customer of ["ann", "bob", "ann"])
    expect(book.credit({ customer, ...points }).balanceCents).toBe(1050);
  expect(book.history("ann").items.map(({ cause }) => cause)).toEqual(["adjustment", "welcome"]);
  expect(book.changes().items.filter(({ amountCents }) => amountCents === 50)).toHaveLength(2);
  const later = await loadBookmaker(await book.save(), { clock: () => Date.now() + 400 * 86_400_000 });
  expect(later.credit({ customer: "ann", ...points }).balanceCents).toBe(1050);
  expect(refusalOf(() => book.credit({ customer: "ann", ...points, amountCents: 51 })).code).toBe(
    "idempotency_conflict",
  );
  expect(book.startSeason({ season: 2 })).toBe(2);
});

test("a credit needs play money, a positive amount and money in the house", () => {
  const order = { customer: "ann", amountCents: 901 };
  const real = openBookmaker();
  expect([refusalOf(() => real.credit(order)).code, real.customers()]).toEqual(["not_play_money", []]);
  const poor = openBookmaker({ playMoney: true, bankrollCents: 1000 });
  expect(() => poor.credit({ ...order, amountCents: -1 })).toThrow(RangeError);
  expect(refusalOf(() => poor.credit(order)).code).toBe("house_underfunded");
  expect(poor.credit({ ...order, amountCents: 900 }).balanceCents).toBe(900);
});

function lopsidedPool() {
  const book = openBookmaker({ welcomeCents: 100_000 });
  const question = book.ask(RAIN);
  book.bet({ customer: "bob", question, pick: "Yes", stakeCents: 20_000 });
  const small = book.bet({ customer: "ann", question, pick: "Yes", stakeCents: 10 });
  const shown = () =>
    book.betsOn({ question }).map((bet) => [bet.picks[0]!.odds, bet.potentialPayoutCents, bet.payoutCents]);
  return { book, question, small, shown };
}

test("a pool takes 10 on a favourite that holds 20 000, and its tickets show only real stakes", () => {
  const { book, question, small, shown } = lopsidedPool();
  expect([small.picks[0]!.odds, small.potentialPayoutCents]).toEqual([1, 10]);
  book.bet({ customer: "cat", question, pick: "No", stakeCents: 10_005 });
  book.settle({ question, answer: "Yes" });
  expect(shown()).toEqual([
    [3, 30_015, 0],
    [1.5, 15, 15],
    [1.5, 30_000, 30_000],
  ]);
});

test.each(["callOff", "nobody was right", "refund"])(
  "a pool's ticket shows only its stake after %s",
  (how) => {
    const { book, question, shown } = lopsidedPool();
    if (how !== "callOff") book.settle({ question, answer: how === "refund" ? "Yes" : "No" });
    if (how !== "nobody was right") book.callOff({ question, reason: "A mistake" });
    expect(shown()).toEqual([
      [1, 10, 10],
      [1, 20_000, 20_000],
    ]);
  },
);

test("a keyed ask finds the pool that release 0.8.0 opened for it", () => {
  const book = openBookmaker();
  const pricing = { strategy: "tote", virtualStake: 1000, commissionBp: 0, margin: 0, tick: 1 };
  const released = { type: "createGame", actor: "system", key: "rain", category: "real", pricing };
  book.apply({ ...released, question: RAIN.text, outcomes: RAIN.answers } as never);
  expect(book.ask({ ...RAIN, key: "rain" }).id).toBe("question-1");
  expect(refusalOf(() => book.ask({ ...RAIN, text: "Snow?", key: "rain" })).code).toBe(
    "idempotency_conflict",
  );
  expect([1, 2].map(() => book.ask({ ...RAIN, key: "new" }).id)).toEqual(["question-2", "question-2"]);
});

test("moving odds open at the given chances, which then follow the bets and add up to 1", () => {
  const book = openBookmaker({ welcomeCents: 10_000 });
  const question = book.ask({ ...RAIN, odds: "moving", chances: [0.8, 0.2] });
  expect(question.answers).toMatchObject([
    { chance: 0.8, odds: 1.23 },
    { chance: 0.2, odds: 4.79 },
  ]);
  const { potentialPayoutCents } = book.bet({ customer: "ann", question, pick: "No", stakeCents: 1000 });
  const weight = 0.2 * 5 ** (potentialPayoutCents / 10_000);
  const [yes, no] = book.settle({ question, answer: "Yes" }).answers.map(({ chance }) => chance!);
  expect(no).toBeCloseTo(weight / (0.8 + weight), 3);
  expect(yes! + no!).toBeCloseTo(1, 3);
  const thirds = book.ask({
    text: "Who?",
    answers: ["A", "B", "C"],
    odds: "moving",
    chances: [0.33, 0.33, 0.33],
  });
  expect(thirds.answers.map(({ chance }) => chance)).toEqual([0.3334, 0.3333, 0.3333]);
});

test.each<[object, string]>([
  [{ chances: [70, 30] }, "such as 0.7 for 70 %"],
  [{ chances: [0.7, 0.2] }, "add up to 1, not 0.9"],
  [{ chances: [0.5, 0.3, 0.2] }, "must have 2 numbers"],
  [{ chances: [0.5, 0.5], odds: "pool" }, "are for moving odds"],
])("a question with %j is not opened", (fields, words) => {
  expect(() => openBookmaker().ask({ ...RAIN, odds: "moving", ...fields })).toThrow(words);
});

test("a list with a limit is the start of the whole list", () => {
  const { book, kickOff } = desk({ welcomeCents: 10_000 });
  const [question] = [book.ask(RAIN), book.ask(RAIN), book.ask({ ...RAIN, closesAt: "2030-05-01T15:00Z" })];
  for (const customer of ["ann", "bob", "cat"]) {
    book.bet({ customer, question: "question-8", pick: "Yes", stakeCents: 100 });
    book.bet({ customer, match: "derby", pick: "Over 2.5", stakeCents: 100 });
    book.combine({
      customer,
      picks: ["north", "south"].map((match) => ({ match, pick: "home" })),
      stakeCents: 100,
    });
    book.bet({ customer, match: "derby", pick: "home", stakeCents: 100 });
  }
  book.settle({ question: "question-8", answer: "Yes" });
  kickOff();
  book.settle({ match: "derby", score: [1, 0] });
  const limit = 2;
  expect(book.questions({ limit })).toEqual(book.questions().slice(0, limit));
  expect(book.matches({ limit })).toEqual(book.matches().slice(0, limit));
  expect(book.bets("ann", { limit })).toEqual(book.bets("ann").slice(0, limit));
  expect(book.betsOn({ match: "derby", limit })).toEqual(book.betsOn({ match: "derby" }).slice(0, limit));
  expect(book.leaderboard({ limit }).map(({ customer }) => customer)).toEqual(["ann", "bob"]);
  expect(book.questions({ status: "open", limit: 1 })).toEqual([question]);
  expect(book.questions({ status: "closed" }).map(({ id }) => id)).toEqual(["question-9"]);
  expect(() => book.questions({ limit: 0 })).toThrow("questions: limit must be");
  expect(["ann", "bob"].map(book.bets.bind(book)).map(({ length }) => length)).toEqual([4, 4]);
  for (const result of [question, ...book.bets("ann"), ...book.matches(), new Response()])
    expect([result].map(book.questions.bind(book))).toEqual([book.questions()]);
});
