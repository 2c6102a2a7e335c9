// @module-tag feature
// The rule `risk` is turned on in a book with lost multiples whose other legs are still open.

import { expect, test } from "vitest";
import { MULTIPLES_PER_SLICE } from "../../src/features/risk/risk-sweeps.ts";
import { checkBook, restoreBook } from "../../src/index.ts";
import { internals } from "../../src/invariants.ts";
import { SWEEP } from "../../src/features/sweeps/sweeps-table.ts";
import { type Desk, deskWith, KICK_OFF, market, reason } from "../contract/desk.ts";
import { HOUR } from "../fixtures.ts";
import { type Choice, finish, fundedDesk, numberedMatch, place } from "../multiples/multiples-desk.ts";
import { capOf, RISK } from "./risk-desk.ts";

const LATER: Choice = [2, 1];

function twoMatches(version: number): Desk {
  const desk = fundedDesk(0, deskWith(undefined, { version }));
  desk.accept("putFixture", numberedMatch(1, [market("1x2", [100, 20, 1.02])]));
  desk.accept("putFixture", numberedMatch(2, [market("1x2", [6, 4, 1.5])], { startsAt: KICK_OFF + HOUR }));
  return desk;
}

/** Two more multiples have lost their first leg than one slice may count. */
function manyLost(version: number): Desk {
  const desk = twoMatches(version);
  for (let count = 0; count < MULTIPLES_PER_SLICE + 2; count++) place(desk, 10, [[1, 3], LATER]);
  finish(desk, 1, 1, 0);
  return desk;
}

function restOfSweep({ book }: Desk): number {
  const rest = internals(book).sweeps.get(SWEEP.multiplesAtRisk);
  return rest === undefined ? 0 : rest.last + 1 - rest.next;
}

test("a running and a restored book leave the same room for small stakes", async () => {
  const desk = twoMatches(6);
  place(desk, 100, [[1, 1], LATER]);
  place(desk, 5_800, [[1, 3], LATER]);
  finish(desk, 1, 1, 0);
  desk.accept("setRules", { risk: RISK, reason });
  const restored = { book: await restoreBook(desk.book.snapshot().encode()), now: desk.now };
  // As they were placed, the two legs win 29 500 of the match's 30 000.
  expect([desk, restored].map((each) => capOf(each, 2, "opt1", "bob"))).toEqual([100, 100]);
});

test.each([
  [5, 0],
  [6, 2],
])("in version %i, the first slice leaves %i of them to a tick", (version, left) => {
  const desk = manyLost(version);
  desk.accept("setRules", { risk: RISK, reason });
  expect(restOfSweep(desk)).toBe(left);
});

test("those without an open leg do not slow the sweep", () => {
  const desk = manyLost(6);
  desk.now += HOUR;
  finish(desk, 2, 1, 0);
  desk.accept("setRules", { risk: RISK, reason });
  expect(restOfSweep(desk)).toBe(0);
});

test("voids and a correction during the sweep count each of them once", () => {
  const desk = manyLost(6);
  desk.accept("setRules", { risk: RISK, reason });
  // The first of these has yet to be counted, and the second has just been.
  for (const multipleId of [2, 3]) desk.accept("voidMultiple", { multipleId, reason });
  checkBook(desk.book);
  finish(desk, 1, 0, 1);
  expect([restOfSweep(desk), desk.book.risk.ofMatch(2)?.counted]).toEqual([0, MULTIPLES_PER_SLICE * 50]);
});

test("checkBook finds a wrong sum of the loads that they have freed", async () => {
  const book = await restoreBook(manyLost(6).book.snapshot().encode());
  internals(book).multiplesIndex.byGame.get(2)!.freedLoads[0]! += 1;
  expect(() => checkBook(book)).toThrow("sums of multiples");
});

test.each(["open", "cashed out"])("in version 5, multiples that are %s do fill a slice", (status) => {
  const desk = twoMatches(5);
  for (let count = 0; count < MULTIPLES_PER_SLICE + 2; count++) {
    const multipleId = place(desk, 10, [[1, 3], LATER]);
    if (status !== "open")
      desk.accept("cashOutMultiple", { actor: "alice", multipleId, price: 1, accept: "any" });
  }
  desk.accept("setRules", { risk: RISK, reason });
  expect(restOfSweep(desk)).toBe(2);
});
