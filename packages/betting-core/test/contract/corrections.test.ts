// @module-tag feature
// Late withdrawals, voids and corrected odds.

import { describe, expect, it } from "vitest";
import { rule4Deduction } from "../../src/kernel/settlement/deduction.ts";
import { START } from "../fixtures.ts";
import { type Desk, deskWith, market, match, prices, RESULT, race, reason, TOTAL } from "./desk.ts";

const HOME_WIN = { state: "final", score: [3, 0] } as const;

describe("a late withdrawal", () => {
  const withdrawal = (outcome: number, deduction: number | "rule4") => ({
    gameId: 1,
    outcome: `opt${outcome}`,
    deduction,
    reason,
  });

  it("by rule 4 takes 5 percent less beyond each limit of the table", () => {
    const limits = prices(
      1.11,
      1.18,
      1.25,
      1.3,
      1.4,
      1.53,
      1.61,
      1.8,
      1.95,
      2.2,
      2.5,
      2.75,
      3.25,
      4,
      5,
      6.5,
      10,
      15,
    );
    for (const [row, limit] of limits.entries()) {
      expect([rule4Deduction(limit), rule4Deduction(limit + 1)]).toEqual([90 - 5 * row, 85 - 5 * row]);
    }
  });

  it.each([
    [4, 9, 25, 7000],
    [2, 2.25, 45, 1687],
  ])("of a %d favourite cuts a win at %d by %i percent, to %i", (favourite, odds, deduction, payout) => {
    const desk = deskWith(race(3, [market("outright", [favourite, odds, 5])]));
    desk.place(1, 2, 1000);
    desk.accept("withdrawOutcome", withdrawal(1, "rule4"));
    expect(desk.game(1)).toMatchObject({
      status: "suspended",
      outcomes: [{ deduction, odds: null }, {}, {}],
    });
    desk.record({ state: "final", order: [[2]] });
    expect(desk.bet(1)).toMatchObject({ deduction, payout, potentialPayout: 1000 * odds });
    expect(desk.game(1)).toMatchObject({ winner: "opt2", grades: ["void", "won", "lost"] });
  });

  it("adds to earlier deductions up to 90 percent, and spares later bets", () => {
    const desk = deskWith(race(4, [market("outright", [3, 3, 3, 3])]));
    desk.place(1, 1, 1000);
    for (const outcome of [3, 4]) {
      desk.accept("withdrawOutcome", withdrawal(outcome, 50));
      desk.accept("resumeGame", { gameId: 1, keepPrices: true });
      desk.place(1, 1, 1000);
    }
    desk.record({ state: "final", order: [[1]] });
    expect([1, 2, 3].map((id) => desk.bet(id).payout)).toEqual([1200, 2000, 3000]);
  });

  it("is refused in the documented order, with the margin tested after the deduction", () => {
    const desk = deskWith(
      race(3, [market("outright", [2, 3, 5], 1, 1000), market("outright", [1.2, 1.4, 2], 2)]),
    );
    desk.place(1, 1, 1000);
    desk.place(1, 2, 1000);
    desk.accept("voidGame", { gameId: 2, reason });
    expect(
      desk.mending(
        "withdrawOutcome",
        { ...withdrawal(4, 7), gameId: 9 },
        { gameId: 2 },
        { outcome: "opt1" },
        { gameId: 1 },
        { deduction: 95 },
        { deduction: 45 },
        { deduction: 50 },
      ),
    ).toEqual([
      "game_not_found",
      "unknown_outcome",
      "wrong_status",
      "invalid_request",
      "invalid_request",
      "margin_exceeded",
      "accepted",
    ]);
  });

  it.each(
    Object.entries({
      "in a match market": match([RESULT]),
      "without odds": race(3, [market("outright", [0, 2, 2])]),
      "under lmsr": race(3, [{ type: "outright", pricing: { strategy: "lmsr", prior: [4000, 3000, 3000] } }]),
    }),
  )("by rule 4 is invalid %s", (_, fixture) => {
    expect(deskWith(fixture).answer("withdrawOutcome", withdrawal(1, "rule4"))).toBe("invalid_request");
  });
});

/** Bet 1 covers bet 2: without it, a home win costs 1000 more than the margin. */
function coveredBets(): Desk {
  const desk = deskWith(match([market("drawNoBet", [2, 2], undefined, 1000)]));
  desk.place(1, 2, 1000, "bob");
  desk.now++;
  desk.place(1, 1, 2000);
  return desk;
}

