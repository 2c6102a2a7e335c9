// A wrong start voids a leg, the customer sells the multiple, and the corrected start opens that leg again.

import { describe, expect, it } from "vitest";
import { restoreBook } from "../../src/index.ts";
import { type Desk, deskWith, KICK_OFF, reason } from "../contract/desk.ts";
import { DAY, START } from "../fixtures.ts";
import { finish, fundedDesk, multiple, numberedMatch, payAll, place } from "../multiples/multiples-desk.ts";

/** Alice's treble of 10.00 has the home sides of three matches at 2.00. She sells it while the first leg is void. */
function soldWithVoidLeg(beforeSale = (_desk: Desk): void => {}): Desk {
  const desk = fundedDesk(0, deskWith(undefined, { version: 4 }));
  desk.accept("putFixture", numberedMatch(1, undefined, { startsAt: KICK_OFF + DAY }));
  desk.accept("putFixture", numberedMatch(2));
  desk.accept("putFixture", numberedMatch(3, undefined, { startsAt: KICK_OFF + DAY }));
  desk.now += 10;
  place(
    desk,
    1000,
    [1, 4, 7].map((game) => [game, 1]),
  );
  desk.accept("recordStart", { fixtureId: 1, startsAt: START });
  payAll(desk);
  beforeSale(desk);
  desk.accept("cashOutMultiple", { actor: "alice", multipleId: 1, price: 1, accept: "any" });
  return desk;
}

function correctStart(desk: Desk): void {
  desk.accept("recordStart", { fixtureId: 1, startsAt: KICK_OFF + DAY });
  payAll(desk);
}

describe("in a book of version 4, a leg that opens again after the sale", () => {
  it("leaves the price as it is, also in a restored book", async () => {
    const desk = soldWithVoidLeg();
    const { payout } = multiple(desk, 1);
    correctStart(desk);
    expect(multiple(desk, 1)).toMatchObject({ status: "cashedOut", payout });
    expect(multiple(desk, 1).legs[0]?.picks[0]?.grade).toBeFalsy();
    expect((await restoreBook(desk.book.snapshot().encode())).digest()).toBe(desk.book.digest());
  });

  it.each([
    ["won", 1, 3748],
    ["lost", 0, 0],
  ])("prices the sale again once it has %s, whether result or start comes first", (_grade, goals, price) => {
    const payouts = [true, false].map((isStartFirst) => {
      const desk = soldWithVoidLeg((each) => finish(each, 2, 1, 0));
      if (isStartFirst) correctStart(desk);
      desk.now = KICK_OFF + DAY;
      finish(desk, 1, goals, 0);
      if (!isStartFirst) correctStart(desk);
      return multiple(desk, 1).payout;
    });
    expect(payouts).toEqual([price, price]);
  });

  it("does not hold up the correction of another leg", () => {
    const desk = soldWithVoidLeg((each) => finish(each, 2, 1, 0));
    correctStart(desk);
    desk.accept("resettleGame", { gameId: 4, winner: "opt3", reason });
    payAll(desk);
    expect(multiple(desk, 1)).toMatchObject({ status: "cashedOut", payout: 0 });
  });
});
