// @module-tag feature
import { describe, expect, it } from "vitest";
import { type Command, createBook, type Entry, minorUnits } from "@quorumbook/betting-core";
import { sumsOf } from "../../src/operator/report/report-of-copy.ts";

/** Two customers bet on the 1st. One wins and withdraws all on the 2nd. The result is corrected on the 3rd. */
function bookWithDebt(version = 2) {
  const book = createBook({
    openingBankroll: minorUnits(1e6),
    rules: { welcome: { amount: minorUnits(1000), stakeFirst: false } },
  });
  const on = (time: string, type: string, fields: object) => {
    const entry = { index: book.index + 1, at: Date.parse(`2030-03-${time}Z`), version };
    expect(book.apply({ type, actor: "admin", ...fields } as Command, entry as Entry).outcome.status).toBe(
      "accepted",
    );
  };
  const pricing = { odds: [19_000, 19_000] };
  const bet = { gameId: 1, odds: 19_000, accept: "exact" };
  on("01T10:00", "createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing });
  on("01T10:00", "placeBet", { ...bet, actor: "2", outcome: "opt1", stake: 1000 });
  on("01T23:30", "placeBet", { ...bet, actor: "10", outcome: "opt2", stake: 500 });
  on("02T10:00", "closeGame", { gameId: 1 });
  on("02T10:00", "settleGame", { gameId: 1, winner: "opt1" });
  on("02T11:00", "withdraw", { actor: "2", amount: 1900 });
  on("03T10:00", "resettleGame", { gameId: 1, winner: "opt2", reason: "Wrong result" });
  const report = (query: object) => sumsOf(book, { by: "day", index: book.index, timeZone: "UTC", ...query });
  return { book, on, report };
}

describe("a report", () => {
  it("has each day's movements, and the funds and debts at its end", () => {
    const { on, report } = bookWithDebt();
    on("05T10:00", "writeOff", { userId: "2", reason: "Not collectable" });
    expect(report({})).toMatchObject([
      { key: "2030-03-01", bets: 2, turnover: 1500, result: 1500, gifts: 2000, customerFunds: 500, debts: 0 },
      { key: "2030-03-02", payouts: 1900, result: -1900, withdrawals: 1900, customerFunds: 500 },
      { key: "2030-03-03", corrections: -950, result: 950, customerFunds: 1450, debts: 1900 },
      { key: "2030-03-05", writeOffs: 1900, result: 0, customerFunds: 1450, debts: 0 },
    ]);
  });

  it("keeps the settled result, the open stakes and credits apart", () => {
    const { on, report } = bookWithDebt(7);
    on("05T10:00", "creditCustomer", { userId: "10", amount: 70, reason: "A complaint" });
    expect(report({})).toMatchObject([
      { settledResult: 0, openStakes: 1500 },
      { settledResult: -400, openStakes: 0 },
      { settledResult: 950, openStakes: 0 },
      { credits: 70, writeOffs: 0, deposits: 0, settledResult: 0, customerFunds: 1520 },
    ]);
    expect(report({ by: "match", from: "2030-03-02" })).toMatchObject([
      { settledResult: 550, openStakes: 0 },
    ]);
    expect(report({ by: "match", from: "2030-03-04" })).toEqual([]);
  });

  it("groups by match and by customer", () => {
    const { report } = bookWithDebt();
    expect(report({ by: "match" })).toMatchObject([
      { key: "game 1", name: "Rain?", turnover: 1500, result: 550 },
    ]);
    expect(report({ by: "customer" })).toMatchObject([
      { key: "2", result: 1000, customerFunds: 0, debts: 1900 },
      { key: "10", result: -450, customerFunds: 1450, debts: 0 },
    ]);
  });

  it("counts multiples as betting, and gives them one row among the matches", () => {
    const { on, report } = bookWithDebt(3);
    const legs = [2, 3].map((gameId) => {
      const markets = [{ type: "bothScore", pricing: { odds: [20_000, 17_000] } }];
      const fixture = {
        ref: `m-${gameId}`,
        competition: "Cup",
        participants: [`A${gameId}`, `B${gameId}`],
        markets,
      };
      on("04T10:00", "putFixture", { ...fixture, startsAt: Date.parse("2030-04-01") });
      return { picks: [{ gameId, outcome: "opt1" }], odds: 20_000 };
    });
    on("04T10:00", "fundMultiples", { amount: 10_000, reason: "A fund" });
    on("04T10:00", "placeMultiple", { actor: "10", stake: 100, accept: "exact", legs });
    expect(report({ from: "2030-03-04" })).toMatchObject([
      { bets: 1, turnover: 100, result: 100, writeOffs: 0 },
    ]);
    expect(report({ by: "match" })).toMatchObject([{ name: "Multiples", turnover: 100 }, { key: "game 1" }]);
  });

  it("counts days in the given time zone, and carries earlier funds into the period", () => {
    const period = { from: "2030-03-02", to: "2030-03-02", timeZone: "Europe/Rome" };
    expect(bookWithDebt().report(period)).toMatchObject([{ bets: 1, turnover: 500, customerFunds: 500 }]);
  });

  it.each(["day", "match", "customer"])("by %s is the same later, at the same log index", (by) => {
    const { book, on, report } = bookWithDebt();
    const { index } = book;
    const first = report({ by });
    on("03T11:00", "resettleGame", { gameId: 1, push: true, reason: "Not measured" });
    expect(report({ by })).not.toEqual(first);
    expect(report({ by, index })).toEqual(first);
  });
});
