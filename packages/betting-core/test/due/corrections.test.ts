// What a real start has voided can come back. These tests pin what comes back, and what does not.

import { describe, expect, test } from "vitest";
import { type Desk, deskWith, KICK_OFF, market, match, reason } from "../contract/desk.ts";
import { START } from "../fixtures.ts";
import { finish, fundedDesk, multiple, payAll, place } from "../multiples/multiples-desk.ts";
import { double, gradesOf, HOMES, raise, restored, standing } from "../positions/positions-desk.ts";
import { sell } from "../sales/sales-desk.ts";

const [PLACED, SOLD, NOW] = [START + 100, START + 200, START + 300];

/** Alice has 10.00 on the home side of match 1 at 2.00, and a double of 10.00 with that leg. */
function withBets(desk = fundedDesk()): Desk {
  desk.now = PLACED;
  desk.place(1, 1, 1_000);
  double(desk);
  desk.now = NOW;
  return desk;
}

/** She has sold both a moment later. */
function withCashOuts(desk = fundedDesk()): Desk {
  desk.now = PLACED;
  desk.place(1, 1, 1_000);
  double(desk);
  desk.now = SOLD;
  sell(desk, 1);
  sellMultiple(desk);
  desk.now = NOW;
  return desk;
}

function sellMultiple(desk: Desk): void {
  desk.accept("cashOutMultiple", { actor: "alice", multipleId: 1, price: 1, accept: "any" });
}

function start(desk: Desk, startsAt: number) {
  const answer = desk.accept("recordStart", { fixtureId: 1, startsAt });
  payAll(desk);
  return answer;
}

const both = (desk: Desk) => [`${desk.bet(1).status} ${desk.bet(1).payout ?? 0}`, standing(desk, 1)];
const ofVersion4 = () => fundedDesk(3, deskWith(undefined, { version: 4 }));

describe("what staff void while a start has voided it", () => {
  test.each([
    ["voidBets", { gameId: 1 }],
    ["voidFixtureBets", { fixtureId: 1 }],
  ] as const)("stays void when the start is corrected, after %s", async (type, subject) => {
    const desk = withBets();
    start(desk, PLACED);
    const span = { ...subject, from: PLACED, until: PLACED + 1, reason };
    expect(desk.accept(type, span)).toMatchObject({ changed: true, voided: 0 });
    expect(desk.accept(type, span).changed).toBe(false);
    await restored(desk);
    start(desk, KICK_OFF);
    finish(desk, 1, 1, 0);
    expect([desk.bet(1).status, gradesOf(desk, 1)[0], desk.gain()]).toEqual(["void", "void", -1_000]);
  });

  test("stays void after a void of the one bet", () => {
    const desk = withBets();
    for (const fixtureId of [1, 2]) desk.accept("recordStart", { fixtureId, startsAt: PLACED });
    expect(desk.answer("voidBet", { betId: 1, reason, odds: 15_000 })).toBe("bet_closed");
    expect([1, 2].map(() => desk.accept("voidBet", { betId: 1, reason }).changed)).toEqual([true, false]);
    desk.accept("voidMultiple", { multipleId: 1, reason });
    start(desk, KICK_OFF);
    expect([both(desk), desk.gain()]).toEqual([["void 1000", "void 1000"], 0]);
  });

  test("stays undone if it is a cash-out", () => {
    const desk = withCashOuts();
    start(desk, SOLD);
    desk.accept("voidSale", { betId: 1, reason });
    desk.accept("voidMultipleSale", { multipleId: 1, reason });
    start(desk, KICK_OFF);
    expect([both(desk), desk.gain()]).toEqual([["open 0", "open 0"], -2_000]);
  });
});

describe("a cash-out keeps its customer's decision", () => {
  test.each([
    ["the cash-out", SOLD, 2],
    ["the bet itself", PLACED, 3],
  ])("if a wrong start has voided %s, whatever the result is by then", (_what, startsAt, count) => {
    const desk = withCashOuts();
    const [sold, gain] = [both(desk), desk.gain()];
    start(desk, startsAt);
    expect(both(desk).join()).not.toContain("cashedOut");
    finish(desk, 1, 0, 1);
    expect(start(desk, KICK_OFF).restored).toBe(count);
    expect([both(desk), desk.gain()]).toEqual([sold, gain]);
    expect(desk.bet(1).corrections?.at(-1)?.reason).toBe("The start of the match was corrected");
  });

  test("to sell a multiple without the leg that a wrong start had voided", () => {
    const desk = fundedDesk();
    desk.now = PLACED;
    place(desk, 1_000, [...HOMES, [7, 1]]);
    start(desk, PLACED);
    sellMultiple(desk);
    const { payout } = multiple(desk, 1);
    start(desk, KICK_OFF);
    for (const goals of [0, 2]) {
      finish(desk, 1, goals, 1);
      expect(standing(desk, 1)).toBe(`cashedOut ${payout}`);
    }
  });

  test("and of two that sold the same stake, the earlier one counts", () => {
    const desk = deskWith(match([market("total", [1.9, 1.9], 2.5)], { inPlay: true }));
    desk.place(1, 1, 1_000);
    desk.now = SOLD;
    const first = sell(desk, 1);
    desk.now = NOW;
    start(desk, SOLD);
    desk.now++;
    desk.accept("setPrices", { gameId: 1, odds: [12_500, 40_000] });
    expect(sell(desk, 1)).toBeGreaterThan(first);
    start(desk, KICK_OFF);
    expect([desk.bet(1).payout, desk.gain()]).toEqual([first, first - 1_000]);
  });
});

test("a real start reaches a voided market, which may be settled later", () => {
  const desk = withBets();
  desk.accept("voidGame", { gameId: 1, reason });
  start(desk, PLACED);
  desk.accept("resettleGame", { gameId: 1, winner: "opt1", voided: true, reason });
  payAll(desk);
  expect([desk.bet(1).status, gradesOf(desk, 1)[0], desk.gain()]).toEqual(["void", "void", -1_000]);
});

describe("after a raise from version 4", () => {
  test("a late bet stays void until its start is recorded again", async () => {
    const desk = withBets(ofVersion4());
    start(desk, PLACED);
    raise(desk);
    await restored(desk);
    expect(start(desk, PLACED)).toMatchObject({ voided: 0, restored: 0 });
    expect([desk.bet(1).status, desk.gain()]).toEqual(["void", -1_000]);
    expect(start(desk, PLACED + 1).restored).toBe(2);
    expect([both(desk), desk.gain()]).toEqual([["open 0", "open 0"], -2_000]);
  });

  test("a cash-out that a start had undone stays undone", () => {
    const desk = withCashOuts(ofVersion4());
    start(desk, SOLD);
    raise(desk);
    start(desk, KICK_OFF);
    expect(both(desk)).toEqual(["open 0", "open 0"]);
  });

  test("a cash-out that stood follows the start like a new one", () => {
    const desk = withCashOuts(ofVersion4());
    const sold = both(desk);
    raise(desk);
    start(desk, SOLD);
    expect(both(desk)).toEqual(["open 0", "open 0"]);
    start(desk, KICK_OFF);
    expect(both(desk)).toEqual(sold);
  });
});
