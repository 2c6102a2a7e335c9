// @module-tag feature
import { describe, expect, test } from "vitest";
import { DEFAULT_PRICING } from "../../src/index.ts";
import { type Desk, deskWith, GIFT, type Market, match, prices, reason, RESULT } from "../contract/desk.ts";
import { paced } from "../fixtures.ts";
import { atVersion, refused, told } from "./edges.ts";

const voiding = (betId: number, more = {}) => ({ betId, reason, ...more });
const exceeded = (excess: number) => ({ code: "margin_exceeded", excess });
const withMargin = (margin: number, marginMax: number): Market => ({
  ...RESULT,
  pricing: { ...RESULT.pricing, margin, marginMax },
});

describe.each([[3], [4]])("in a book of version %i", (version) => {
  /** Bob's stake of 1 000 on the away side covers most of what Alice's 1 100 on the home side would win. */
  function covered(marginMax: number, free = 10_000): Desk {
    const desk = deskWith(
      match([
        withMargin(3_000, 3_000),
        { type: "bothScore", pricing: { odds: prices(1.9, 1.9), margin: 1, marginMax } },
      ]),
      { version, openingBankroll: 2 * GIFT + 3_001 + free },
    );
    paced(desk.book, 1);
    desk.place(2, 2, 100, "bob");
    desk.place(2, 1, 200);
    return desk;
  }

  test("a void may raise the worst case to the game's limit, and beyond it only by force", () => {
    const desk = covered(179);
    expect(refused(desk, "voidBet", voiding(1))).toEqual(exceeded(1));
    desk.accept("voidBet", voiding(1, { force: true }));
    expect(desk.book.audit().items[0]).toMatchObject({
      before: { betId: 1, status: "open" },
      after: { refunded: 100, marginExceededBy: 1 },
    });
    const wider = covered(180);
    expect(told(wider, "voidBet", voiding(1))).toEqual([
      "balance refund",
      "betSettled",
      "bookChanged",
      "oddsChanged",
    ]);
    expect(wider.game(2).pricing.margin).toBe(180);
    expect(wider.book.audit().items[0]!.after).toEqual({ betId: 1, status: "void", refunded: 100 });
    expect(wider.book.audit().items[0]!.before).toEqual({ betId: 1, status: "open" });
    expect(wider.bet(1)).not.toHaveProperty("replacedBy");
  });

  test("after the result a void may cost what the limit has left, as far as the house has it", () => {
    const answerWith = (marginMax: number, spent: number) => {
      const desk = covered(marginMax);
      desk.record({ state: "final", score: [1, 1] });
      if (spent > 0) desk.accept("fundMultiples", { amount: desk.book.totals().house - spent, reason });
      const { house } = desk.book.totals();
      const { margin } = desk.game(2).pricing;
      const refusal = desk.refusal("voidBet", voiding(1));
      expect([desk.book.totals().house, desk.game(2).pricing.margin]).toEqual([
        refusal ? house : house - 100,
        margin,
      ]);
      return refusal;
    };
    expect([answerWith(179, 0), answerWith(180, 0)]).toEqual([exceeded(1), undefined]);
    expect([answerWith(500, 99), answerWith(500, 100), answerWith(500, 1)]).toEqual([
      exceeded(1),
      undefined,
      exceeded(52),
    ]);
  });

  test("corrected odds after the result pay the difference, and count in the day's sums once", () => {
    const desk = covered(500);
    desk.record({ state: "final", score: [1, 1] });
    expect(refused(desk, "voidBet", voiding(2, { odds: 40_100 }))).toEqual(exceeded(2));
    expect(told(desk, "voidBet", voiding(2, { odds: 40_000 }))).toEqual([
      "balance adjustment",
      "betPlaced",
      "betSettled",
      "betSettled",
      "bookChanged",
      "oddsChanged",
    ]);
    expect(desk.book.audit().items[0]).toMatchObject({
      before: { odds: 1.9 },
      after: { odds: 4, replacedBy: 3 },
    });
    expect(desk.bet(3)).toMatchObject({ status: "won", payout: 800, replaces: 2 });
    expect(desk.book.results.table()).toMatchObject([
      { result: 600, staked: 200, bets: 1 },
      { result: -100, staked: 100, bets: 1 },
    ]);
    desk.accept("voidBet", voiding(3));
    expect([desk.gain(), desk.book.results.table().length]).toEqual([0, 1]);
  });

  test("corrected odds must be on the ladder, and a pool has none", () => {
    const desk = covered(500);
    for (const odds of [0, 10_000, 20_050])
      expect(refused(desk, "voidBet", voiding(1, { odds }))).toEqual({ code: "invalid_odds", tick: 100 });
    const { gameId } = desk.accept("createGame", {
      question: "?",
      category: "real",
      outcomes: ["a", "b"],
      pricing: { strategy: "tote", margin: 0 },
    });
    const { bet } = desk.accept("placeBet", desk.slip(gameId, 1, 100, { accept: "any" }));
    expect(refused(desk, "voidBet", voiding(bet.id, { odds: 20_000 }))).toEqual({
      code: "wrong_status",
      gameStatus: "open",
    });
  });
});

test.each([
  [1, "wrong_status"],
  [2, "accepted"],
] as const)("a void after the result, in a book of version %i, is %s", (version, answer) => {
  const desk = deskWith(undefined, atVersion(version));
  desk.accept("createGame", {
    question: "?",
    category: "real",
    outcomes: ["a", "b"],
    pricing: DEFAULT_PRICING,
  });
  desk.place(1, 1, 100);
  desk.accept("closeGame", { gameId: 1 });
  desk.accept("settleGame", { gameId: 1, winner: "opt1" });
  expect(desk.answer("voidBet", voiding(1))).toBe(answer);
});
