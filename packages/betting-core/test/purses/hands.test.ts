// @module-tag feature
// Who counts as having made a price. That person cannot approve the gains of cash-outs at it.

import { expect, test } from "vitest";
import { type CommandType, userId } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { peopleBehind } from "../../src/features/pricers/pricers-table.ts";
import { deskWith, market, match, prices, TOTAL } from "../contract/desk.ts";
import { ALICE } from "../fixtures.ts";
import { PENDING, Purse } from "./purse-desk.ts";

const FEED = { actor: "feeds", byKey: true };

/** The server's own feed has offered a match with two markets. */
function offered() {
  const desk = deskWith(undefined, { rules: PENDING });
  desk.accept("watchGains", { needsApproval: true, feedAccounts: ["feeds"] });
  desk.accept("putFixture", match([TOTAL, market("bothScore", [1.9, 1.9])], FEED));
  return {
    desk,
    price: (gameId: number, by: object) => desk.accept("setPrices", { gameId, odds: prices(1.8, 2), ...by }),
    people: () => [1, 2].map((game) => peopleBehind(stateOf.get(desk.book)!, [game])),
  };
}

const stopMatch = ["changeFixture", { fixtureId: 1, to: "suspended" }] as const;
const openMatch = ["changeFixture", { fixtureId: 1, to: "open" }] as const;
const stopMarket = ["suspendGame", { gameId: 1 }] as const;

test.each<[string, (readonly [CommandType, object])[], string[][]]>([
  ["stops a match", [stopMatch], [[], []]],
  ["stops a market", [stopMarket], [[], []]],
  ["opens a match that is open", [openMatch], [[], []]],
  ["opens a match again", [stopMatch, openMatch], [["tina"], ["tina"]]],
  ["opens a market again", [stopMarket, ["resumeGame", { gameId: 1 }]], [["tina"], []]],
  [
    "postpones a match",
    [["recordFacts", { fixtureId: 1, facts: { state: "postponed" } }]],
    [["tina"], ["tina"]],
  ],
])("the hand of a trader who %s", (_, steps, expected) => {
  const { desk, people } = offered();
  for (const [type, fields] of steps) desk.accept(type, { actor: "tina", ...fields });
  expect(people()).toEqual(expected);
});

test("each person has the markets that they priced, and the feeds' account is a person without its key", () => {
  const { price, people } = offered();
  price(1, { actor: "tina" });
  price(2, { actor: "tom" });
  expect(people()).toEqual([["tina"], ["tom"]]);
  price(2, { actor: "tina" });
  price(1, { actor: "feeds" });
  expect(people()).toEqual([
    ["tina", "feeds"],
    ["tom", "tina"],
  ]);
});

test("a match with more than 16 hands counts as priced by anybody", () => {
  const { price, people } = offered();
  for (let count = 1; count <= 15; count++)
    for (const game of [1, 2, 1]) price(game, { actor: `trader-${count}` });
  expect(people()[0]).toHaveLength(15);
  price(1, { actor: "one-more" });
  price(1, { actor: "tina" });
  expect(people()).toEqual([null, null]);
});

test("a person may approve the gains before their own, and no list that has one of them", () => {
  const purse = new Purse(PENDING);
  const { desk } = purse;
  desk.accept("watchGains", { needsApproval: true, feedAccounts: [] });
  purse.deposit(2_000);
  purse.sell(purse.bet(1, 1_000), 1.22);
  desk.accept("setPrices", { actor: "tina", gameId: 2, odds: prices(1.9, 1.9) });
  purse.sell(purse.bet(2, 1_000), 1.22);
  const { upTo } = desk.book.gains.unapproved().customers[0]!;
  const mayHaveCaused = (index: number) =>
    desk.book.gains.mayHaveCaused(userId("tina"), [userId("nobody"), ALICE], index);
  expect([mayHaveCaused(upTo - 1), mayHaveCaused(upTo)]).toEqual([false, true]);
});

test("an approval names 1 to 200 customers, and the watch up to 16 accounts of feeds", () => {
  const { desk } = offered();
  const names = (length: number) => Array.from({ length }, (_, at) => `user-${at}`);
  const approve = (count: number) => desk.answer("approveGains", { userIds: names(count), upTo: 1 });
  expect([0, 1, 200, 201].map(approve)).toEqual([
    "invalid_request",
    "accepted",
    "accepted",
    "invalid_request",
  ]);
  const watch = (count: number) => ({ needsApproval: true, feedAccounts: names(count) });
  expect([16, 16].map((count) => desk.accept("watchGains", watch(count)).changed)).toEqual([true, false]);
  expect(desk.answer("watchGains", watch(17))).toBe("invalid_request");
});
