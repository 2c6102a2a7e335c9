// What a new game may ask for, and which pricing it gets.

import { expect, test } from "vitest";
import { ROWS_MAX } from "../../src/kernel/base/units.ts";
import { DEFAULT_PRICING } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { Desk, deskWith, type Fields, market, match, prices, RESULT } from "../contract/desk.ts";
import { Bench, createGame, HOUR, START } from "../fixtures.ts";
import { atVersion, refused, told } from "../rules/edges.ts";
import { game, QUOTED } from "./games-desk.ts";

const commitments = (count: number) => Array.from({ length: count }, (_, at) => `${at}`.repeat(64));
const drawn = (parties = 2) => ({
  category: "virtual",
  draw: { commitments: commitments(parties), revealBy: START + HOUR },
});
const TWO_PLACES = { marketType: "outright", line: 8 };

test.each<[string, string, Partial<Fields<"createGame">>]>([
  ["one outcome", "outcomes", { outcomes: ["Red"] }],
  ["a line without a type", "line", { line: 4 }],
  ["a type that needs a fixture", "type", { marketType: "bothScore", outcomes: ["Yes", "No"] }],
  ["as many places as outcomes", "line", { marketType: "outright", line: 12 }],
  ["a draw for two places", "draw", { ...drawn(), ...TWO_PLACES }],
  ["a draw of five parties", "draw.commitments", drawn(5)],
  ["odds and a formula", "pricing.strategy", { pricing: { ...QUOTED, strategy: "ratio/pre" } }],
  ["odds and a commission", "pricing.commissionBp", { pricing: { ...QUOTED, commissionBp: 0 } }],
])("a game with %s is refused for its %s", (_, path, more) => {
  expect(new Desk().refusal("createGame", game(more))).toMatchObject({ code: "invalid_request", path });
});

test("a game has 32 outcomes at most", () => {
  const outcomes = Array.from({ length: 33 }, (_, at) => `Runner ${at}`);
  expect(new Bench().refuse({ ...createGame(), outcomes }, "invalid_request").path).toBe("outcomes");
});

test("four parties can draw the one winner of an outright", () => {
  expect(new Desk().answer("createGame", game({ ...drawn(4), marketType: "outright" }))).toBe("accepted");
});

test("outcomes must differ from version 2 on", () => {
  const twins = game({ outcomes: ["Red", "Red"], pricing: DEFAULT_PRICING });
  expect(new Desk(atVersion(1)).answer("createGame", twins)).toBe("accepted");
  expect(new Desk(atVersion(2)).refusal("createGame", twins)).toMatchObject({ path: "outcomes" });
});

test("a draw takes no quoted odds from version 3 on", () => {
  const quoted = game({ ...drawn(), pricing: QUOTED });
  expect(new Desk(atVersion(2)).answer("createGame", quoted)).toBe("accepted");
  expect(new Desk(atVersion(3)).refusal("createGame", quoted)).toMatchObject({ path: "pricing.odds" });
});

test.each([{ strategy: "quoted" }, { stakeMin: 100 }])("a pricing with %j needs version 2", (more) => {
  const pricing = { ...DEFAULT_PRICING, ...more };
  expect(new Desk(atVersion(1)).answer("createGame", game({ pricing }))).toBe("book_version");
});

test("a house that cannot pay the margin says what it has, also to a repeat", () => {
  const desk = new Desk({ openingBankroll: 999 });
  const refusal = refused(desk, "createGame", game({ pricing: { margin: 1_000 } }));
  expect(refusal).toEqual({ code: "house_underfunded", house: 999, margin: 1_000 });
});

test("a book that has used all ids opens no game", () => {
  const desk = new Desk();
  Object.defineProperty(stateOf.get(desk.book)!.games, "count", { value: ROWS_MAX });
  expect(desk.refusal("createGame", game())).toMatchObject({ message: "the book is full" });
});

test("the pricing of the rules can be sent as that of a game, which does not get their limit", () => {
  const desk = new Desk();
  const { pricing } = desk.book.rules();
  desk.accept("createGame", game({ pricing }));
  expect([pricing.marginMax, desk.game(1).pricing.marginMax]).toEqual([200_000, undefined]);
});

test("the pricing that a quoted game shows can be sent back", () => {
  const desk = new Desk();
  desk.accept("createGame", game({ pricing: QUOTED }));
  desk.accept("createGame", game({ pricing: { ...desk.game(1).pricing, ...QUOTED } }));
  expect(desk.game(2)).toMatchObject({ pricing: desk.game(1).pricing, priceVersion: 1 });
});

test("only a market that can push and is no pool has a chance of a push", () => {
  const pool = { type: "drawNoBet", pricing: { strategy: "tote", prior: [5_000, 5_000] } };
  const desk = deskWith(match([market("total", [1.9, 1.9], 2), RESULT, pool]));
  expect([1, 2, 3].map((id) => desk.game(id).pricing.pushBp)).toEqual([2_500, undefined, undefined]);
});

test("the limit of a fixture is for its quoted markets only", () => {
  const desk = deskWith(match([]));
  desk.accept("setMarginMax", { fixtureId: 1, marginMax: 70_000, reason: "A small match" });
  const byFormula = { type: "bothScore", pricing: { prior: [5_000, 5_000] } };
  desk.accept("putFixture", match([{ type: "1x2", pricing: QUOTED }, byFormula]));
  expect([1, 2].map((id) => desk.game(id).pricing.marginMax)).toEqual([70_000, undefined]);
});

test.each([
  [[1.5, 1.5, 1.5], undefined],
  [[1.5, 1.5, 1.51], expect.objectContaining({ path: "pricing.odds" })],
  [[1.1, 1.1, 1.105], expect.objectContaining({ path: "pricing.odds" })],
])("a book that refuses sure wins weighs the odds %j against two places, and their tick", (odds, refusal) => {
  const asked = game({ ...TWO_PLACES, pricing: { odds: prices(...odds) } });
  expect(new Desk({ refuseUnsafePricing: true }).refusal("createGame", asked)).toEqual(refusal);
});

test("the refusal of a sure win says where a stake must be split", () => {
  const pricing = { strategy: "ratio/post", virtualStake: 10_000, commissionBp: 500, margin: 100_000 };
  const asked = game({ outcomes: ["Yes", "No"], pricing });
  expect(new Desk({ refuseUnsafePricing: true }).refusal("createGame", asked)).toMatchObject({
    message: expect.stringMatching(/on opt1 in \d+ bets, then/),
  });
});

test("a drawn game keeps its times, and a suspension does not end its betting", () => {
  const desk = new Desk();
  const { gameId } = desk.accept("createGame", game(drawn()));
  expect(desk.answer("rescheduleGame", { gameId, reason: "Later" })).toBe("drawn_game");
  desk.accept("suspendGame", { gameId });
  expect(desk.book.draw(gameId)?.closing).toBeNull();
});

test("a new game is announced", () => {
  expect(told(new Desk(), "createGame", game())).toEqual(["bookChanged", "gameCreated"]);
});
