// @module-tag long
// Work that is done in slices, each with just enough rows to fill one.

import { expect, test } from "vitest";
import { PAGE_ROWS } from "../../src/kernel/base/columns/page.ts";
import { ROWS_AT_ONCE } from "../../src/features/club/level.ts";
import { balance, clubDesk, LEVEL } from "../club/club-desk.ts";
import { Desk } from "../contract/desk.ts";
import { paced, START } from "../fixtures.ts";
import { finish, fundedDesk } from "../multiples/multiples-desk.ts";

test("a question about results reads at most 20 000 bets of pending settlements", () => {
  const desk = new Desk();
  paced(fundedDesk(1, desk).book, 0);
  for (let bet = 0; bet < 300; bet++) desk.place(1, 1, 10);
  // After 66 results all bets are lost. The 67th wins them, and 200 of its bets are read.
  for (let result = 1; result <= 67; result++) finish(desk, 1, result % 2, 0);
  expect(desk.book.results.ofHouse(0, Infinity)).toMatchObject([{ result: 100 * 10 - 200 * 10 }]);
});

test("a ranking of 1 024 people pauses once in each pass: to read, to judge, to rank and to list", () => {
  const desk = fundedDesk(1);
  const slip = desk.slip(1, 1, 10);
  for (let user = 0; user < 1_024; user++) desk.accept("placeBet", { ...slip, actor: `m${user}` });
  expect([...desk.book.winners.ranking("profit", START)]).toHaveLength(4);
});

test("counting the money pauses once for a page of accounts, and once for a page of games", () => {
  const desk = fundedDesk(1, new Desk());
  for (let user = 0; user < PAGE_ROWS; user++) desk.accept("openAccount", { actor: `m${user}` });
  expect([...desk.book.countMoney()]).toHaveLength(2);
});

test("an entry offsets 1 024 corrected bets of the last season", () => {
  const desk = clubDesk({ welcome: { amount: 2 * LEVEL, stakeFirst: true } });
  paced(desk.book, 2 * ROWS_AT_ONCE);
  const slip = desk.slip(1, 1, 10);
  for (let bet = 0; bet <= ROWS_AT_ONCE; bet++) desk.accept("placeBet", slip);
  finish(desk, 1, 1, 0);
  desk.accept("startSeason", { season: 2 });
  finish(desk, 1, 0, 1);
  expect(balance(desk)).toBe(2 * LEVEL - 20);
});
