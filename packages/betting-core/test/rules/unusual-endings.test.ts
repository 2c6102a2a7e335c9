// @module-tag feature
// Abandoned matches and scores that a sport rules out, when they are corrected or meet the raise to version 6.

import { expect, test } from "vitest";
import { type Facts, unixMillis } from "../../src/index.ts";
import {
  type Desk,
  deskWith,
  FIRST_HALF,
  KICK_OFF,
  market,
  match,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { raise } from "../support/raise.ts";

const evens = (type: string, line?: number, period?: string) => ({
  ...market(type, [1.9, 1.9], line),
  ...(period && { period }),
});
const gradesIn = (desk: Desk) => desk.game(1).grades?.join(" ");
const VOLLEYBALL = { sport: "volleyball" };

test.each([
  [5, "void void"],
  [6, "won lost"],
])("in version %i, correcting an abandoned 1-1 to 2-1 leaves over and under 2.5 as %s", (version, grades) => {
  const desk = deskWith(match([TOTAL]), { version });
  for (const home of [1, 2]) desk.record({ state: "abandoned", score: [home, 1] }, { reason });
  expect(gradesIn(desk)).toBe(grades);
});

test.each([
  ["an undecided market", RESULT, { state: "abandoned", score: [3, 1] }],
  ["a first half that stands", FIRST_HALF, { state: "abandoned", score: [3, 1], halfTime: [1, 0] }],
])("a preview in version 5 does not advise the raise for %s", (_, offered, facts) => {
  const { book } = deskWith(match([offered]), { version: 5 });
  const preview = book.previewFacts(1, facts as unknown as Facts, unixMillis(KICK_OFF));
  expect(["markets" in preview, "voidUntilRaised" in preview]).toEqual([true, false]);
});

test.each([5, 6])("a preview in version %i does not advise the raise for what is void already", (version) => {
  const desk = deskWith(match([TOTAL]), { version: 5 });
  desk.record({ state: "abandoned", score: [3, 1] });
  if (version === 6) raise(desk);
  expect(desk.book.previewFacts(1, { state: "abandoned", score: [3, 2] }, desk.book.at)).not.toHaveProperty(
    "voidUntilRaised",
  );
});

test.each([
  ["before", "lost won"],
  ["after", "void void"],
])(
  "a one-sided market that got its result %s the raise stays %s when the score is corrected",
  (when, grades) => {
    const desk = deskWith(match([evens("total", 180.5)], VOLLEYBALL), { version: 5 });
    if (when === "after") raise(desk);
    desk.record({ state: "final", score: [3, 2] });
    if (when === "before") raise(desk);
    desk.record({ state: "final", score: [3, 1] }, { reason });
    expect(gradesIn(desk)).toBe(grades);
  },
);

test("a one-sided market is not voided by a postponement", () => {
  const desk = deskWith(match([evens("total", 180.5)], VOLLEYBALL), { version: 5 });
  raise(desk);
  desk.record({ state: "postponed" });
  expect(gradesIn(desk)).toBeUndefined();
});

test("a match can be abandoned at any score, and an impossible final score then leaves its stakes returned", () => {
  const desk = deskWith(match([evens("total", 3.5)], VOLLEYBALL));
  for (const state of ["abandoned", "final"]) {
    const { markets } = desk.record({ state, score: [1, 1] }, { reason });
    expect([gradesIn(desk), markets[0]!.lacks]).toEqual(["void void", undefined]);
  }
});

test("a shortened match has its outright winner, and can be corrected to an abandoned one", () => {
  const desk = deskWith(match([evens("outright")], { sport: "cricket" }));
  desk.record({ state: "final", score: [160, 90], order: [[2]], shortened: true });
  expect(gradesIn(desk)).toBe("lost won");
  desk.record({ state: "abandoned" }, { reason });
  expect(desk.book.fixture(1)?.facts).toEqual({ state: "abandoned" });
});

test.each([
  [
    "overtime after a level score",
    "basketball",
    evens("total", 210.5, "withOvertime"),
    { score: [100, 100], scoreAfterOvertime: [110, 105] },
    "won lost",
  ],
  [
    "the first half before a doubtful score",
    "volleyball",
    evens("total", 1.5, "firstHalf"),
    { score: [5, 0], halfTime: [2, 0] },
    "won lost",
  ],
  ["a level score in sets", "volleyball", evens("total", 3.5), { score: [2, 2] }, undefined],
] as const)(
  "a market waits only if the score that it counts is impossible: %s",
  (_, sport, offered, scores, grades) => {
    const desk = deskWith(match([offered], { sport }));
    desk.record({ state: "final", ...scores });
    expect(gradesIn(desk)).toBe(grades);
  },
);

test.each([
  [evens("total", 22.5, "sets"), "counts sets"],
  [evens("total", 2.5), "counts games"],
  [evens("total", 150.5, "firstHalf"), "counts games"],
])("the refusal of a one-sided line in tennis says what it counts (case %#)", (offered, words) => {
  expect(deskWith().refusal("putFixture", match([offered], { sport: "tennis" }))).toMatchObject({
    message: expect.stringContaining(words),
  });
});
