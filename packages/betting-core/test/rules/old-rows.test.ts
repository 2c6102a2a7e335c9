// @module-tag feature
// Limits, gifts and statements read an account's ledger, whose rows may be in the archive or not written yet.

import { describe, expect, test } from "vitest";
import { DEPOSITS_MAX } from "../../src/kernel/base/money.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { type Desk, deskWith, GIFT, match, NO_LIMITS, reason, RESULT } from "../contract/desk.ts";
import { ALICE, BOB, DAY, paced, START } from "../fixtures.ts";
import { alice, pretend } from "./edges.ts";

const LATER = match([RESULT], { ref: "later", participants: ["Leeds", "Hull"], startsAt: START + 300 * DAY });

const pay = (amount: number) => ({ ...alice, amount });
const left = (desk: Desk) => desk.book.tightestBetLimit(ALICE, desk.now)?.remaining;

function limit(desk: Desk, limits: object): void {
  desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, ...limits } });
}

/** Each ledger row gets a segment of its own. A command that reads one fails the test. */
function archiving(desk = new ArchivingDesk()): ArchivingDesk {
  desk.policy = { rows: 1 };
  desk.accept("putFixture", LATER);
  return desk;
}

describe("with rows in the archive", () => {
  test("a limit forgets the last deposit that it has counted", () => {
    const desk = archiving();
    limit(desk, { deposit: { month: 500 } });
    desk.accept("deposit", pay(300));
    expect(desk.refusal("deposit", pay(201))).toMatchObject({ remaining: 200 });
    desk.age(31);
    desk.accept("deposit", pay(500));
  });

  test("the daily share of a nearly full book counts only the last day", () => {
    const desk = archiving();
    desk.accept("deposit", pay(300));
    desk.age(31);
    pretend(desk, { deposits: DEPOSITS_MAX - 10_000_000 });
    expect(desk.refusal("deposit", pay(1_001))).toMatchObject({ remaining: 1_000 });
  });

  test("the void of a bet that is a month old frees nothing of a limit", () => {
    const desk = archiving();
    desk.policy = { rows: 1, ageMs: 0 };
    const betIds = [desk.place(1, 1, 300), desk.place(1, 1, 200), desk.place(1, 1, 100)];
    desk.now++;
    desk.age(0);
    desk.now += 30 * DAY;
    limit(desk, { stake: { month: 1_000 } });
    desk.accept("voidBet", { betId: 3, odds: 19_000, reason });
    for (const betId of [...betIds.slice(0, 2), 4]) desk.accept("voidBet", { betId, reason });
    expect(desk.refusal("placeBet", desk.slip(1, 1, 1_001))).toMatchObject({ remaining: 1_000 });
  });

  test("the void of a younger bet frees its stake", () => {
    const desk = archiving();
    desk.policy = { rows: 1, ageMs: 0 };
    const betId = desk.place(1, 1, 300);
    desk.age(1);
    desk.accept("voidBet", { betId, reason });
    limit(desk, { stake: { month: 1_000 } });
    expect(left(desk)).toBe(1_000);
  });

  test("each stake frees a gift of version 2 once, however often its owner asks", () => {
    const desk = archiving(new ArchivingDesk({ rules: { welcome: { amount: 1_000, stakeFirst: true } } }, 2));
    const withdrawable = () => desk.book.account(ALICE)!.withdrawable;
    for (let count = 0; count < 40; count++) desk.accept("deposit", pay(1));
    desk.place(1, 1, 300);
    expect([withdrawable(), withdrawable()]).toEqual([40, 40]);
    desk.accept("voidBet", { betId: 1, reason });
    desk.accept("voidBet", { betId: desk.place(1, 1, 200), reason });
    desk.age(31);
    expect(desk.refusal("withdraw", pay(541))).toMatchObject({ withdrawable: 540 });
  });

  test("a search by date skips the rows after it", () => {
    const desk = archiving();
    desk.accept("openAccount", alice);
    desk.now += DAY;
    for (let count = 0; count < 100; count++) desk.accept("deposit", pay(1));
    desk.age(31);
    const { reads } = desk.files;
    expect(desk.book.transactions(ALICE, { to: START + 1 } as never).items).toMatchObject([{ amount: GIFT }]);
    expect(desk.files.reads - reads).toBeLessThan(50);
  });
});

describe("while a result's rows are not written", () => {
  function slowDesk(): Desk {
    const desk = deskWith(match([RESULT]));
    desk.accept("putFixture", LATER);
    paced(desk.book, 0, 99);
    return desk;
  }
  const score = (desk: Desk, home: number) => desk.record({ state: "final", score: [home, 0] }, { reason });

  test("a win that is taken back counts as a loss for exactly a day", () => {
    const desk = slowDesk();
    limit(desk, { loss: { day: 1_000 } });
    desk.place(1, 1, 100);
    score(desk, 1);
    desk.tick(desk.now + DAY);
    score(desk, 0);
    expect([DAY - 1, DAY].map((ms) => desk.book.tightestBetLimit(ALICE, desk.now + ms)?.remaining)).toEqual([
      800, 1_000,
    ]);
  });

  test("wins that were credited together leave a limit's day together", () => {
    const desk = slowDesk();
    limit(desk, { loss: { day: 1_000 } });
    for (const stake of [100, 200]) desk.place(1, 1, stake);
    score(desk, 1);
    desk.accept("deposit", pay(1));
    expect(left(desk)).toBe(1_000);
    desk.tick(desk.now + DAY);
    desk.place(2, 1, 400);
    expect(left(desk)).toBe(600);
  });

  test("no cursor of another customer leads into a statement", () => {
    const desk = slowDesk();
    for (const actor of ["bob", "alice", "bob", "alice"]) desk.place(1, 1, 100, actor);
    score(desk, 1);
    const cursors = desk.book.transactions(BOB, { limit: 2 }).items.map(({ seq }) => seq);
    expect(cursors.map((cursor) => desk.book.transactions(ALICE, { cursor }).items)).toEqual([[], []]);
  });
});
