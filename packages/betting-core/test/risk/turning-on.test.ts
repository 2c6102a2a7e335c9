// @module-tag feature
// The rule `risk` is turned on in a book that has more bets than one entry may count.

import { expect, test } from "vitest";
import { checkRisk } from "../../src/features/risk/check-risk.ts";
import { MULTIPLES_PER_SLICE, SINGLES_PER_SLICE } from "../../src/features/risk/risk-sweeps.ts";
import { restoreBook } from "../../src/index.ts";
import { internals } from "../../src/invariants.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { reason, RESULT } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { finish, FUND, numberedMatch, place } from "../multiples/multiples-desk.ts";

const STAKE = 10;
const LEFT_OVER = 5;

test("ticks count the older bets, which may change meanwhile, and read no file of the archive", async () => {
  const desk = new ArchivingDesk();
  for (const number of [1, 2, 3])
    desk.accept(
      "putFixture",
      numberedMatch(number, [RESULT], number < 3 ? { startsAt: START + 50 * DAY } : {}),
    );
  desk.accept("fundMultiples", { amount: FUND, reason });
  for (let bet = 0; bet < SINGLES_PER_SLICE + LEFT_OVER; bet++) desk.place(1, 1, STAKE, `user-${bet % 50}`);
  for (let bet = 0; bet < MULTIPLES_PER_SLICE + LEFT_OVER; bet++)
    place(desk, STAKE, [
      [1, 1],
      [2, 1],
    ]);
  desk.place(3, 1, STAKE);
  finish(desk, 3, 1, 0);
  desk.policy = { rows: 1_024 };
  desk.age(40);
  expect(internals(desk.book).bets.first).toBeGreaterThan(LEFT_OVER);
  const counted = (book = desk.book): number => book.risk.ofMatch(1)!.counted / STAKE;
  const firstSlices = SINGLES_PER_SLICE + MULTIPLES_PER_SLICE;
  const { reads } = desk.files;

  desk.accept("setRules", { risk: {}, reason });
  expect([counted(), desk.files.reads]).toEqual([firstSlices, reads]);
  // The first of these has yet to be counted, and the second has just been.
  for (const id of [LEFT_OVER, LEFT_OVER + 1]) {
    desk.accept("voidBet", { betId: id, reason });
    desk.accept("voidMultiple", { multipleId: id, reason });
  }
  const restored = await restoreBook(desk.book.snapshot().encode(), { archive: desk.files });
  expect([counted(), counted(restored)]).toEqual([firstSlices - 2, firstSlices - 2]);

  desk.accept("setRules", { risk: null, reason });
  expect([internals(desk.book).risk.matches.size, internals(desk.book).sweeps.isEmpty]).toEqual([0, true]);
  desk.accept("setRules", { risk: {}, reason });
  desk.age(0);
  expect(counted()).toBe(firstSlices + 2 * LEFT_OVER - 4);
  checkRisk(internals(desk.book));
});
