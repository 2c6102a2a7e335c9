// @module-tag feature
// What the rule `risk` counts, and what it leaves out.

import { describe, expect, test } from "vitest";
import { checkBook, gameId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  type Desk,
  deskWith,
  KICK_OFF,
  type Market,
  market,
  prices,
  reason,
  RESULT,
} from "../contract/desk.ts";
import { firstHalf } from "../contract/live-desk.ts";
import { ALICE, DAY, HOUR, START } from "../fixtures.ts";
import {
  type Choice,
  finish,
  fundedDesk,
  legOf,
  numberedMatch,
  orderOf,
  payAll,
  place,
  preview,
} from "../multiples/multiples-desk.ts";
import { builder, double } from "../positions/positions-desk.ts";
import { alice } from "../rules/edges.ts";
import { quoteOf, sell } from "../sales/sales-desk.ts";
import { capsOf, link, RISK, riskDesk } from "./risk-desk.ts";

const EVENS = market("total", [2, 2], 2.5);
const POOL: Market = { type: "bothScore", pricing: { strategy: "tote", prior: [5_000, 5_000] } };
const BOTH: Choice[] = [
  [1, 1],
  [2, 1],
];
const ANY_PRICE = { ...alice, price: 1, accept: "any" };
const DELAYED = { inPlay: true, delayMs: 5_000 };

const counted = ({ book }: Desk): number | undefined => book.risk.ofMatch(1)?.counted;

describe("the largest stake", () => {
  test.each([
    [2, "opt1", "game_not_found"],
    [1, "over", "unknown_outcome"],
    [1, "opt3", "unknown_outcome"],
  ])("in game %i on %s is refused with %s", (game, outcome, code) => {
    expect(riskDesk([[EVENS]]).book.risk.largestStake(ALICE, gameId(game), outcome)).toMatchObject({ code });
  });

  test("is 0 from the start on, before any tick has closed the market", () => {
    const { book } = riskDesk([[EVENS]]);
    expect([KICK_OFF - 1, KICK_OFF].map((now) => capsOf({ book, now }, 1)[0])).toEqual([12_000, 0]);
  });

  test("in a pool is the same as without the rule", () => {
    expect(capsOf(riskDesk([[POOL]]), 1)).toEqual(capsOf(deskWith(numberedMatch(1, [POOL])), 1));
  });

  test.each(["personMax", "dayMax"])(
    "fills %s to the last cent, and then is 0 even at short odds",
    (limit) => {
      const desk = riskDesk([[EVENS]], { [limit]: 1_000 });
      desk.place(1, 1, 999);
      expect(capsOf(desk, 1)[0]).toBe(1);
      desk.place(1, 1, 1);
      desk.accept("setPrices", { gameId: 1, odds: prices(1.1, 5) });
      expect(capsOf(desk, 1)[0]).toBe(0);
    },
  );

  test("keeps all bets on a match within the customer's terms", () => {
    const desk = riskDesk([[EVENS]]);
    desk.place(1, 1, 600);
    desk.accept("setTerms", { userId: "alice", stakeMax: 1_000, reason });
    expect(desk.refusal("placeBet", desk.slip(1, 1, 401))).toEqual({ code: "stake_above_cap", cap: 400 });
  });

  test("allows for the gain of a cash-out", () => {
    const desk = riskDesk([[EVENS, RESULT]]);
    const bet = desk.place(1, 1, 4_000);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 5) });
    const cap = 12_000 - (sell(desk, bet) - 4_000);
    expect(desk.refusal("placeBet", desk.slip(2, 1, cap + 1))).toEqual({ code: "stake_above_cap", cap });
  });

  test("does not count the scores at which the bet would be void", () => {
    const desk = riskDesk([[RESULT, market("handicap", [2, 2], 0)]]);
    desk.place(1, 2, 4_000);
    expect(capsOf(desk, 2)).toEqual([12_000, 12_000]);
  });

  test("of an each-way bet goes by the fuller of its two markets", () => {
    const markets = [market("outright", [4, 4, 4, 4], 1), market("outright", [2, 2, 2, 2], 2)];
    const desk = riskDesk(
      [markets],
      {},
      { name: "The Oaks", participants: ["Ash", "Birch", "Cedar", "Elm"] },
    );
    desk.place(1, 2, 2_000);
    const legs = [{ ...legOf(desk, [1, 1]), place: { gameId: 2, odds: 20_000 } }];
    expect(preview(desk, { legs }).cap).toBe((12_000 - 6_000) / (3 + 1));
  });

  test("of a builder goes by its oldest price", () => {
    const desk = riskDesk([[RESULT, EVENS]], { smallStake: 0 }, { startsAt: START + DAY });
    desk.now = START + DAY - HOUR;
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.4, 4) });
    const { cap, legs } = preview(desk, { legs: [legOf(desk, ...BOTH)] });
    expect(cap * (legs[0]!.odds / 10_000 - 1)).toBeCloseTo(12_000 / 12, -1);
  });
});

