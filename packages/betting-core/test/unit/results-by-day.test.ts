// The results of customers and of the house. See `fundedDesk` for the games and their odds.

import { describe, expect, test } from "vitest";
import { clubDesk } from "../club/club-desk.ts";
import { type Desk, KICK_OFF, prices, reason } from "../contract/desk.ts";
import { ALICE, DAY, paced } from "../fixtures.ts";
import { finish } from "../multiples/multiples-desk.ts";

const FIRST = Math.floor(KICK_OFF / DAY);
const NOTHING = { result: 0, staked: 0, bets: 0 };

function table({ book }: Desk, from?: number, to?: number): string[] {
  return book.results.table(from, to).map(({ userId, result }) => `${userId} ${result}`);
}

describe.each([
  ["written", 100],
  ["pending", 0],
])("with settlements that are %s", (_, pace) => {
  function open(): Desk {
    const desk = clubDesk();
    paced(desk.book, pace);
    return desk;
  }

  test("a span has its first day, and not the day of its end", () => {
    const desk = open();
    for (const game of [1, 4, 7]) desk.place(game, 1, 100 * game);
    desk.accept("voidBet", { betId: desk.place(4, 1, 70), reason });
    desk.place(4, 3, 50, "bob");
    for (const day of [0, 1, 2]) {
      desk.now = KICK_OFF + day * DAY;
      finish(desk, day + 1, 1, 0);
    }
    const { results } = desk.book;
    const [from, to, sums] = [FIRST + 1, FIRST + 2, { result: -350, staked: 450, bets: 2 }];
    expect(table(desk, from, to)).toEqual(["alice 400", "bob -50"]);
    expect(results.ofUser(ALICE, FIRST - 2, to, 2)).toEqual([NOTHING, { result: 500, staked: 500, bets: 2 }]);
    expect(results.ofHouse(from, to)).toMatchObject([
      { day: from, ...sums, matches: [{ fixtureId: 2, ...sums }], games: NOTHING, multiples: NOTHING },
    ]);
    expect(results.ofHouse(0, Infinity).map(({ day }) => day)).toEqual([to, from, FIRST]);
  });

  test("a day lists its matches by stake and then by age, and sums the games without a match apart", () => {
    const desk = open();
    const pricing = { odds: prices(1.9, 1.9) };
    desk.accept("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing });
    for (const game of [1, 4, 7, 7, 10]) desk.place(game, 1, 100);
    for (const fixtureId of [2, 1, 3]) finish(desk, fixtureId, 0, 1);
    desk.accept("closeGame", { gameId: 10 });
    desk.accept("settleGame", { gameId: 10, winner: "opt1" });
    const matches = [3, 1, 2].map((fixtureId) => ({ fixtureId }));
    expect(desk.book.results.ofHouse(0, Infinity)).toMatchObject([
      { result: 310, matches, games: { result: -90 } },
    ]);
  });

  test("a match, and then its day, leaves the list when its last bet becomes void", () => {
    const desk = open();
    for (const game of [1, 4]) desk.place(game, 1, 100);
    for (const fixtureId of [1, 2]) finish(desk, fixtureId, 1, 0);
    desk.record({ state: "abandoned" }, { reason });
    expect(desk.book.results.ofHouse(0, Infinity)).toMatchObject([{ matches: [{ fixtureId: 2 }] }]);
    desk.record({ state: "abandoned" }, { fixtureId: 2, reason });
    expect(desk.book.results.ofHouse(0, Infinity)).toEqual([]);
  });

  test("a table is kept through a bet, and made again after a result", () => {
    const desk = open();
    const kept = desk.book.results.table();
    desk.place(1, 1, 100);
    expect(desk.book.results.table()).toBe(kept);
    finish(desk, 1, 1, 0);
    expect(table(desk)).toEqual(["alice 100"]);
  });
});

test.each([
  [8, true],
  [9, false],
])("the oldest of %i tables is still kept: %s", (spans, isKept) => {
  const { results } = clubDesk().book;
  const [oldest] = Array.from({ length: spans }, (_, from) => results.table(from));
  expect(results.table(0) === oldest).toBe(isKept);
});
