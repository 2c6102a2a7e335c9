// @module-tag feature
// The rule `risk` follows a multiple's money from leg to leg, and into its cash-outs.

import { expect, test } from "vitest";
import { checkBook } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { type Desk, KICK_OFF, market, prices, reason } from "../contract/desk.ts";
import { ALICE, DAY, HOUR } from "../fixtures.ts";
import { type Choice, finish, FUND, numberedMatch, place } from "../multiples/multiples-desk.ts";
import { alice, restored } from "../rules/edges.ts";
import { capsOf, RISK, riskDesk } from "./risk-desk.ts";

const EVENS = [market("total", [2, 2], 2.5)];
const overIn = (...games: number[]): Choice[] => games.map((game) => [game, 1]);
const counted = ({ book }: Pick<Desk, "book">, match: number) => book.risk.ofMatch(match)?.counted;

function cashOut(desk: Desk, multipleId: number, more: object = {}): number {
  const before = desk.book.account(ALICE)!.balance;
  desk.accept("cashOutMultiple", { ...alice, multipleId, price: 1, accept: "any", ...more });
  return desk.book.account(ALICE)!.balance - before;
}

test.each([
  ["a fresh price", KICK_OFF + HOUR, {}],
  ["a small stake at an old price", KICK_OFF + 9 * DAY, { smallStake: 4_000 }],
])("doubles through both sides of an earlier match make no room for %s", (_, startsAt, risk) => {
  const desk = riskDesk([EVENS], risk);
  desk.accept("putFixture", numberedMatch(2, EVENS, { startsAt }));
  const cap = capsOf(desk, 2)[0]!;
  for (const side of [1, 2]) place(desk, cap / 2, [[1, side], ...overIn(2)]);
  finish(desk, 1, 3, 0);
  expect([counted(desk, 2), capsOf(desk, 2)[0]]).toEqual([cap, 0]);
});

test("a system's leg counts with what its lines carry, also after a correction and a restore", async () => {
  const desk = riskDesk([EVENS, EVENS, EVENS]);
  place(desk, 1_000, overIn(1, 2, 3), { folds: [2, 3] });
  expect(counted(desk, 3)).toBe(3_000);
  finish(desk, 1, 3, 0);
  expect([counted(desk, 3), counted({ book: await restored(desk) }, 3)]).toEqual([5_000, 5_000]);
  finish(desk, 1, 0, 0);
  expect(counted(desk, 3)).toBe(1_000);
});

test.each([1_000, 400])("the profit on cashing out %i counts on the match that made it", async (stake) => {
  const desk = riskDesk([EVENS]);
  for (const match of [2, 3])
    desk.accept("putFixture", numberedMatch(match, EVENS, { startsAt: KICK_OFF + HOUR }));
  const multipleId = place(desk, 1_000, overIn(1, 2, 3));
  finish(desk, 1, 3, 0);
  desk.accept("setPrices", { gameId: 2, odds: prices(1.25, 5) });
  const profit = cashOut(desk, multipleId, { stake }) - 2 * stake;
  const rest = 2 * (1_000 - stake);
  expect([profit > 0, counted(desk, 2), counted(desk, 3)]).toEqual([true, profit + rest, rest]);
  expect(counted({ book: await restored(desk) }, 2)).toBe(profit + rest);
  for (const risk of [null, RISK]) desk.accept("setRules", { risk, reason });
  expect(counted(desk, 2)).toBe(profit + rest);
  desk.accept("voidMultipleSale", { multipleId, reason });
  expect(counted(desk, 2)).toBe(2_000);
});

test("a cash-out stops counting when its multiple is archived, as it would after a restore", () => {
  const desk = new ArchivingDesk();
  desk.policy = { rows: 2 };
  desk.accept("setRules", { risk: RISK, reason });
  desk.accept("fundMultiples", { amount: FUND, reason });
  for (const match of [1, 2])
    desk.accept("putFixture", numberedMatch(match, EVENS, { startsAt: KICK_OFF + 365 * DAY }));
  const multipleId = place(desk, 500, overIn(1, 2));
  desk.accept("setPrices", { gameId: 2, odds: prices(1.25, 5) });
  expect(cashOut(desk, multipleId) - 500).toBe(counted(desk, 2));
  desk.age(100);
  expect([stateOf.get(desk.book)!.multiples.held(multipleId), counted(desk, 2)]).toEqual([undefined, 0]);
  checkBook(desk.book);
});
