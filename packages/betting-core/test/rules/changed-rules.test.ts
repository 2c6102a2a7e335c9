// @module-tag feature
// What a change of the rules touches.

import { expect, test, vi } from "vitest";
import { stateOf } from "../../src/all-features/state-of.ts";
import { command, type Desk, deskWith, match, reason, RESULT } from "../contract/desk.ts";
import { lead, MODEL } from "../contract/live-desk.ts";
import { entryAfter } from "../freezes/played-log.ts";

function withGuess(): Desk {
  const desk = deskWith(match([{ type: "1x2", pricing: {} }], { model: { ...MODEL, guessed: true } }));
  desk.accept("setRules", { payments: "none", overroundBp: 100, risk: {}, reason });
  lead(desk);
  return desk;
}

function readsMarkets(desk: Desk, rules: object): boolean {
  const get = vi.spyOn(stateOf.get(desk.book)!.games, "get");
  desk.accept("setRules", { ...rules, reason });
  const reads = get.mock.calls.length;
  get.mockRestore();
  return reads > 0;
}

test.each([{ refuseGuessedPrices: true }, { payments: "cashier" }])(
  "%j suspends a thin guess, and passes by other prices and finished matches",
  (rules) => {
    const [guessed, finished] = [withGuess(), withGuess()];
    finished.record({ state: "final", score: [1, 0] });
    const desks = [guessed, finished, deskWith(match([RESULT]))];
    expect(desks.map((desk) => readsMarkets(desk, rules))).toEqual([true, false, false]);
    expect(guessed.statuses()).toEqual(["suspended"]);
  },
);

test("refuseGuessedPrices suspends odds that an import has marked as guessed", () => {
  const desk = deskWith(match([RESULT], { guess: { unknownSides: [2] } }));
  desk.accept("setRules", { refuseGuessedPrices: true, reason });
  expect(desk.statuses()).toEqual(["suspended"]);
});

test("refuseGuessedPrices passes a frozen match by", () => {
  const desk = withGuess();
  const tick = command("expire", { actor: "system" });
  desk.book.setAside(tick, entryAfter(desk.book, desk.now), { kind: "match", id: 1 });
  expect(readsMarkets(desk, { refuseGuessedPrices: true })).toBe(false);
});

test("a rule that no market follows reads none", () => {
  const desk = withGuess();
  desk.place(1, 1, 100);
  expect(readsMarkets(desk, { stakeMin: 5 })).toBe(false);
});

test("the audit log has the numbers of the rule inPlay", () => {
  const desk = deskWith();
  desk.accept("setRules", { inPlay: { handLagMs: 7_000 }, reason });
  expect(desk.book.audit().items[0]?.after).toMatchObject({
    inPlay: expect.stringContaining('"handLagMs":7000'),
  });
});
