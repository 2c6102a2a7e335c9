// @module-tag feature
// Which prices make a win unusual, also while its settlement is pending.

import { describe, expect, test } from "vitest";
import { match, prices, reason, TOTAL } from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { place } from "../multiples/multiples-desk.ts";
import { Reviewed, WIN } from "./review-desk.ts";

function isUnusual(purse: Reviewed): boolean {
  purse.settle(1);
  expect(purse.desk.bet(1).status).toBe("won");
  return purse.gains.length > 0;
}

/** After this, the history of game 1 leaves out the next price, and every second one from there. */
function fillHistory(purse: Reviewed, odds: number): void {
  for (let count = 0; count < 200; count++) purse.move(1, count % 2 ? odds : odds + 0.01);
}

describe("odds of 6 in a game without a start", () => {
  function backed(...odds: number[]): Reviewed {
    const purse = new Reviewed({}, 0);
    purse.bet(purse.offer(6, ...odds), 100);
    return purse;
  }

  test("are moved if they fall for a while", () => {
    const purse = backed(1.1);
    for (const odds of [2, 6]) purse.move(1, odds);
    expect(isUnusual(purse)).toBe(true);
  });

  test("are moved if they fall to a last price that the history lacks", () => {
    const purse = backed(1.1);
    fillHistory(purse, 6);
    purse.move(1, 2);
    expect(isUnusual(purse)).toBe(true);
  });

  test("are not moved if the outcome is no longer offered", () => {
    const purse = backed(2, 2);
    purse.desk.accept("setPrices", { gameId: 1, odds: prices(0, 1.9, 1.9) });
    expect(isUnusual(purse)).toBe(false);
  });

  test.each(["before", "after"])("may fall for a non-runner only if that came after the bet (%s)", (when) => {
    const purse = new Reviewed({}, 0);
    const gameId = purse.offer(6, 2, 2);
    if (when === "after") purse.bet(gameId, 100);
    purse.desk.accept("withdrawOutcome", { gameId, outcome: "opt3", reason });
    purse.desk.accept("setPrices", { gameId, odds: prices(6, 1.1, 0) });
    purse.desk.accept("resumeGame", { gameId });
    purse.bet(gameId, 100);
    purse.desk.accept("setPrices", { gameId, odds: prices(2, 1.8, 0) });
    purse.settle(gameId);
    expect(purse.gains.map(({ betId }) => betId)).toEqual([when === "after" ? 2 : 1]);
  });
});

describe("a rise in play", () => {
  function playing(): Reviewed {
    const purse = new Reviewed({}, 0);
    purse.desk.accept("putFixture", match([TOTAL], { inPlay: true, delayMs: 0 }));
    purse.desk.kickOff();
    return purse;
  }

  function report(purse: Reviewed, goals: number, odds: number): void {
    purse.desk.accept("setLive", firstHalf([goals, 0]));
    purse.move(1, odds);
  }

  function betIn5Seconds({ desk }: Reviewed): void {
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("waiting");
    desk.tick(desk.now + 5_000);
  }

  test.each([0, 1])("counts for five minutes (%i ms more)", (late) => {
    const purse = playing();
    report(purse, 0, 1.9);
    purse.desk.now++;
    for (const odds of [2, 6]) purse.move(1, odds);
    purse.desk.now += 295_000 + late;
    report(purse, 0, 6);
    betIn5Seconds(purse);
    expect(isUnusual(purse)).toBe(late === 0);
  });

  test("counts no longer than that although the odds fall back", () => {
    const purse = playing();
    purse.move(1, 6);
    purse.desk.now += 300_001;
    purse.rig(1, 100);
    expect(isUnusual(purse)).toBe(false);
  });

  test.each([1, 0])("is explained by a goal before the bet, and by no later one (%i before)", (goals) => {
    const purse = playing();
    report(purse, 0, 1.9);
    purse.desk.now++;
    purse.move(1, 2);
    report(purse, goals, 6);
    betIn5Seconds(purse);
    purse.desk.now += 60_000;
    report(purse, 1, 6);
    expect(isUnusual(purse)).toBe(goals === 0);
  });
});

test("a leg that the server's own feed has moved is ordinary beside one that a person has priced", () => {
  const purse = new Reviewed({}, 1);
  const { desk } = purse;
  const feed = { actor: "feeds", byKey: true };
  desk.accept("watchGains", { needsApproval: false, feedAccounts: ["feeds"] });
  desk.accept("putFixture", match([TOTAL], feed));
  desk.accept("setPrices", { ...feed, gameId: 2, odds: prices(6, 1.1) });
  place(
    desk,
    1_000,
    [1, 2].map((game) => [game, 1] as const),
  );
  for (const game of [1, 2]) purse.settle(game);
  expect([desk.book.multiples.get(1)?.status, purse.gains]).toEqual(["won", []]);
});

