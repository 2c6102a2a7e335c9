// A game's description can be replaced until the first bet, and afterwards only be added to.

import { describe, expect, test } from "vitest";
import { gameId } from "../../src/index.ts";
import { Desk, deskWith, match, prices, reason, RESULT } from "../contract/desk.ts";
import { refused, restored } from "../rules/edges.ts";

const GAME = gameId(1);

function opened(config?: ConstructorParameters<typeof Desk>[0]): Desk {
  const desk = new Desk(config);
  for (const question of ["Will it rain?", "Will it snow?"]) {
    const pricing = { odds: prices(1.9, 1.9), margin: 100_000 };
    desk.accept("createGame", { question, category: "real", outcomes: ["Yes", "No"], pricing });
  }
  return desk;
}

const write = (desk: Desk, text: string, add?: boolean): boolean =>
  desk.accept("describeGame", { gameId: GAME, text, ...(add !== undefined && { add }) }).changed;
const details = (desk: Desk) => desk.book.gameDetails(GAME)!;

describe("before the first bet", () => {
  test("a description is replaced, added to and removed, and a repeat changes nothing", () => {
    const desk = opened();
    expect([write(desk, "One"), write(desk, "One"), write(desk, "Two", false)]).toEqual([true, false, true]);
    expect([write(desk, "Three", true), write(desk, "", true)]).toEqual([true, false]);
    expect(details(desk)).toMatchObject({ description: [{ text: "Two\n\nThree" }], hasHadBets: false });
    expect(write(desk, "")).toBe(true);
    expect(details(desk).description).toEqual([]);
    expect(
      desk.book
        .audit()
        .items.slice(0, 3)
        .map(({ after }) => after),
    ).toEqual([{ description: "" }, { added: "Three" }, { description: "Two" }]);
  });

  test("it has at most 2000 characters", () => {
    const desk = opened();
    write(desk, "x".repeat(1_997));
    expect(refused(desk, "describeGame", { gameId: GAME, text: "yy", add: true })).toMatchObject({
      path: "text",
    });
    expect(write(desk, "y", true)).toBe(true);
  });
});

describe("after the first bet", () => {
  test.each([
    ["a single", (desk: Desk) => desk.place(GAME, 1, 100)],
    ["a void single", (desk: Desk) => desk.accept("voidBet", { betId: desk.place(GAME, 1, 100), reason })],
  ])("%s fixes the text, and an addition has its time", (_, bet) => {
    const desk = opened();
    write(desk, "By the airport's gauge.");
    bet(desk);
    for (const text of ["By my gauge.", ""])
      expect(refused(desk, "describeGame", { gameId: GAME, text })).toMatchObject({ path: "add" });
    desk.now += 5;
    expect([write(desk, "Hail counts.", true), write(desk, "Hail counts.", true)]).toEqual([true, false]);
    expect(details(desk).description).toEqual([
      { text: "By the airport's gauge." },
      { text: "Hail counts.", addedAt: desk.now },
    ]);
  });

  test("there are at most 10 additions, with 2000 characters together", async () => {
    const [many, long] = [opened(), opened()];
    for (const desk of [many, long]) {
      write(desk, "x".repeat(2_000));
      desk.place(GAME, 1, 100);
    }
    for (let number = 1; number <= 10; number++) write(many, `${number}`, true);
    write(long, "y".repeat(1_999), true);
    write(long, "z", true);
    for (const desk of [many, long]) {
      expect(refused(desk, "describeGame", { gameId: GAME, text: "!", add: true })).toMatchObject({
        path: "text",
      });
      expect((await restored(desk)).gameDetails(GAME)).toEqual(details(desk));
    }
  });
});

test("only a game without a fixture and without a result takes a description, from version 7", () => {
  const described = { gameId: GAME, text: "Rules" };
  const desk = opened();
  expect(refused(desk, "describeGame", { ...described, gameId: 3 })).toMatchObject({
    code: "game_not_found",
  });
  expect(desk.book.gameDetails(gameId(3))).toBeUndefined();
  desk.accept("voidGame", { gameId: GAME });
  expect(refused(desk, "describeGame", described)).toEqual({ code: "wrong_status", gameStatus: "voided" });
  expect(refused(deskWith(match([RESULT])), "describeGame", described)).toMatchObject({ path: "gameId" });
  expect(opened({ version: 6 }).refusal("describeGame", described)).toMatchObject({ code: "book_version" });
});

test("a game tells which of its stakes come from cash-outs", () => {
  const desk = new Desk();
  const pricing = { strategy: "lmsr", virtualStake: 10_000, margin: 10_000 };
  desk.accept("createGame", { question: "Who?", category: "real", outcomes: ["A", "B", "C"], pricing });
  for (const stake of [1_000, 9_000]) desk.accept("placeBet", desk.slip(GAME, 1, stake, { accept: "any" }));
  desk.accept("cashOut", { actor: "alice", betId: 1, price: 1, accept: "any" });
  const { bets, cashedOut } = details(desk);
  expect(bets).toBe(1);
  expect(desk.game(GAME).outcomes.map(({ staked }, at) => staked - cashedOut[at]!)).toEqual([9_000, 0, 0]);
});

describe("the latest stakes", () => {
  test("are the newest eight that stand, without their owners", () => {
    const desk = opened();
    for (let stake = 101; stake <= 110; stake++) desk.place(GAME, 1 + (stake % 2), stake);
    desk.accept("voidBet", { betId: 9, reason });
    const { bets, latest } = details(desk);
    expect(bets).toBe(9);
    expect(latest.map(({ stake }) => stake)).toEqual([110, 108, 107, 106, 105, 104, 103, 102]);
    expect(latest[0]).toEqual({ position: 0, stake: 110, odds: 19_000, placedAt: desk.now });
  });

  test("are not shown for a fixture's market, or in a book that has had a cashier", () => {
    const [ofMatch, withCashier] = [deskWith(match([RESULT])), opened()];
    for (const desk of [ofMatch, withCashier]) desk.place(GAME, 1, 100);
    withCashier.accept("setRules", { payments: "cashier", reason });
    for (const desk of [ofMatch, withCashier]) expect(details(desk)).toMatchObject({ bets: 1, latest: [] });
  });
});
