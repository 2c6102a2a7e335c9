// @module-tag feature
// The rules `refuseGuessedPrices` and `refuseImplausibleOdds`.

import { expect, test } from "vitest";
import { Desk, deskWith, match } from "../contract/desk.ts";
import { lead, MODEL } from "../contract/live-desk.ts";
import { atVersion, refused, restored } from "./edges.ts";

const reason = "A test";
const GUESS = { ...MODEL, guessed: true };
const UNMARKED = { ...MODEL, overroundBp: 1500 };
const BY_MODEL = [{ type: "1x2", pricing: {} }] as const;
const quoted = (...odds: number[]) => match([{ type: "1x2", pricing: { odds } }]);

function deskThat(rule: "refuseGuessedPrices" | "refuseImplausibleOdds"): Desk {
  const desk = new Desk();
  desk.accept("setRules", { [rule]: true, reason });
  return desk;
}

test("a guess keeps its mark in the audit log and in a snapshot, and needs version 4", async () => {
  const desk = deskWith(match([...BY_MODEL], { model: GUESS }));
  expect((await restored(desk)).fixture(1)?.model?.guessed).toBe(true);
  expect(desk.book.audit().items[0]?.after).toMatchObject({ guessed: "true" });
  expect(new Desk(atVersion(3)).answer("putFixture", match([], { model: GUESS }))).toBe("book_version");
});

test.each([
  [GUESS, "invalid_request"],
  [UNMARKED, "invalid_request"],
  [{ ...GUESS, overroundBp: 300 }, "invalid_request"],
  [{ ...UNMARKED, guessed: false }, "accepted"],
  [{ ...MODEL, overroundBp: 1501 }, "accepted"],
])("a book that refuses guesses answers the import of %j with %s", (model, answer) => {
  expect(deskThat("refuseGuessedPrices").answer("putFixture", match([...BY_MODEL], { model }))).toBe(answer);
});

test("a person's model is no guess unless they say so, whatever its overround", () => {
  const desk = deskThat("refuseGuessedPrices");
  desk.accept("putFixture", match([]));
  expect(refused(desk, "setModel", { fixtureId: 1, model: GUESS })).toMatchObject({
    code: "invalid_request",
  });
  desk.accept("setModel", { fixtureId: 1, model: UNMARKED });
  expect(desk.book.fixture(1)?.model?.guessed).toBe(false);
});

test("the rule suspends the guesses that the book has, until a market gets other prices or the rule ends", () => {
  const markets = [
    ...BY_MODEL,
    { type: "bothScore", pricing: {} },
    { type: "drawNoBet", pricing: {} },
  ] as const;
  const desk = deskWith(match([...markets], { model: GUESS }));
  lead(desk);
  desk.accept("setPrices", { gameId: 3, odds: [15_000, 25_000] });
  const rule = (refuseGuessedPrices: boolean) => {
    desk.accept("setRules", { refuseGuessedPrices, reason });
    lead(desk);
    return desk.statuses();
  };
  expect(rule(true)).toEqual(["suspended", "suspended", "open"]);
  desk.answer("resumeGame", { gameId: 1 });
  desk.accept("setPrices", { gameId: 2, odds: [19_000, 19_000] });
  expect(desk.statuses()).toEqual(["suspended", "open", "open"]);
  expect(desk.refusal("putFixture", match([{ type: "doubleChance", pricing: {} }]))).toMatchObject({
    path: "markets.0.pricing",
  });
  expect(rule(false)).toEqual(["open", "open", "open"]);
  rule(true);
  desk.accept("setModel", { fixtureId: 1, model: MODEL });
  lead(desk);
  expect(desk.statuses()).toEqual(["open", "open", "open"]);
});

test.each([
  [[15_000, 15_000, 15_000], "accepted"],
  [[15_000, 15_000, 14_900], "invalid_request"],
  [[20_000, 50_000, 50_000], "accepted"],
  [[20_000, 50_000, 50_100], "invalid_request"],
  [[200_000, 0, 50_000], "accepted"],
])("every way in answers the odds %j with %s, and takes them without the rule", (odds, answer) => {
  const answersOf = (desk: Desk) => {
    desk.accept("putFixture", quoted(20_000, 35_000, 38_000));
    return [
      desk.answer("putFixture", { ...quoted(...odds), ref: "other" }),
      desk.answer("putFixture", { ...quoted(...odds), updatePrices: true }),
      desk.answer("setPrices", { gameId: 1, odds }),
      desk.answer("createGame", {
        question: "Who?",
        category: "real",
        outcomes: ["A", "B", "C"],
        pricing: { odds },
      }),
    ];
  };
  expect(answersOf(deskThat("refuseImplausibleOdds"))).toEqual(Array(4).fill(answer));
  expect(answersOf(new Desk())).toEqual(Array(4).fill("accepted"));
});