describe("before its row is written, a win", () => {
  function waitingAfter(purse: Reviewed, game = 1, winner = "opt1"): number {
    purse.setPace(0);
    purse.settle(game, winner);
    return purse.waiting;
  }

  function betOften({ desk }: Reviewed, count: number, outcome: number, stake: number): void {
    const slip = desk.slip(1, outcome, stake);
    for (let made = 0; made < count; made++) desk.accept("placeBet", slip);
  }

  test.each([0, 1])("waits if it takes all gains above the default limit (by %i)", (excess) => {
    const purse = new Reviewed();
    purse.rig(1, 10);
    purse.setDefaultLimit(purse.gainLittle(2) + 50 - excess);
    expect(waitingAfter(purse)).toBe(excess * 50);
  });

  test("waits in a streak that began on the same day", () => {
    const purse = new Reviewed();
    for (const game of [1, 2]) purse.bet(game, 1_000);
    purse.setDefaultLimit(100);
    purse.settle(2);
    expect(waitingAfter(purse)).toBe(900);
  });

  test("waits at odds that the history lacks", () => {
    const purse = new Reviewed();
    fillHistory(purse, 1.9);
    purse.rig(1);
    expect(waitingAfter(purse)).toBe(WIN);
  });

  test("waits on the second outcome too", () => {
    const purse = new Reviewed();
    purse.desk.accept("setPrices", { gameId: 1, odds: prices(1.8, 6) });
    purse.desk.place(1, 2, 10_000);
    expect(waitingAfter(purse, 1, "opt2")).toBe(WIN);
  });

  test("waits at odds that a correction has given it", () => {
    const purse = new Reviewed();
    purse.move(1, 2);
    purse.desk.accept("voidBet", { betId: purse.bet(1, 10_000), odds: 60_000, reason });
    const early = waitingAfter(purse);
    purse.setPace(100);
    purse.desk.accept("expire", { actor: "system" });
    expect([early, purse.waiting]).toEqual([WIN, WIN]);
  });

  test("is free in a game whose odds follow the stakes", () => {
    const purse = new Reviewed({}, 0);
    purse.desk.accept("createGame", {
      question: "Rain?",
      category: "real",
      outcomes: ["Yes", "No"],
      pricing: {},
    });
    purse.bet(1, 100);
    expect(waitingAfter(purse)).toBe(0);
  });

  test("follows a correction that leaves the balance as it is", () => {
    const purse = new Reviewed();
    purse.desk.accept("setPrices", { gameId: 1, odds: prices(6, 2) });
    purse.bet(1, 10_000);
    purse.desk.place(1, 2, 30_000);
    purse.settle(1);
    expect(purse.waiting).toBe(WIN);
    purse.setPace(0);
    purse.correct(1, "opt2");
    expect(purse.waiting).toBe(0);
  });

  test("is judged by itself among 256 bets", () => {
    const purse = new Reviewed();
    betOften(purse, 255, 1, 10);
    purse.rig(1);
    expect(waitingAfter(purse)).toBe(WIN);
  });

  test("waits although more bets than that have lost as much", () => {
    const purse = new Reviewed();
    betOften(purse, 256, 2, 100);
    purse.rig(1, 5_120);
    expect(waitingAfter(purse)).toBe(25_600);
  });

  test("of more bets than that is free if only the loser's odds have moved", () => {
    const purse = new Reviewed();
    betOften(purse, 257, 1, 100);
    purse.desk.accept("setPrices", { gameId: 1, odds: prices(1.8, 6) });
    waitingAfter(purse, 1, "opt2");
    purse.correct(1, "opt1");
    expect(purse.waiting).toBe(0);
  });

  test("of more bets than that waits at odds that the history lacks, until a correction takes all back", () => {
    const purse = new Reviewed();
    fillHistory(purse, 1.9);
    purse.move(1, 6);
    betOften(purse, 260, 1, 100);
    purse.move(1, 1.9);
    expect(waitingAfter(purse)).toBe(260 * 500);
    purse.correct(1, "opt2");
    expect(purse.waiting).toBe(0);
  });
});

test("an entry writes fewer unusual wins than ordinary ones, because each is more work", () => {
  const purse = new Reviewed();
  for (let count = 0; count < 2; count++) purse.rig(1);
  purse.setPace(2);
  purse.settle(1);
  expect([purse.gains.length, purse.waiting]).toEqual([1, 2 * WIN]);
});
