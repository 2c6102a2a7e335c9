import { expect, test } from "vitest";
import { loadBookmaker, openBookmaker } from "../../src/index.ts";
import { DAY } from "../fixtures.ts";
import { NOON } from "./desk.ts";

const ODDS = { home: 2, draw: 3.5, away: 4 };
const reason = "a review";

test.each([
  [8, 2],
  [9, 1],
])("at version %d, keys that come again after two days leave %d of each thing", async (version, count) => {
  let book = openBookmaker({ version, clock: () => NOON, welcomeCents: 1000 });
  const picks = ["a", "b"].map((id) => ({
    match: book.offerMatch({ id, home: `H${id}`, away: `A${id}`, odds: ODDS }).id,
    pick: "home",
  }));
  const calls = () => [
    book.ask({ text: "Rain?", answers: ["Yes", "No"], key: "rain" }).id,
    book.combine({ customer: "ann", picks, stakeCents: 100, key: "double" }).id,
    book.sell({ customer: "ann", bet: "multiple-1", stakeCents: 10, key: "sale" }).stakeLeftCents,
  ];
  calls();
  book = await loadBookmaker(await book.save(), { clock: () => NOON + 2 * DAY });
  expect(calls()).toEqual([`question-${2 + count}`, `multiple-${count}`, 100 - 10 * count]);
  expect(() => book.ask({ text: "Snow?", answers: ["Yes", "No"], key: "rain" })).toThrow("had other values");
  expect(() => book.combine({ customer: "ann", picks, stakeCents: 5, key: "double" })).toThrow(
    `multiple-${count}`,
  );
});

test.each(["question", "question without bets", "match"])(
  "a late result never undoes the correction of a %s",
  (kind) => {
    const book = openBookmaker({ welcomeCents: 1000 });
    const match = book.offerMatch({ home: "A", away: "B", odds: ODDS });
    const question = book.ask({ text: "Rain?", answers: ["Yes", "No"], odds: [2, 1.8] });
    if (kind === "match") book.bet({ customer: "ann", match, pick: "home", stakeCents: 100 });
    if (kind === "question") book.bet({ customer: "ann", question, pick: "Yes", stakeCents: 100 });
    const settle = (wins: boolean, more = {}) =>
      kind === "match"
        ? book.settle({ match, score: [Number(wins), 0], reason, ...more }).score![0] === 1
        : book.settle({ question, answer: wins ? "Yes" : "No", reason, ...more }).answers[0]!.hasWon;
    const callOff = () =>
      kind === "match" ? book.callOff({ match, reason }) : book.callOff({ question, reason });
    expect([settle(true), settle(true), settle(false), settle(false)]).toEqual([true, true, false, false]);
    expect(() => settle(true)).toThrow("undoCorrection: 1");
    expect([settle(true, { undoCorrection: 1 }), settle(true, { undoCorrection: 1 })]).toEqual([true, true]);
    expect(settle(false, { undoCorrection: 2 })).toBe(false);
    expect(() => settle(true, { undoCorrection: 1 })).toThrow("undoCorrection: 3");
    expect(callOff()).toEqual(callOff());
    expect(settle(true, { undoCorrection: 4 })).toBe(true);
    expect(callOff).toThrow("undoCorrection: 5");
    expect(book.account("ann").availableCents).toBe(kind === "question without bets" ? 1000 : 1100);
  },
);
