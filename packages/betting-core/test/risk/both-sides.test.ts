// @module-tag feature
// Customers try to pass the limits of the rule `risk` by backing both sides of a match.

import { expect, test } from "vitest";
import { checkBook, restoreBook } from "../../src/index.ts";
import { type Desk, market, prices, reason } from "../contract/desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";
import { capsOf, RISK, riskDesk } from "./risk-desk.ts";

const EVENS = market("total", [2, 2], 2.5);
const ANY_PRICE = { actor: "alice", price: 1, accept: "any" };

/** Alice's bet 1 makes room for others, who leave 1 000 of the match's limit free. */
function nearlyFull(more = {}): Desk {
  const desk = riskDesk([[EVENS]], {}, more);
  desk.place(1, 2, 7_000);
  for (const user of ["ann", "bob", "cyd"]) desk.place(1, 1, 12_000, user);
  return desk;
}

test("a person who backs both sides and cashes one out can win no more than their limit", () => {
  const desk = riskDesk([[EVENS]]);
  const betId = desk.place(1, 2, 12_000);
  desk.place(1, 1, capsOf(desk, 1)[0]!);
  desk.accept("cashOut", { ...ANY_PRICE, betId });
  expect(desk.book.risk.ofMatch(1)?.counted).toBe(RISK.personMax);
});

test("a bet at a fresh price buys no more of an old price on the other side", () => {
  const desk = riskDesk([[EVENS, market("total", [2, 2], 3.5)]], {}, { startsAt: START + DAY });
  desk.now = START + DAY - HOUR;
  desk.accept("setPrices", { gameId: 1, odds: prices(1.4, 3) });
  desk.place(1, 2, 6_000);
  expect(capsOf(desk, 2)[0]).toBe(RISK.personMax / 12);
});

test("a cash-out may fill the limit of the match, but not pass it", () => {
  const desk = nearlyFull();
  expect(desk.answer("cashOut", { ...ANY_PRICE, betId: 1, stake: 1_001 })).toBe("no_cash_out");
  desk.accept("cashOut", { ...ANY_PRICE, betId: 1, stake: 1_000 });
  expect(desk.book.risk.ofMatch(1)?.counted).toBe(RISK.matchMax);
});

test("a match beyond its limit still takes the cash-out of a small stake, and one that lowers the liability", () => {
  const desk = nearlyFull();
  const small = desk.place(1, 2, RISK.smallStake, "dan");
  const larger = desk.place(1, 2, RISK.smallStake + 1, "eve");
  desk.accept("setRules", { risk: { ...RISK, matchMax: 1 }, reason });
  const answers = Object.entries({ dan: small, eve: larger, ann: 2 }).map(([actor, betId]) =>
    desk.answer("cashOut", { ...ANY_PRICE, actor, betId }),
  );
  expect(answers).toEqual(["accepted", "no_cash_out", "accepted"]);
});

test("a cash-out in play takes its room on arrival, and keeps it", async () => {
  const desk = nearlyFull({ inPlay: true, delayMs: 5_000 });
  desk.kickOff();
  const ask = (stake: number): string => desk.answer("requestCashOut", { ...ANY_PRICE, betId: 1, stake });
  expect([ask(800), ask(800)]).toEqual(["waiting", "no_cash_out"]);
  checkBook(desk.book);
  for (const book of [desk.book, await restoreBook(desk.book.snapshot().encode())])
    expect(capsOf({ book, now: desk.now }, 1, "dan")[0]).toBe(200);
  desk.accept("setRules", { risk: { ...RISK, matchMax: 1 }, reason });
  desk.tick(desk.now + 5_000);
  expect(desk.bet(1).stakeLeft).toBe(6_200);
});