describe("voiding", () => {
  it("takes the bets from one moment up to another, and tests the margin for all together", () => {
    const desk = coveredBets();
    const span = { gameId: 1, from: START, reason };
    expect(desk.refusal("voidBets", { ...span, until: START + 1 })).toEqual({
      code: "margin_exceeded",
      excess: 1000,
    });
    expect(desk.accept("voidBets", span)).toMatchObject({ voided: 2, refunded: 3000 });
    expect(desk.accept("voidBets", span)).toMatchObject({ voided: 0, refunded: 0 });
  });

  it("takes 1000 bets at most", () => {
    const desk = deskWith(match([TOTAL]));
    for (; desk.now <= START + 1000; desk.now++) desk.place(1, 1, 10);
    expect(
      desk.mending("voidBets", { gameId: 9, from: START, reason }, { gameId: 1 }, { from: START + 1 }),
    ).toEqual(["game_not_found", "invalid_request", "accepted"]);
    expect(desk.gain()).toBe(-10);
  });

  it("after the result is one adjustment, within the margin unless forced", () => {
    const desk = coveredBets();
    desk.record(HOME_WIN);
    expect(desk.mending("voidBet", { betId: 1, reason }, { force: true })).toEqual([
      "margin_exceeded",
      "accepted",
    ]);
    expect(JSON.stringify(desk.book.audit().items[0]?.after)).toContain("1000");
    desk.accept("voidBet", { betId: 2, reason });
    expect(desk.statement()).toEqual(["stake -2000", "payout 4000", "adjustment -2000"]);
    expect(desk.statement("bob")).toEqual(["stake -1000", "adjustment 1000"]);
  });

  it.each(["facts", "hand"])(
    "after the result lets a correction by %s exceed the margin, on record",
    (by) => {
      const desk = coveredBets();
      desk.record({ state: "final", score: [0, 1] });
      desk.accept("voidBet", { betId: 1, reason });
      const { bookResult } =
        by === "facts"
          ? desk.record(HOME_WIN, { reason })
          : desk.accept("resettleGame", { gameId: 1, winner: "opt1", reason });
      expect(bookResult).toBe(-2000);
      expect(desk.book.audit().items[0]?.after).toMatchObject({ marginExceededBy: 1000 });
    },
  );

  it("after the result is refused in a pool", () => {
    const desk = deskWith(match([{ ...TOTAL, pricing: { strategy: "tote", prior: [5000, 5000] } }]));
    desk.place(1, 1, 100);
    desk.record(HOME_WIN);
    expect(desk.answer("voidBet", { betId: 1, reason })).toBe("wrong_status");
    expect(desk.answer("voidBets", { gameId: 1, from: START, reason })).toBe("wrong_status");
  });

  it("of a game can be undone, by adjustments", () => {
    const desk = coveredBets();
    desk.accept("voidGame", { gameId: 1, reason });
    expect(desk.mending("resettleGame", { gameId: 1, winner: "opt1", reason }, { voided: true })).toEqual([
      "wrong_status",
      "accepted",
    ]);
    expect(desk.statement("bob")).toEqual(["stake -1000", "refund 1000", "adjustment -1000"]);
    expect(desk.gain()).toBe(2000);
  });
});

describe("corrected odds", () => {
  it.each(["before", "after"])("%s the result make a new bet, whatever the customer's terms", (when) => {
    const desk = coveredBets();
    desk.accept("setTerms", { userId: "alice", stakeMax: 0, reason });
    if (when === "after") desk.record(HOME_WIN);
    desk.accept("voidBet", { betId: 2, odds: 15_000, reason });
    if (when === "before") desk.record(HOME_WIN);
    expect(desk.bet(2)).toMatchObject({ status: "void", replacedBy: 3 });
    expect(desk.bet(3)).toMatchObject({ status: "won", replaces: 2, payout: 3000 });
    expect(desk.gain()).toBe(1000);
  });

  it("are refused in the documented order", () => {
    const desk = deskWith(match([TOTAL, RESULT]));
    for (const game of [2, 1]) desk.place(game, 1, 1000);
    desk.accept("voidGame", { gameId: 2, reason });
    expect(
      desk.mending(
        "voidBet",
        { betId: 9, odds: 9_000_001, reason },
        { betId: 1 },
        { betId: 2 },
        { odds: 9_000_000 },
        { force: true },
      ),
    ).toEqual(["bet_not_found", "wrong_status", "invalid_odds", "margin_exceeded", "accepted"]);
  });
});
