// The allowance, overdue matches and the money of seasons, each at its boundary.

import { describe, expect, test } from "vitest";
import { WELCOME_DEBT_MAX } from "../../src/kernel/base/money.ts";
import { unixMillis } from "../../src/index.ts";
import { Desk, KICK_OFF, market, reason, RESULT, TOTAL } from "../contract/desk.ts";
import { secondHalf } from "../contract/live-desk.ts";
import { ALICE, DAY, HOUR, paced } from "../fixtures.ts";
import { freeze } from "../freezes/freeze.ts";
import { finish, MARKETS, numberedMatch, place } from "../multiples/multiples-desk.ts";
import { alice, pretend, refused } from "../rules/edges.ts";
import { balance, CLUB, clubDesk, LEVEL } from "./club-desk.ts";

const allowance = { amount: LEVEL + 500, everyDays: 7 };

describe("the allowance", () => {
  test("needs the rule and an account", () => {
    expect(refused(clubDesk(), "claimAllowance", alice)).toEqual({ code: "no_allowance" });
    const desk = clubDesk({ allowance });
    expect(desk.book.allowance(ALICE)?.missing).toBe(allowance.amount);
    expect(refused(desk, "claimAllowance", alice)).toMatchObject({ path: "actor" });
  });

  test("is due again after its days, to the millisecond", () => {
    const desk = clubDesk({ allowance });
    desk.accept("openAccount", alice);
    desk.accept("claimAllowance", alice);
    const dueAt = desk.now + 7 * DAY;
    desk.now = dueAt - 1;
    expect(refused(desk, "claimAllowance", alice)).toEqual({ code: "allowance_not_due", dueAt });
    desk.now++;
    expect(desk.answer("claimAllowance", alice)).toBe("accepted");
  });

  test("is not used up by a member whom a pending win has lifted above it", () => {
    const desk = clubDesk({ allowance });
    paced(desk.book, 0);
    desk.place(1, 1, 1_000);
    finish(desk, 1, 1, 0);
    expect(desk.accept("claimAllowance", alice)).toMatchObject({ changed: false, balance: LEVEL + 1_000 });
    expect(desk.book.allowance(ALICE)?.dueAt).toBeNull();
  });

  test.each([
    [500, 500],
    [499, 0],
  ])("of a house that can owe %i more is %i", (room, missing) => {
    const desk = new Desk({ rules: { ...CLUB, allowance } });
    desk.accept("openAccount", alice);
    pretend(desk, { house: room - WELCOME_DEBT_MAX });
    expect(desk.book.allowance(ALICE)?.missing).toBe(missing);
  });

  test("counts a multiple as money if its leg on an overdue match is decided", () => {
    const desk = clubDesk({ allowance });
    desk.accept("putFixture", numberedMatch(4, MARKETS, { startsAt: KICK_OFF + DAY }));
    place(desk, 100, [
      [1, 1],
      [10, 1],
    ]);
    desk.accept("voidGame", { gameId: 1, reason });
    desk.tick(KICK_OFF + 2 * HOUR);
    expect(desk.book.allowance(ALICE)?.missing).toBe(500);
  });
});

describe("a match is overdue", () => {
  const hoursOf = ({ book }: Desk) =>
    [2, 4].find((hours) =>
      book.club.overdue(unixMillis(KICK_OFF + hours * HOUR)).some(({ fixtureId }) => fixtureId === 4),
    );

  function withMatch(markets = [RESULT, TOTAL], more = {}): Desk {
    const desk = clubDesk();
    desk.accept("putFixture", numberedMatch(4, markets, more));
    return desk;
  }

  test("after four hours in another sport than football, and until its result even without a market", () => {
    const desk = withMatch([], { sport: "basketball" });
    expect(hoursOf(desk)).toBe(4);
    finish(desk, 4, 90, 80);
    expect(hoursOf(desk)).toBeUndefined();
  });

  test.each([
    ["secondHalf", 4],
    ["ended", 2],
  ])("with a live score in the phase %s after %i hours", (phase, hours) => {
    const desk = withMatch();
    desk.now = KICK_OFF + HOUR;
    desk.accept("setLive", { ...secondHalf([0, 0], [0, 0], { phase, minute: 90 }), fixtureId: 4 });
    expect(hoursOf(desk)).toBe(hours);
  });

  test("only while one of its markets waits for the score", () => {
    const desk = withMatch();
    desk.accept("voidGame", { gameId: 10, reason });
    expect(hoursOf(desk)).toBe(2);
    desk.accept("voidGame", { gameId: 11, reason });
    expect([hoursOf(desk), hoursOf(withMatch([market("outright", [1.9, 1.9])]))]).toEqual([
      undefined,
      undefined,
    ]);
  });
});

describe("the rules", () => {
  test("begin no season without a table", () => {
    expect(clubDesk({ table: false }).book.club.seasons()).toEqual([]);
  });

  test("hide the picks again", () => {
    const desk = clubDesk({ showPicks: true });
    desk.place(1, 1, 100);
    desk.accept("setRules", { showPicks: false, reason });
    expect(desk.book.club.picksOn(1, unixMillis(KICK_OFF))).toEqual([]);
  });

  test("leave a season for money alone once it has a multiple", () => {
    const desk = clubDesk();
    place(desk, 100, [
      [1, 1],
      [4, 1],
    ]);
    desk.accept("setRules", { points: {}, reason });
    expect(desk.book.club.points.gameOf()).toBeUndefined();
  });
});

describe("a correction of the last season", () => {
  test("that takes as much as it pays needs no offset", () => {
    const desk = clubDesk();
    for (const outcome of [1, 1, 3]) desk.place(1, outcome, 10);
    finish(desk, 1, 1, 0);
    desk.accept("startSeason", { season: 2 });
    finish(desk, 1, 0, 1);
    expect(desk.book.transactions(ALICE).items.map(({ season }) => season)).not.toContain("offset");
  });

  test("holds the levelling back while it is pending", () => {
    const desk = clubDesk();
    desk.place(1, 1, 100);
    finish(desk, 1, 1, 0);
    const index = freeze(desk, { kind: "task", task: "seasons" });
    desk.accept("startSeason", { season: 2 });
    paced(desk.book, 0, 1);
    finish(desk, 1, 0, 1);
    desk.accept("releaseFreeze", { index, reason });
    expect(desk.book.club.isLevelling).toBe(true);
    while (desk.book.tickDue(desk.book.at)) desk.tick(desk.now);
    expect(balance(desk)).toBe(LEVEL);
  });
});

test.each(["seasons", "settlements"])(
  "levelling stands still and asks for no tick while the task %s is frozen",
  (task) => {
    const desk = clubDesk();
    desk.accept("openAccount", alice);
    freeze(desk, { kind: "task", task });
    desk.accept("startSeason", { season: 2 });
    expect([desk.book.club.isLevelling, desk.book.tickDue(desk.book.at)]).toEqual([true, false]);
  },
);
