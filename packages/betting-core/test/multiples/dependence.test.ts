// Picks whose results depend on each other make no multiple.

import { expect, test } from "vitest";
import { deskWith, type Fields, KICK_OFF, type Market, market, match, RESULT } from "../contract/desk.ts";
import { DAY } from "../fixtures.ts";
import { fundedDesk, orderOf, preview } from "./multiples-desk.ts";

type More = Partial<Fields<"putFixture">>;
const QUALIFY = market("winner", [1.9, 1.9]);
const TITLE = market("outright", [2, 3, 4]);

function fixture(sides: string, day: number, pick: Market = RESULT, more: More = {}): Fields<"putFixture"> {
  const participants = sides.split(",");
  return match([pick], { name: sides, participants, startsAt: KICK_OFF + day * DAY, ...more });
}

/** Whether the last two of these fixtures make a double, which must not depend on the order of its legs. */
function combine(fixtures: Fields<"putFixture">[], version = 4): boolean {
  const desk = fundedDesk(0, deskWith(undefined, { version }));
  for (const [place, each] of fixtures.entries()) desk.accept("putFixture", { ...each, ref: `f${place}` });
  const picks = [1, 0].map((back) => [fixtures.length - back, 1] as const);
  const codes = [picks, picks.toReversed()].map((legs) => preview(desk, orderOf(desk, 100, legs)).code);
  expect(codes).toEqual(
    codes[0] === undefined ? [undefined, undefined] : ["not_combinable", "not_combinable"],
  );
  return codes[0] === undefined;
}

const leg = (number: number): More => ({ tie: { ref: "semi", leg: number } });
const LEAGUE = fixture("East,West", 0);
const FIRST_LEG_AND_QUALIFY = [LEAGUE, fixture("West,East", 7, QUALIFY)];

test.each([
  ["the first leg and to qualify, although no tie was named", FIRST_LEG_AND_QUALIFY],
  ["the same 45 days apart", [LEAGUE, fixture("West,East", 45, QUALIFY)]],
  [
    "any picks of one tie",
    [fixture("East,West", 0, RESULT, leg(1)), fixture("West,East", 7, RESULT, leg(2))],
  ],
  [
    "a game and the winner of its series",
    [0, 3].map((day) => fixture("East,West", day, QUALIFY, { sport: "basketball" })),
  ],
  ["one match with a side under two names that nobody has joined", [LEAGUE, fixture("Orient,West", 0)]],
  ["one match in two spellings", [LEAGUE, fixture("East FC,AFC West", 0)]],
  [
    "a match and an outright that spells its side otherwise",
    [LEAGUE, fixture("East FC,A,B", 0, TITLE, { competition: "Cup" })],
  ],
  [
    "the title and a match of that season's other sides",
    [LEAGUE, fixture("East,A,B", 0, TITLE), fixture("C,D", 300)],
  ],
  [
    "two outrights on one season",
    [
      LEAGUE,
      fixture("East,A,B", 0, TITLE, { season: "2027/28" }),
      fixture("C,D,E", 0, TITLE, { season: "2027-2028" }),
    ],
  ],
])("no double is made of %s", (_, fixtures) => {
  expect(combine(fixtures)).toBe(false);
});

test.each([
  ["two matches of one team on one day", [LEAGUE, fixture("North,West", 0.125)]],
  [
    "the men's and the women's match of a club",
    [LEAGUE, fixture("North,West", 0, RESULT, { competition: "WSL" })],
  ],
  ["a match and its return match", [LEAGUE, fixture("West,East", 7)]],
  ["to qualify and a match of the same sides much later", [LEAGUE, fixture("West,East", 46, QUALIFY)]],
  ["to qualify and a match of one of its sides", [LEAGUE, fixture("West,North", 7, QUALIFY)]],
  [
    "two ties",
    [fixture("A,B", 0, QUALIFY, leg(1)), fixture("C,D", 0, QUALIFY, { tie: { ref: "other", leg: 1 } })],
  ],
  ["two races of one course", [LEAGUE, fixture("A,B,C", 0, TITLE), fixture("D,E,F", 0, TITLE)]],
  [
    "the title and a match of another competition",
    [LEAGUE, fixture("East,A,B", 0, TITLE), fixture("C,D", 1, RESULT, { competition: "Cup" })],
  ],
  [
    "the title and a match of another season",
    [
      LEAGUE,
      fixture("East,A,B", 0, TITLE, { season: "2028/29" }),
      fixture("C,D", 1, RESULT, { season: "2027/28" }),
    ],
  ],
])("a double is made of %s", (_, fixtures) => {
  expect(combine(fixtures)).toBe(true);
});

test("a book of version 3 keeps its rule until it is raised", () => {
  expect(combine(FIRST_LEG_AND_QUALIFY, 3)).toBe(true);
});
