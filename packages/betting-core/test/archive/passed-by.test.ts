// @module-tag feature
// The inbox, the sweeps and pending money read no file for what has long ended.

import { describe, expect, test } from "vitest";
import { unixMillis } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { match, reason, RESULT } from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";
import { PENDING, Purse } from "../purses/purse-desk.ts";
import { B, name, named } from "../restores/restore-desk.ts";
import { ArchivingDesk } from "./archiving-desk.ts";

function archiving(): ArchivingDesk {
  const desk = named(new ArchivingDesk());
  desk.policy = { rows: 1 };
  return desk;
}

describe("an archived market is passed by", () => {
  function afterMatch(): ArchivingDesk {
    const desk = archiving();
    desk.accept("putFixture", match([RESULT], { inPlay: true }));
    desk.place(1, 1, 100);
    desk.accept("setLive", firstHalf([1, 0]));
    desk.record({ state: "final", score: [1, 0] });
    for (const days of [100, 100]) desk.age(days);
    expect(stateOf.get(desk.book)!.games.isArchived(1)).toBe(true);
    return desk;
  }

  test("in a request that watches it", () => {
    const desk = afterMatch();
    const watched = { fixtureIds: [], gameIds: [1] };
    desk.accept("askApproval", { fingerprint: "a", request: "", watched, forADay: true });
    expect(desk.book.inbox.approvals(desk.book.at)).toMatchObject([{ expiresAt: desk.now + DAY }]);
  });

  test("in the count of late bets", () => {
    const desk = afterMatch();
    expect(desk.book.inbox.lateBets(unixMillis(START), 9)).toEqual([]);
  });

  test("after a restore", () => {
    const desk = afterMatch();
    name(desk, B, HOUR);
    expect(desk.book.restores()).toMatchObject([{ suspended: 0 }]);
  });
});

test("what pending money has won is free once its match is archived", () => {
  const desk = new ArchivingDesk({ rules: PENDING });
  desk.policy = { rows: 1 };
  const purse = new Purse({}, undefined, 1, desk);
  desk.accept("putFixture", match([RESULT]));
  desk.accept("setRules", { reviewGains: true, reason });
  purse.deposit(100_000);
  purse.sell(purse.bet(1, 100_000), 1.22);
  purse.bet(2, 1_000);
  desk.record({ state: "final", score: [1, 0] }, { fixtureId: 2 });
  expect(purse.free).toBe(0);
  for (const days of [100, 100]) desk.age(days);
  expect(purse.withdraw(2_000)).toBe("accepted");
});

test("an archived decision is read only if it is recent enough, and not forgotten", () => {
  const desk = archiving();
  const { inbox } = desk.book;
  desk.accept("setTerms", { userId: "alice", verified: true, reason });
  desk.age(100);
  desk.files.isReadable = false;
  expect(inbox.decisions(desk.now, 0)).toEqual([]);
  desk.files.isReadable = true;
  expect(inbox.decisions(START, 0)).toMatchObject([{ kind: "verified" }]);
  desk.now += 365 * DAY;
  desk.accept("forgetArchive", { before: START + 100 * DAY, reason });
  expect(inbox.decisions(START, 0)).toEqual([]);
});
