import { expect, it } from "vitest";
import { readScores } from "../../src/operator/desk/read-scores.ts";
import { readAmount, readTime } from "../../src/operator/desk/typed-values.ts";

it("reads every kind of result from a table, and none for a match that was not played", async () => {
  const file = "Ref;Score;Half time;Order;State\na;2 – 1;0:0\nb;;1-0\nc;;;3, 1 = 2\nd;;;;Postponed\ne;;;;";
  expect((await readScores(file)).map(({ facts }) => facts)).toEqual([
    { state: "final", score: [2, 1], halfTime: [0, 0] },
    { state: "halfTime", halfTime: [1, 0] },
    { state: "final", order: [[3], [1, 2]] },
    { state: "postponed" },
    undefined,
  ]);
});

it.each([
  ["ref,score\na,01-02", 'row 2, column score: cannot read "01-02"'],
  ["ref,home_goals,away_goals\na,1,", "row 2: give either score, or both"],
  ["ref,score\na,1-0\na,0-1", 'row 3, column ref: "a" is also in row 2'],
])("refuses the results %j", async (file, message) => {
  await expect(readScores(file)).rejects.toThrow(message);
});

it("reads amounts by the currency's decimals", () => {
  expect([readAmount("12,5", 2), readAmount("12", 0), readAmount("1.234", 3)]).toEqual([1250, 12, 1234]);
  expect(() => readAmount("1.000", 2)).toThrow("at most 2 decimals");
});

it("does not guess a time zone", () => {
  expect(readTime("2027-08-14 16:00+02:00")).toBe("2027-08-14T16:00:00+02:00");
  expect(() => readTime("2027-08-14 16:00")).toThrow("with its zone");
});