describe("a match", () => {
  test("has the limit of its oldest price that is open at the time asked for", () => {
    const { book } = riskDesk([[EVENS]], {}, { startsAt: START + DAY });
    expect([START, START + DAY].map((at) => book.risk.ofMatch(1, at)?.limitNow)).toEqual([2_500, 30_000]);
  });

  test("counts no market that has its result", () => {
    const desk = riskDesk([[EVENS, RESULT]]);
    desk.place(1, 1, 700);
    desk.place(2, 1, 300);
    desk.accept("voidGame", { gameId: 1, reason });
    expect(counted(desk)).toBe(300);
  });

  test("counts no score that an away goal has ruled out, until the goal is taken back", () => {
    const desk = riskDesk(
      [[market("total", [2, 2], 0.5), market("winner", [2, 2])]],
      { matchMax: 12_000 },
      { inPlay: true, delayMs: 0 },
    );
    desk.place(1, 2, 12_000, "bob");
    desk.kickOff();
    const score = (away: number): void => {
      desk.accept("setLive", firstHalf([0, away]));
      desk.accept("setPrices", { gameId: 2, odds: prices(2, 2) });
    };
    score(1);
    expect([counted(desk), capsOf(desk, 2)[0]]).toEqual([0, 12_000]);
    score(0);
    expect(desk.answer("placeBet", desk.slip(2, 1, 100))).toBe("stake_above_cap");
  });

  test("counts a market that no score decides whatever the live score is", () => {
    const desk = riskDesk([[market("winner", [2, 2])]], {}, DELAYED);
    desk.place(1, 1, 700);
    desk.kickOff();
    desk.accept("setLive", firstHalf([1, 1]));
    expect(counted(desk)).toBe(700);
  });

  test.each([
    [0, true],
    [1, false],
  ])("offers a cash-out that passes its limit by %i: %s", (beyond, isOffered) => {
    const desk = riskDesk([[EVENS]], { matchMax: 5_000 });
    const bet = desk.place(1, 2, 1_000);
    desk.place(1, 1, 5_000 + beyond, "bob");
    expect(quoteOf(desk, bet) !== "no_cash_out").toBe(isOffered);
  });

  test("beyond its limit offers a cash-out that leaves the liability as it is", () => {
    const desk = riskDesk([[RESULT, market("handicap", [2, 2], 0)]]);
    const bet = desk.place(2, 1, 1_000);
    desk.place(1, 2, 4_000, "bob");
    desk.accept("setRules", { risk: { ...RISK, matchMax: 5_000 }, reason });
    expect(quoteOf(desk, bet)).toBeTypeOf("number");
  });
});

describe("a multiple", () => {
  test("counts a builder on its next pick once the first has won", () => {
    const desk = fundedDesk(2);
    desk.accept("setRules", { risk: RISK, reason });
    builder(desk);
    const before = counted(desk);
    desk.accept("closeGame", { gameId: 1 });
    desk.accept("settleGame", { gameId: 1, winner: "opt1" });
    payAll(desk);
    expect(counted(desk)).toBe(before);
  });

  test.each([
    ["leg", 0, 0],
    ["cash-out", 1, 1_000],
  ])("counts no profit once a span has voided its %s", (_, ms, left) => {
    const desk = riskDesk([[EVENS], [EVENS]]);
    const multipleId = place(desk, 1_000, BOTH);
    desk.now++;
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 5) });
    desk.accept("cashOutMultiple", { ...ANY_PRICE, multipleId });
    desk.accept("voidBets", { gameId: 1, from: START + ms, until: START + ms + 1, reason });
    expect(counted(desk)).toBe(left);
  });

  test("that waits takes the winnings of all its lines from the day", () => {
    const desk = riskDesk([[EVENS], [EVENS]], { dayMax: 9_000 }, DELAYED);
    for (const fixture of [1, 2]) desk.kickOff(KICK_OFF, fixture);
    desk.answer("placeMultiple", orderOf(desk, 1_000, BOTH, { folds: [1, 2] }));
    expect(capsOf(desk, 1)[1]).toBe(9_000 - (8_000 - 3_000));
  });

  test("shares no largest payout with a linked account without the rule", () => {
    const desk = riskDesk([[EVENS], [EVENS]]);
    desk.accept("setRules", { risk: null, multiples: { payoutMax: 10_000 }, reason });
    link(desk, "alice", "twin");
    place(desk, 2_000, BOTH, { actor: "twin" });
    expect(preview(desk, orderOf(desk, 1, BOTH)).cap).toBe(2_500);
  });
});

