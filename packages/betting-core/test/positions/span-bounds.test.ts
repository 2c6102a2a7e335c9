// @module-tag long
// The bounds on what one entry voids, and on the spans that a market keeps. They take thousands of bets to reach.

import { expect, test } from "vitest";
import { Desk, KICK_OFF, reason } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { finish, fundedDesk } from "../multiples/multiples-desk.ts";
import { alice } from "../rules/edges.ts";
import { sell } from "../sales/sales-desk.ts";
import { double, gradesOf, previewVoids } from "./positions-desk.ts";

const ANY_PRICE = { ...alice, price: 1, accept: "any" };

const atVersion = (version: number): Desk => fundedDesk(2, new Desk({ version }));

test.each([
  ["sold singles", 0],
  ["cash-outs", 1],
])("a start before 251 %s takes 250 in its first entry", (_, ms) => {
  const desk = atVersion(5);
  const bets = Array.from({ length: 251 }, () => desk.place(1, 1, 100));
  desk.now++;
  for (const bet of bets) sell(desk, bet);
  const start = () => [
    desk.accept("recordStart", { fixtureId: 1, startsAt: START + ms }).isDone,
    bets.filter((bet) => desk.bet(bet).status === (ms === 0 ? "void" : "open")).length,
  ];
  expect([start(), start()]).toEqual([
    [false, 250],
    [true, 251],
  ]);
});

test("a start posts its singles at once, and leaves more than 250 sold multiples to the ticks", () => {
  const desk = atVersion(5);
  for (let count = 0; count < 251; count++)
    desk.accept("cashOutMultiple", { ...ANY_PRICE, multipleId: double(desk, 100) });
  desk.place(2, 1, 100);
  expect(desk.accept("recordStart", { fixtureId: 1, startsAt: START }).isDone).toBe(true);
  expect(desk.bet(1).status).toBe("void");
});

test.each([
  [4, {}],
  [5, { stake: 40 }],
])("a void of version %i reaches 256 multiples at once, and all sold ones besides", (version, part) => {
  const desk = atVersion(version);
  for (let count = 0; count < 259; count++) double(desk, 100);
  desk.now++;
  for (const multipleId of [1, 259]) desk.accept("cashOutMultiple", { ...ANY_PRICE, ...part, multipleId });
  desk.accept("voidBets", { gameId: 1, from: START, until: START + 1, reason });
  expect([257, 258, 259].map((id) => gradesOf(desk, id)[0])).toEqual(["void", undefined, "void"]);
});

test("beyond 4096 legs, the fund must cover all that the market's lost multiples could win", () => {
  const desk = atVersion(5);
  for (let count = 0; count < 4_097; count++) double(desk, 10);
  finish(desk, 1, 0, 1);
  desk.accept("fundMultiples", { amount: 0 - desk.book.multiples.totals().free, reason });
  // They are lost in the other match, so the 256 that the entry itself reaches cost nothing.
  expect(previewVoids(desk, { gameId: 4, from: START })).toMatchObject({ legs: 4_097, excess: 4_097 * 40 });
});

function voidNewest(desk: Desk, kind: "single" | "double"): string {
  const from = ++desk.now;
  if (kind === "single") desk.place(1, 1, 10);
  else double(desk, 10);
  return desk.answer("voidBets", { gameId: 1, from, reason });
}

test("a market keeps 500 spans", () => {
  const desk = atVersion(5);
  for (let count = 0; count < 499; count++) voidNewest(desk, "single");
  expect([voidNewest(desk, "double"), voidNewest(desk, "single")]).toEqual(["accepted", "invalid_request"]);
});

test.each([4, 5])("a market of version %i keeps 100 spans that void more than singles", (version) => {
  const desk = atVersion(version);
  for (let count = 0; count < 99; count++) voidNewest(desk, "double");
  expect([voidNewest(desk, "double"), voidNewest(desk, "double")]).toEqual(["accepted", "invalid_request"]);
});

test("a real start is one of the 100 spans", () => {
  const desk = atVersion(5);
  double(desk);
  for (let count = 0; count < 99; count++) voidNewest(desk, "double");
  desk.place(1, 1, 10);
  desk.accept("recordStart", { fixtureId: 1, startsAt: desk.now });
  expect(desk.answer("voidBets", { gameId: 1, from: START, reason })).toBe("invalid_request");
});

test("the preview of a result for 513 multiples has the hash that version 4 has written into its logs", () => {
  const desk = atVersion(4);
  for (let count = 0; count < 513; count++) double(desk, 100);
  desk.accept("cashOutMultiple", { ...ANY_PRICE, multipleId: 1 });
  desk.tick(KICK_OFF);
  // Release 0.3.0 gives this hash.
  expect(desk.book.previewFacts(1, { state: "final", score: [1, 0] })).toMatchObject({
    previewHash: "a254596d8990da91",
  });
});
