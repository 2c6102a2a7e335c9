// @module-tag feature
// An import with guessed prices replaces an earlier guess, and never anybody's own prices.
import { expect, test } from "vitest";
import { deskWith, KICK_OFF, market, match, prices, reason, RESULT, TOTAL } from "./desk.ts";
import { MODEL, oddsOf } from "./live-desk.ts";

const guess = { unknownSides: [2] };
const GUESSED = { ...MODEL, guessed: true };
const NEXT = { expectedGoals: [1, 1], guessed: true } as const;

test.each([
  ["model", { model: MODEL }],
  ["model", { model: { from: [{ type: "1x2", odds: prices(2, 3.5, 4) }], guessed: true } }],
  ["guess.unknownSides", { guess: { unknownSides: [2, 1] } }],
])("a guess is refused for its %s: %j", (path, more) => {
  expect(deskWith().refusal("putFixture", match([], { guess, ...more }))).toMatchObject({ path });
});

test("the rule refuseGuessedPrices refuses guessed quotes and models", () => {
  const desk = deskWith();
  desk.accept("setRules", { refuseGuessedPrices: true, reason });
  expect(desk.refusal("putFixture", match([RESULT], { guess }))).toMatchObject({ path: "guess" });
  expect(desk.refusal("putFixture", match([], { model: GUESSED }))).toMatchObject({ path: "model" });
});

test("a guessed model takes the goals of a new guess, and keeps its overround", () => {
  const desk = deskWith(match([], { model: { ...GUESSED, overroundBp: 2_000 }, guess }));
  desk.accept("putFixture", match([], { model: NEXT, guess }));
  expect(desk.book.fixture(1)).toMatchObject({ model: { ...NEXT, overroundBp: 2_000 }, guess });
});

test.each([
  ["it is a person's", MODEL, { model: NEXT, guess }],
  ["the import is no guess", GUESSED, { model: NEXT }],
  ["the guess has none", GUESSED, { guess }],
])("a model stays if %s", (_, model, more) => {
  expect(deskWith(match([], { model })).accept("putFixture", match([], more)).result).toBe("same");
});

test("guessed quotes follow each new guess, and a person's follow none", () => {
  const desk = deskWith(match([RESULT, TOTAL], { guess }));
  desk.accept("setPrices", { gameId: 2, odds: prices(1.5, 2.5) });
  for (const draw of [3.5, 3.2, 3]) {
    desk.accept("putFixture", match([market("1x2", [2, draw, 4]), TOTAL], { guess }));
    expect(oddsOf(desk, 1)).toEqual([2, draw, 4]);
    expect(oddsOf(desk, 2)).toEqual([1.5, 2.5]);
  }
  expect(desk.book.fixture(1)?.guess).toEqual(guess);
  desk.accept("setPrices", { gameId: 1, odds: prices(2, 3, 3) });
  expect(desk.book.fixture(1)?.guess).toBeUndefined();
});

test("odds that move with the stakes are no guess", () => {
  const desk = deskWith(match([{ ...TOTAL, pricing: { prior: [5_000, 5_000] } }], { guess }));
  expect(desk.book.fixture(1)?.guess).toBeUndefined();
});

test("a guess moves no price from the start on, and leaves no mark after the result", () => {
  const desk = deskWith(match([RESULT], { model: GUESSED, guess, inPlay: true }));
  desk.tick(KICK_OFF);
  expect(desk.accept("putFixture", match([market("1x2", [2, 3, 4])], { model: NEXT, guess })).result).toBe(
    "same",
  );
  desk.record({ state: "final", score: [1, 0] });
  expect(desk.book.fixture(1)?.guess).toBeUndefined();
  const { games } = desk.book.digestParts();
  desk.accept("putFixture", match([], { guess: { unknownSides: [] } }));
  expect(desk.book.digestParts().games).toBe(games);
});

test("a person's model that only looks like a guess is marked as their own, from version 4 on", () => {
  const marks = [3, 4].map((version) => {
    const desk = deskWith(match([]), { version });
    desk.accept("setModel", { fixtureId: 1, model: { ...MODEL, overroundBp: 1_500 } });
    return desk.book.fixture(1)?.model?.guessed;
  });
  expect(marks).toEqual([undefined, false]);
});
