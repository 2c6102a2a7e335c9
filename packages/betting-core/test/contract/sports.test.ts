// @module-tag feature
// Sports that need more than the score of 90 minutes. One entry of facts settles each.

import { expect, it } from "vitest";
import { SPORTS } from "../../src/index.ts";
import { deskWith, type Fields, KICK_OFF, type Market, market, match, RESULT, race } from "./desk.ts";

const WINNER = market("winner", [1.9, 1.9]);
const of = (period: string, type: string, line?: number): Market => ({
  ...market(type, [1.9, 1.9], line),
  period,
});
const TENNIS = [
  WINNER,
  market("total", [1.9, 1.9], 12.5),
  market("handicap", [1.9, 1.9], -0.5),
  of("sets", "handicap", -1.5),
];

it.each<[string, string, Market[], Fields<"recordFacts">["facts"], string[]]>([
  [
    "a cup match with a shoot-out",
    "football",
    [
      RESULT,
      WINNER,
      market("outright", [1.9, 1.9]),
      market("total", [1.9, 1.9], 2.5),
      of("withOvertime", "total", 2.5),
    ],
    { state: "final", score: [1, 1], scoreAfterOvertime: [2, 2], winner: 2 },
    ["lost won lost", "lost won", "lost won", "lost won", "won lost"],
  ],
  [
    "ice hockey with overtime",
    "iceHockey",
    [RESULT, WINNER, market("total", [1.9, 1.9], 4.5), of("withOvertime", "total", 4.5)],
    { state: "final", score: [2, 2], scoreAfterOvertime: [3, 2] },
    ["lost won lost", "won lost", "lost won", "won lost"],
  ],
  [
    "a tie in American football",
    "americanFootball",
    [WINNER, of("withOvertime", "handicap", 3.5)],
    { state: "final", score: [20, 20] },
    ["void void", "won lost"],
  ],
  [
    "tennis whose winner has fewer games",
    "tennis",
    TENNIS,
    { state: "final", score: [14, 18], sets: [2, 1] },
    ["won lost", "won lost", "lost won", "lost won"],
  ],
  [
    "tennis with a retirement",
    "tennis",
    TENNIS,
    { state: "abandoned", score: [9, 5], sets: [1, 0], winner: 2 },
    ["lost won", "won lost", "void void", "void void"],
  ],
  [
    "cricket whose winner has fewer runs",
    "cricket",
    [WINNER, RESULT, market("total", [1.9, 1.9], 300.5)],
    { state: "final", score: [214, 171], winner: 2 },
    ["lost won", "lost lost won", "won lost"],
  ],
  [
    "a draw in cricket",
    "cricket",
    [WINNER, RESULT],
    { state: "final", score: [600, 410], order: [[1, 2]] },
    ["void void", "lost won lost"],
  ],
  [
    "volleyball over five sets",
    "volleyball",
    [WINNER],
    { state: "final", score: [5, 0], confirmed: true },
    ["won lost"],
  ],
])("settles %s", (_, sport, markets, facts, grades) => {
  const desk = deskWith(match(markets, { sport }));
  expect(desk.record(facts).markets.map((each) => each.grades?.join(" "))).toEqual(grades);
});

it.each<[string, string, Fields<"recordFacts">["facts"]]>([
  ["winner", "football", { state: "final", score: [1, 1] }],
  ["winner", "football", { state: "final", score: [1, 1], scoreAfterOvertime: [2, 1], winner: 2 }],
  ["winner", "tennis", { state: "final", score: [18, 14], sets: [1, 2], winner: 1 }],
  ["winner", "tennis", { state: "final", score: [18, 14] }],
  ["winner", "cricket", { state: "final", score: [214, 171] }],
  ["score", "volleyball", { state: "final", score: [6, 0] }],
  ["scoreAfterOvertime", "iceHockey", { state: "final", score: [2, 2], scoreAfterOvertime: [1, 0] }],
  ["startsAt", "football", { state: "final", score: [1, 0], startsAt: KICK_OFF }],
])("names %s as the fault of these facts in %s: %j", (field, sport, facts) => {
  const desk = deskWith(match([WINNER], { sport }));
  desk.now = KICK_OFF;
  expect(desk.refusal("recordFacts", { fixtureId: 1, facts })).toMatchObject({ path: `facts.${field}` });
});

it("a market says what it counts, and lists filter by sport", () => {
  const desk = deskWith(match([WINNER, of("withOvertime", "total", 5.5)], { sport: "iceHockey" }));
  desk.accept("putFixture", match([WINNER], { ref: "cup" }));
  expect([1, 2, 3].map((id) => desk.game(id).question.split(": ")[1])).toEqual([
    "Moneyline",
    "Total 5.5, with overtime",
    "To qualify",
  ]);
  expect(desk.book.fixtures({ sport: "football" }).items.map(({ ref }) => ref)).toEqual(["cup"]);
});

it("a race has card numbers, while its order of finish has positions", () => {
  const card = race(3, [market("outright", [2, 3, 4])]);
  const desk = deskWith(card);
  expect(desk.book.fixture(1)).toMatchObject({ sport: "other", numbers: [1, 2, 3] });
  expect(desk.answer("putFixture", { ...card, numbers: [1, 4, 4] })).toBe("invalid_request");
  desk.accept("putFixture", { ...card, sport: "racing", numbers: [1, 4, 7] });
  desk.record({ state: "final", order: [[2]] });
  expect([desk.book.fixture(1)?.numbers, desk.game(1).winner]).toEqual([[1, 4, 7], "opt2"]);
});

it.each(SPORTS)("in %s, a result can simply name the winner", (sport) => {
  const desk = deskWith(match([WINNER], { sport }));
  expect(desk.record({ state: "final", winner: 2 }).markets[0]?.grades).toEqual(["lost", "won"]);
});

it.each([
  [4, "book_version", "invalid_request"],
  [5, "accepted", "accepted"],
])(
  "a book of version %i answers %s to rugby, and %s to a modelled match that changes its sport",
  (version, toRugby, toChange) => {
    const desk = deskWith(match([{ type: "1x2", pricing: {} }], { model: { expectedGoals: [1.5, 1.2] } }), {
      version,
    });
    expect(desk.answer("putFixture", match([WINNER], { ref: "other", sport: "rugby" }))).toBe(toRugby);
    expect(desk.answer("putFixture", match([WINNER], { sport: "iceHockey" }))).toBe(toChange);
    expect(desk.book.fixture(1)?.main?.id).toBe(version === 5 ? 3 : 1);
  },
);
