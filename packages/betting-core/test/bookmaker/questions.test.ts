import { expect, test } from "vitest";
import { loadBookmaker } from "../../src/index.ts";
import { desk, refusalOf } from "./desk.ts";

const LATE = { text: "Who is late?", answers: ["Dan", "Eve", "Nobody"] };

function pool() {
  const { book, ...others } = desk({ welcomeCents: 10_000 });
  const question = book.ask({ ...LATE, closesAt: "2030-05-01T15:00Z" });
  const bet = (customer: string, pick: string, stakeCents: number) =>
    book.bet({ customer, question, pick, stakeCents });
  bet("ann", "dan", 400);
  bet("ann", "Dan", 600);
  bet("cat", "Dan", 3000);
  bet("bob", "Eve", 2000);
  const profits = (answer: string | string[], reason?: string) =>
    book
      .settle({ question, answer, ...(reason && { reason }) })
      .payouts.map(({ customer, profitCents }) => `${customer} ${profitCents}`)
      .join(", ");
  return { book, question, bet, profits, ...others };
}

test("the winners of a pool share all stakes, and the leaderboard follows a correction", () => {
  const { book, question, profits } = pool();
  expect(profits("Dan")).toBe("cat 1500, ann 500, bob -2000");
  expect(profits("Dan")).toBe("cat 1500, ann 500, bob -2000");
  expect(book.findQuestion(question)?.answers[0]).toEqual({
    pick: "Dan",
    odds: null,
    stakedCents: 4000,
    hasWon: true,
  });
  expect(book.leaderboard()[1]).toEqual({
    rank: 2,
    customer: "ann",
    profitCents: 500,
    stakeCents: 1000,
    bets: 2,
  });
  expect(refusalOf(() => profits("Eve")).code).toBe("already_settled");
  expect(profits("Eve", "Dan was on time")).toBe("bob 4000, ann -1000, cat -3000");
  expect(book.leaderboard().map(({ customer }) => customer)).toEqual(["bob", "ann", "cat"]);
  expect(book.account("bob").balanceCents).toBe(14_000);
});

test("the stakes come back if nobody was right, or the question is called off", () => {
  expect(pool().profits("Nobody")).toBe("ann 0, bob 0, cat 0");
  const { book, question, profits } = pool();
  expect(book.callOff({ question }).status).toBe("calledOff");
  expect(book.account("cat").balanceCents).toBe(10_000);
  expect(profits("Eve", "It took place after all")).toContain("bob 4000");
});

test("a wrong answer leaves the question open, and its time closes it", () => {
  const { book, question, bet, profits, kickOff } = pool();
  expect(refusalOf(() => profits(["Dan", "Fred"])).message).toContain('It has "Dan", "Eve", "Nobody"');
  bet("dee", "Nobody", 800);
  kickOff();
  expect(book.findQuestion(question)?.status).toBe("closed");
  expect(profits(["Dan", "Eve"])).toBe("bob 400, cat 300, ann 100, dee -800");
});

test.each([
  [200_000, 10_000],
  [3000, 3000],
])(
  "moving odds fall with each bet, and with a limit of %i the house loses less than %i",
  (marketRiskCents, most) => {
    const { book } = desk({ marketRiskCents });
    const question = book.ask({ ...LATE, odds: "moving" });
    const odds = [1, 2, 3].map(
      () => book.bet({ customer: "ann", question, pick: "Dan", stakeCents: 3000 }).picks[0]!.odds,
    );
    expect(odds[1]).toBeLessThan(odds[0]!);
    expect(odds[2]).toBeLessThan(odds[1]!);
    expect(book.settle({ question, answer: "Dan" }).payouts[0]?.profitCents).toBeLessThan(most);
  },
);

test("a match says who won what in all its markets, and is not a question", () => {
  const { book } = desk();
  for (const pick of ["home", "Over 2.5"])
    book.bet({ customer: "ann", match: "derby", pick, stakeCents: 1000 });
  book.bet({ customer: "ann", match: "north", pick: "home", stakeCents: 1000 });
  book.closeBetting({ match: "derby" });
  expect(book.settle({ match: "derby", score: [1, 0] }).payouts).toEqual([
    { customer: "ann", stakeCents: 2000, payoutCents: 2100, profitCents: 100 },
  ]);
  expect(book.betsOn({ match: "derby" }).map(({ status }) => status)).toEqual(["lost", "won"]);
  expect(book.questions()).toEqual([]);
  expect(refusalOf(() => book.callOff({ question: "question-3" })).code).toBe("game_not_found");
});

test("a saved book keeps its questions, customers and bets, also beyond one page", async () => {
  const { book, question, bet, clock } = pool();
  for (let count = 0; count < 200; count++) bet("bob", "Eve", 10);
  const copy = await loadBookmaker(await book.save(), { clock });
  expect(copy.questions()).toEqual([book.findQuestion(question)]);
  expect(copy.customers()).toEqual(["ann", "bob", "cat"]);
  expect(copy.betsOn({ question })).toHaveLength(204);
});

test.each<[object, string]>([
  [{ answers: ["Dan"] }, "2 to 32 answers"],
  [{ answers: ["Dan", "dan "] }, "there twice"],
  [{ odds: "tote" }, '"pool", "moving", or a list'],
  [{ odds: [2, 2] }, "must have 3 numbers"],
  [{ odds: [3, 3, 3.01] }, "sure win"],
  [{ closesAt: "2020-01-01T00:00Z" }, "has passed"],
])("a question with %j is not opened", (fields, words) => {
  const { book } = desk();
  expect(() => book.ask({ ...LATE, ...fields })).toThrow(words);
  expect(book.questions()).toEqual([]);
});
