// @module-tag feature
// Margins that grow up to a limit.

import { expect, it } from "vitest";
import { gameId } from "../../src/index.ts";
import type { Desk } from "./desk.ts";
import { deskWith, type Market, match, prices, reason } from "./desk.ts";

const plain = (odds: number[], more = {}): Market => ({
  type: "1x2",
  pricing: { odds: prices(...odds), ...more },
});
const caps = (desk: Desk, id = 1) => desk.game(id).outcomes.map(({ cap }) => cap);

it("by default every price up to 10 takes 100.00, and every price up to 100 takes 10.00", () => {
  const desk = deskWith(match([plain([1.2, 10, 100])]));
  expect(desk.game(1).pricing).toMatchObject({ margin: 5_000, marginMax: 200_000 });
  expect(desk.answer("placeBet", desk.slip(1, 2, 10_000))).toBe("accepted");
  expect(desk.answer("placeBet", desk.slip(1, 3, 1_000))).toBe("accepted");
});

it("a bet doubles the margin until it is enough, and the house's statement shows that", () => {
  const desk = deskWith(match([plain([2, 3.5, 4])]));
  desk.place(1, 1, 5_000);
  expect(desk.game(1).pricing.margin).toBe(5_000);
  desk.place(1, 1, 15_001, "bob");
  expect(desk.game(1).pricing.margin).toBe(40_000);
  expect(desk.book.houseStatement().items.slice(0, 2)).toMatchObject([
    { cause: "margin", amount: -35_000, gameId: 1 },
    { cause: "welcome", userId: "bob" },
  ]);
  expect(desk.refusal("placeBet", desk.slip(1, 1, 180_000))).toEqual({
    code: "stake_above_cap",
    cap: 179_999,
  });
  desk.place(1, 1, 179_999);
  expect(desk.game(1).pricing.margin).toBe(200_000);
});

it("a margin of 0 becomes 1 before it doubles", () => {
  const desk = deskWith(match([plain([2, 3.5, 4], { margin: 0, marginMax: 1_000 })]));
  desk.place(1, 1, 100);
  expect(desk.game(1).pricing.margin).toBe(128);
});

it("caps count only with money that the house has, also when a new account's gift comes first", () => {
  const rules = { welcome: { amount: 50_000, stakeFirst: false } };
  const desk = deskWith(match([plain([2, 3.5, 4])]), { openingBankroll: 70_000, rules });
  expect(caps(desk)[0]).toBe(70_000);
  expect(desk.refusal("placeBet", desk.slip(1, 1, 20_001))).toEqual({ code: "stake_above_cap", cap: 20_000 });
  desk.place(1, 1, 20_000);
  expect([desk.book.totals().house, caps(desk)[0]]).toEqual([0, 0]);
});

it("a margin that a market or the rules name never grows, and neither does that of a game without a fixture", () => {
  const desk = deskWith(match([plain([2, 3.5, 4], { margin: 700 })]));
  desk.accept("createGame", {
    question: "Who?",
    category: "real",
    outcomes: ["A", "B"],
    pricing: { odds: prices(2, 1.8) },
  });
  desk.accept("setRules", { pricing: { margin: 900 }, reason });
  desk.accept("putFixture", match([plain([2, 3.5, 4])], { ref: "other" }));
  expect([1, 2, 3].map((id) => caps(desk, id)[0])).toEqual([700, 5_000, 900]);
});

it("a void grows the margin when the voided stake had covered other bets", () => {
  const desk = deskWith(match([{ type: "total", line: 10, pricing: { odds: prices(2, 2) } }]));
  const first = desk.place(1, 1, 4_000);
  desk.place(1, 2, 9_000);
  desk.accept("voidBet", { betId: first, reason });
  expect(desk.game(1).pricing.margin).toBe(10_000);
});

it("a trader moves the limit of a match, and later markets follow it", () => {
  const desk = deskWith(match([plain([2, 3.5, 4])]));
  desk.place(1, 1, 6_000);
  expect(desk.refusal("setMarginMax", { fixtureId: 1, marginMax: 9_999, reason })).toMatchObject({
    path: "marginMax",
  });
  desk.accept("setMarginMax", { fixtureId: 1, marginMax: 30_000, reason });
  desk.accept("putFixture", match([{ type: "bothScore", pricing: { odds: prices(2, 1.8) } }]));
  expect([caps(desk, 1)[0], caps(desk, 2)[0]]).toEqual([24_000, 30_000]);
  desk.accept("setMarginMax", { gameId: 2, marginMax: 5_000, reason });
  expect(desk.book.exposure(gameId(2))).toMatchObject({ margin: 5_000, marginMax: 5_000 });
});

it("only quoted games have a limit, and a drawn game cannot be quoted", () => {
  const desk = deskWith();
  const game = { question: "Who?", category: "virtual", outcomes: ["A", "B"] };
  expect(desk.refusal("createGame", { ...game, pricing: { marginMax: 9_000 } })).toMatchObject({
    path: "pricing.marginMax",
  });
  const draw = { commitments: ["a".repeat(64), "b".repeat(64)], revealBy: desk.now + 1 };
  expect(desk.refusal("createGame", { ...game, draw, pricing: { odds: prices(1.1, 9) } })).toMatchObject({
    path: "pricing.odds",
  });
});
