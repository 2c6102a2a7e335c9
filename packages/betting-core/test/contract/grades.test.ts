// @module-tag feature
// Types of market, their grades, and what a grade pays.

import { gradedBets } from "@quorumbook/test-support/graded-bets";
import { describe, expect, it } from "vitest";
import { type Facts, gameId, type MarketKind, outcomePosition } from "../../src/index.ts";
import { paidFor } from "../../src/kernel/settlement/grade.ts";
import { gradeMarket } from "../../src/markets/grade-market.ts";
import { kindFault, normalKind } from "../../src/markets/market-kind.ts";
import { MARKET_TYPES } from "../../src/kernel/games/market-kind.ts";
import { outcomeNames } from "../../src/markets/market-names.ts";
import { deskWith, FIRST_HALF, MARGIN, market, match, race, reason } from "./desk.ts";
import { naiveGrades, naivePaid } from "./naive-grades.ts";

describe("the grader", () => {
  it("grades and pays the 200 example bets, alone and in a book", () => {
    expect(gradedBets()).toHaveLength(200);
    for (const row of gradedBets()) {
      const { stake, payoutAgreed, deduction, facts } = row;
      const kind = normalKind({ ...row, ...(row.line !== undefined && { line: row.line * 4 }) });
      const fixture = row.type === "outright" ? race(12, []) : match([]);
      const odds = outcomeNames(kind, fixture.participants).map(() =>
        Math.ceil((payoutAgreed * 10_000) / stake),
      );
      const position = outcomePosition(row.outcome);
      const grade = gradeMarket(kind, facts, odds.length)?.[position] ?? null;
      expect({ ...row, grade, paid: grade && paidFor(grade, stake, payoutAgreed, deduction) }).toEqual(row);

      const markets = [{ ...kind, pricing: { odds, tick: 1, margin: payoutAgreed } }];
      const desk = deskWith({ ...fixture, markets });
      desk.place(1, position + 1, stake);
      if (deduction !== undefined)
        desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt12", deduction, reason });
      expect(desk.record(facts).paid).toBe(row.paid ?? 0);
      expect({ ...row, grade: desk.bet(1).grade ?? null, paid: desk.bet(1).payout }).toEqual(row);
      expect(desk.gain()).toBe((row.paid ?? 0) - stake);
    }
  });

  it("agrees with naive rules for all lines up to 4 and all scores up to 5-5, played out or abandoned", () => {
    const lines = Array.from({ length: 33 }, (_, at) => at - 16);
    const kinds = MARKET_TYPES.flatMap((type): MarketKind[] => [
      { type },
      ...lines.map((line) => ({ type, line })),
    ])
      .flatMap((kind) => [normalKind(kind), normalKind({ ...kind, period: "firstHalf" })])
      .filter(
        (kind) => kind.type !== "outright" && kind.type !== "winner" && kindFault(kind, 2) === undefined,
      );
    const allFacts = Array.from({ length: 36 }, (_, at): Facts[] => {
      const score = [at % 6, Math.floor(at / 6)] as const;
      const halfTime = [score[0] % 3, score[1] % 2] as const;
      return [
        { state: "final", score, halfTime },
        { state: "abandoned", score, halfTime },
        { state: "abandoned", score },
        { state: "halfTime", halfTime },
      ];
    }).flat();
    expect(kinds).toHaveLength(133);
    for (const kind of kinds) {
      const { length } = outcomeNames(kind, ["H", "A"]);
      const differing = allFacts.filter(
        (facts) => gradeMarket(kind, facts, length)?.join() !== naiveGrades(kind, facts, length)?.join(),
      );
      expect(differing, JSON.stringify(kind)).toEqual([]);
    }
  });

  it("is exact for the largest stakes at the longest odds", () => {
    for (let stake = 99_999_999_950; stake <= 100_000_000_000; stake++) {
      const payout = Number(naivePaid("won", BigInt(stake), 9_999_900n, 0n));
      for (const grade of ["won", "halfWon", "31/32"] as const) {
        expect(BigInt(paidFor(grade, stake, payout, 5))).toBe(
          naivePaid(grade, BigInt(stake), 9_999_900n, 5n),
        );
      }
    }
  });
});