describe("when the rule is turned on", () => {
  test("earlier bets do not count towards the day, and earlier requests keep their terms", () => {
    const desk = deskWith(numberedMatch(1, [EVENS], DELAYED));
    const betId = desk.place(1, 1, 700);
    desk.kickOff();
    desk.answer("requestCashOut", { ...ANY_PRICE, betId });
    desk.answer("placeBet", desk.slip(1, 1, 20_000));
    desk.accept("setRules", { risk: { ...RISK, dayMax: 1_000 }, reason });
    expect([counted(desk), capsOf(desk, 1)[1]]).toEqual([700, 1_000]);
    desk.tick(desk.now + 5_000);
    expect(desk.bet(2)).toMatchObject({ stake: 20_000, odds: 20_000 });
  });

  test("again, a waiting bet counts again; while it is off, that bet gets any odds", () => {
    const desk = riskDesk([[EVENS]], {}, DELAYED);
    desk.kickOff();
    desk.answer("placeBet", desk.slip(1, 1, 12_000, { accept: "any" }));
    for (const risk of [null, RISK]) desk.accept("setRules", { risk, reason });
    expect(counted(desk)).toBe(12_000);
    desk.accept("setRules", { risk: null, reason });
    desk.accept("setPrices", { gameId: 1, odds: prices(3, 1.5) });
    desk.tick(desk.now + 5_000);
    expect(desk.bet(1).odds).toBe(30_000);
  });

  test("it reads no bet, multiple or market from the archive", () => {
    const desk = fundedDesk(1, new ArchivingDesk());
    desk.policy = { rows: 2 };
    desk.accept("putFixture", numberedMatch(2, [EVENS], { startsAt: KICK_OFF + 365 * DAY }));
    for (let count = 0; count < 4; count++) desk.place(1, 1, 100);
    place(desk, 100, [
      [1, 2],
      [4, 1],
    ]);
    double(desk);
    finish(desk, 1, 1, 0);
    desk.age(100);
    desk.accept("setRules", { risk: RISK, reason });
    checkBook(desk.book);
    expect([desk.book.multiples.isArchived(1), desk.book.risk.ofMatch(2)?.counted]).toEqual([true, 2_000]);
  });
});

test("a waiting bet gets odds that have fallen, even if the limits were lowered meanwhile", () => {
  const desk = riskDesk([[EVENS]], {}, DELAYED);
  desk.kickOff();
  desk.answer("placeBet", desk.slip(1, 1, 12_000, { accept: "any" }));
  desk.accept("setRules", { risk: { ...RISK, personMax: 100 }, reason });
  desk.accept("setPrices", { gameId: 1, odds: prices(1.5, 3) });
  desk.tick(desk.now + 5_000);
  expect(desk.bet(1).odds).toBe(15_000);
});

test("a person at their limit gets no multiple, even at short odds", () => {
  const desk = riskDesk([[EVENS], [EVENS]]);
  desk.place(1, 1, 12_000);
  desk.accept("setPrices", { gameId: 1, odds: prices(1.1, 5) });
  expect(preview(desk, orderOf(desk, 1, BOTH)).cap).toBe(0);
});

test("an outcome without odds has the largest stake 0", () => {
  expect(capsOf(riskDesk([[market("1x2", [2, 0, 4])]]), 1)).toEqual([12_000, 0, 4_000]);
});
