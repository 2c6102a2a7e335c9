// @module-tag feature
// Which stakes leave room for others, and when an outcome has none left.

import { expect, test } from "vitest";
import { amount, gameId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { deskWith, KICK_OFF, market, prices, reason, RESULT, TOTAL } from "../contract/desk.ts";
import { lead, MODEL } from "../contract/live-desk.ts";
import { DAY, HOUR } from "../fixtures.ts";
import {
  type Choice,
  finish,
  fundedDesk,
  numberedMatch,
  orderOf,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { capsOf, RISK, riskDesk } from "../risk/risk-desk.ts";

const DOUBLE: Choice[] = [
  [1, 1],
  [2, 1],
];
const NEXT_WEEK = { startsAt: KICK_OFF + 7 * DAY };

test.each([
  [5, 1_000],
  [6, 0],
])("in version %i, a void multiple leaves a load of %i, also once it is archived", (version, load) => {
  const desk = fundedDesk(0, new ArchivingDesk({}, version));
  for (const id of [1, 2])
    desk.accept("putFixture", numberedMatch(id, [RESULT], { startsAt: KICK_OFF + 200 * DAY }));
  desk.accept("voidMultiple", { multipleId: place(desk, 1_000, DOUBLE), reason });
  expect(desk.book.multiples.loads(gameId(2))).toEqual([load, 0, 0]);
  desk.policy = { rows: 1 };
  desk.age(100);
  expect(stateOf.get(desk.book)!.multiples.isArchived(1)).toBe(true);
  expect(desk.book.multiples.loads(gameId(2))).toEqual([load, 0, 0]);
});

test.each([
  [5, { matchMax: 900_000, personMax: 900_000, dayMax: 1e8 }],
  [6, null],
])("in version %i with the rule risk at %j, the default limit on loads holds", (version, risk) => {
  const desk = fundedDesk(0, deskWith(undefined, { version }));
  desk.accept("setRules", { risk, multiples: { payoutMax: 1e8 }, reason });
  for (const id of [1, 2])
    desk.accept("putFixture", numberedMatch(id, [market("1x2", [2, 3.5, 4], undefined, 200_000)]));
  expect(preview(desk, orderOf(desk, 1, DOUBLE)).cap).toBe(200_000);
});

test.each([
  [5, 0],
  [6, RISK.smallStake],
])("in version %i, a riding accumulator next to a single leaves a stake of %i", (version, cap) => {
  const desk = fundedDesk(0, deskWith(undefined, { version }));
  desk.accept("setRules", { risk: RISK, reason });
  desk.accept("putFixture", numberedMatch(1, [market("1x2", [100, 20, 1.02])]));
  desk.accept("putFixture", numberedMatch(2, [market("1x2", [6, 4, 1.5])], { startsAt: KICK_OFF + HOUR }));
  place(desk, 100, DOUBLE);
  desk.place(2, 2, 100, "cy");
  finish(desk, 1, 1, 0);
  expect(capsOf(desk, 2, "bob")[0]).toBe(cap);
});

test.each([
  [1, 1, 0],
  [100, 100, 0],
  [99, 100, 1],
])("room for %i at evens, with a smallest stake of %i, makes %i outcomes full", (room, stakeMin, count) => {
  const desk = riskDesk([[RESULT]], { personMax: RISK.matchMax });
  desk.accept("setRules", { stakeMin, reason });
  desk.place(1, 1, RISK.matchMax - room);
  expect(desk.book.risk.fullOutcomes()).toHaveLength(count);
});

test("an outcome is not called full without odds, in a stopped market, or without the rule", () => {
  const desk = riskDesk([[RESULT, TOTAL]], { personMax: RISK.matchMax });
  const full = () => desk.book.risk.fullOutcomes().map((each) => each.gameId);
  desk.place(1, 1, RISK.matchMax);
  desk.accept("setPrices", { gameId: 1, odds: prices(0, 3.5, 4) });
  expect(full()).toEqual([2, 2]);
  for (const id of [1, 2]) desk.accept("suspendGame", { gameId: id });
  expect([full(), deskWith().book.risk.fullOutcomes()]).toEqual([[], []]);
});

test.each([
  [6, true, 1],
  [6, false, 1 / 24],
  [5, true, 1 / 24],
])(
  "in version %i, a program's new odds that came under the rule risk (%s) take %f of the limits",
  (version, hadRule, part) => {
    const desk = deskWith(numberedMatch(1, [RESULT], NEXT_WEEK), { version });
    if (hadRule) desk.accept("setRules", { risk: RISK, reason });
    const change = { gameId: 1, odds: prices(2.1, 3.5, 3.7) };
    expect(desk.accept("setPrices", { ...change, byKey: true }).changed).toBe(true);
    // A person who repeats the odds does not make them older.
    desk.accept("setPrices", { ...change, validMs: HOUR });
    desk.accept("setRules", { risk: RISK, reason });
    expect(desk.book.risk.ofMatch(1)!.limitNow / RISK.matchMax).toBe(part);
  },
);

test.each([
  ["a person", 6, false, { expectedGoals: [1, 1] }],
  ["a program in version 5", 5, true, { expectedGoals: [1, 1] }],
  ["a program that only opens markets", 6, true, MODEL],
] as const)("%s confirms no model", (_, version, byKey, model) => {
  const desk = deskWith(numberedMatch(1, [], { ...NEXT_WEEK, model: MODEL }), { version });
  desk.accept("setRules", { risk: RISK, reason });
  desk.accept("setModel", { fixtureId: 1, model, byKey, standardMarkets: [{ type: "bothScore" }] });
  lead(desk);
  expect(desk.book.risk.ofMatch(1)!.limitNow).toBe(RISK.matchMax / 24);
});

test("a model stays confirmed when its match gets another start, and a program can end it", () => {
  const desk = riskDesk([[{ type: "1x2", pricing: {} }]], {}, { ...NEXT_WEEK, model: MODEL, byKey: true });
  desk.accept("putFixture", numberedMatch(1, [], { startsAt: NEXT_WEEK.startsAt + HOUR }));
  lead(desk);
  expect(desk.book.risk.ofMatch(1)!.limitNow).toBe(RISK.matchMax);
  expect(desk.answer("setModel", { fixtureId: 1, byKey: true })).toBe("accepted");
});

test("a program's import confirms neither a guess, nor a market that it leaves out", () => {
  for (const terms of [{ guess: { unknownSides: [] }, markets: [TOTAL] }, { markets: [] }]) {
    const desk = riskDesk([terms.guess ? [] : [RESULT]], {}, NEXT_WEEK);
    desk.accept("putFixture", numberedMatch(1, [], { ...NEXT_WEEK, byKey: true, ...terms }));
    expect(desk.book.risk.ofMatch(1)!.limitNow).toBe(RISK.matchMax / 24);
  }
});

test("a market with a large smallest stake can be full while its match is far from the limit", () => {
  const large = { ...RESULT, pricing: { ...RESULT.pricing, margin: 10_000_000, stakeMin: 700_000 } };
  const desk = riskDesk([[large, TOTAL]], { matchMax: 2_000_000 });
  desk.place(2, 1, 100);
  for (let asked = 0; asked < 2; asked++)
    expect(desk.book.risk.fullOutcomes()).toEqual([{ gameId: 1, outcome: "opt3" }]);
});

test("a stake has odds only on the offered outcomes of an open market", () => {
  const desk = deskWith(numberedMatch(1, [RESULT]));
  const offered = () => desk.book.oddsOfStake(gameId(1), amount(100));
  desk.accept("setPrices", { gameId: 1, odds: prices(0, 3.5, 4) });
  expect(offered()).toEqual([null, 35_000, 40_000]);
  desk.accept("suspendGame", { gameId: 1 });
  expect(offered()).toEqual([null, null, null]);
});