describe("a market", () => {
  it.each([
    ["1x2", undefined, "Result", "H,Draw,A", 0],
    ["doubleChance", undefined, "Double chance", "H or draw,H or A,Draw or A", 0],
    ["drawNoBet", undefined, "Draw no bet", "H,A", 2500],
    ["total", 2.5, "Total 2.5", "Over 2.5,Under 2.5", 0],
    ["total", 3, "Total 3", "Over 3,Under 3", 2500],
    ["total", 999.75, "Total 999.75", "Over 999.75,Under 999.75", 1250],
    ["handicap", -0.25, "Handicap -0.25", "H -0.25,A +0.25", 1250],
    ["handicap", 1.5, "Handicap +1.5", "H +1.5,A -1.5", 0],
    ["handicap", 0, "Handicap 0", "H 0,A 0", 2500],
    ["europeanHandicap", -1, "European handicap -1", "H -1,Draw -1,A +1", 0],
    ["bothScore", undefined, "Both score", "Yes,No", 0],
    ["correctScore", 1, "Correct score", "0-0,0-1,1-0,1-1,Any other", 0],
    [
      "halfFull",
      undefined,
      "Half-time / full-time",
      "H / H,H / Draw,H / A,Draw / H,Draw / Draw,Draw / A,A / H,A / Draw,A / A",
      0,
    ],
    ["outright", undefined, "Winner", "H,A", 0],
  ])("of type %s with line %s asks %s", (type, line, title, labels, pushBp) => {
    const odds = labels.split(",").map(() => 1.2);
    const game = deskWith(match([market(type, odds, line)], { participants: ["H", "A"] })).game(1);
    expect(game).toMatchObject({ question: `H – A: ${title}`, type, fixtureId: 1, category: "real" });
    expect(game.outcomes.map(({ label }) => label).join()).toBe(labels);
    expect(game.pricing.pushBp ?? 0).toBe(pushBp);
    expect(game.places).toBe(type === "doubleChance" ? 2 : undefined);
  });

  it("names its period and its places", () => {
    expect(deskWith(match([FIRST_HALF])).game(1).question).toBe("Arsenal – Chelsea: Result, first half");
    expect(deskWith(race(3, [market("outright", [1.4, 1.4, 1.4], 2)])).game(1)).toMatchObject({
      question: "Derby: Top 2",
      places: 2,
    });
  });

  it.each([
    ["1x2", 1],
    ["total", undefined],
    ["total", 0],
    ["total", 1000],
    ["handicap", undefined],
    ["handicap", -100],
    ["europeanHandicap", 0],
    ["europeanHandicap", 0.5],
    ["correctScore", 5],
    ["outright", 2],
  ])("of type %s refuses the line %s", (type, line) => {
    expect(deskWith().refusal("putFixture", match([market(type, [1.9, 1.9], line)]))).toMatchObject({
      code: "invalid_request",
      path: expect.stringMatching(/line$/),
    });
  });

  it("refunds half of a half-lost stake, pays a half-won bet, and names no winner", () => {
    const desk = deskWith(match([market("handicap", [2.05, 2.05], -0.25)]));
    desk.place(1, 1, 1000);
    desk.place(1, 2, 1000, "bob");
    desk.record({ state: "final", score: [1, 1] });
    expect([desk.bet(1).status, ...desk.statement()]).toEqual(["lost", "stake -1000", "refund 500"]);
    expect([desk.bet(2).status, ...desk.statement("bob")]).toEqual(["won", "stake -1000", "payout 1525"]);
    const { winner, winners, push, grades } = desk.game(1);
    expect({ winner, winners, push, grades }).toEqual({ grades: ["halfLost", "halfWon"] });
  });
});

describe("a result by hand, with two places", () => {
  function closedRace() {
    const desk = deskWith();
    const { pricing } = market("outright", [1.9, 1.9, 1.9, 1.9]);
    desk.accept("createGame", {
      question: "Top 2",
      category: "real",
      outcomes: ["A", "B", "C", "D"],
      marketType: "outright",
      line: 8,
      pricing,
    });
    for (const [outcome, stake] of [
      [1, 70_000],
      [2, 40_000],
      [3, 333],
    ] as const)
      desk.place(1, outcome, stake);
    desk.place(1, 2, desk.game(1).outcomes[1]!.cap);
    expect(desk.answer("cashOut", { actor: "alice", betId: 3, price: 1, accept: "any" })).toBe("no_cash_out");
    desk.accept("closeGame", { gameId: 1 });
    return desk;
  }
  const given = (grades: string) => ({ grades: grades.split(" ") });

  it.each([
    [{ winners: ["opt1", "opt2"] }, "won won lost lost"],
    [{ winners: ["opt1", "opt2", "opt4"] }, "2/3 2/3 lost 2/3"],
    [{ winners: ["opt1", "opt2", "opt3", "opt4"] }, "1/2 1/2 1/2 1/2"],
    [{ push: true as const }, "void void void void"],
    [given("won 2/4 1/2 lost"), "won 1/2 1/2 lost"],
    [given("lost lost lost lost"), "lost lost lost lost"],
    [given("31/32 lost lost won"), "31/32 lost lost won"],
    [given("halfWon halfWon halfLost halfLost"), "halfWon halfWon halfLost halfLost"],
  ])("%j gives %s, as its preview says", (verdict, grades) => {
    const desk = closedRace();
    const preview = desk.book.previewResult("settleGame", gameId(1), verdict);
    const { paid, bookResult } = desk.accept("settleGame", { gameId: 1, ...verdict });
    expect(preview).toMatchObject({ paid, bookResult, ...given(grades) });
    expect(desk.game(1)).toMatchObject(given(grades));
    expect(desk.gain() + bookResult).toBe(0);
    expect(desk.gain()).toBeLessThanOrEqual(MARGIN);
  });

  it.each([
    { winner: "opt1" },
    ...[
      "won won won lost",
      "won won lost",
      "won void lost lost",
      "1/2 1/3 lost lost",
      "won 1/2 1/2 1/2",
      "1/33 lost lost lost",
      "3/2 lost lost lost",
      "0/2 lost lost lost",
      "first lost lost lost",
      "halfWon halfLost halfLost halfLost",
      "halfWon halfWon lost lost",
    ].map(given),
  ])("%j is refused", (verdict) => {
    expect(closedRace().answer("settleGame", { gameId: 1, ...verdict })).toBe("invalid_request");
  });

  it("grades a withdrawn outcome void", () => {
    const desk = closedRace();
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt4", reason });
    expect(
      desk.mending("settleGame", { gameId: 1, ...given("won won lost lost") }, given("won won lost void")),
    ).toEqual(["invalid_request", "accepted"]);
    expect(desk.game(1).winners).toEqual(["opt1", "opt2"]);
  });
});
