// The boundaries and rare ways of sales.

import { describe, expect, it } from "vitest";
import { lowerQuote, type MarketQuote } from "../../src/match-model/price-markets.ts";
import { dueOf } from "../../src/features/due/due.ts";
import { factsOf } from "../../src/features/due/facts.ts";
import { standingStakeOf } from "../../src/kernel/games/standing.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { withCorrections } from "../../src/kernel/bets/corrections.ts";
import { betViewUnder } from "../../src/kernel/bets/bet-view.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import {
  command,
  type Desk,
  deskWith,
  KICK_OFF,
  market,
  match,
  prices,
  race,
  reason,
  TOTAL,
} from "../contract/desk.ts";
import { firstHalf, MODEL } from "../contract/live-desk.ts";
import { ALICE, DAY } from "../fixtures.ts";
import {
  type Choice,
  finish,
  fundedDesk,
  legOf,
  multiple,
  numberedMatch,
  place,
} from "../multiples/multiples-desk.ts";
import { quoteOf, sell } from "./sales-desk.ts";

const DOUBLE: Choice[] = [
  [1, 1],
  [5, 1],
];
const sale = (multipleId: number, more = {}) => ({
  actor: "alice",
  multipleId,
  price: 1,
  accept: "any",
  ...more,
});
const settle = (desk: Desk, winner: string): void => {
  desk.accept("closeGame", { gameId: 1 });
  desk.accept("settleGame", { gameId: 1, winner });
};
const raise = (desk: Desk): void =>
  void desk.book.apply(command("expire", { actor: "system" }), {
    index: (desk.book.index + 1) as never,
    at: desk.book.at,
    version: 4,
  });

/** Match 2 is played a day after match 1. */
function twoDays<Made extends Desk>(desk: Made = deskWith() as Made): Made {
  fundedDesk(1, desk).accept("putFixture", numberedMatch(2, undefined, { startsAt: KICK_OFF + DAY }));
  return desk;
}

describe("the price", () => {
  it("needs the outcome's own odds, and never counts a higher chance than they say, whatever the model sends", () => {
    const desk = deskWith(match([{ type: "bothScore", pricing: {} }], { model: MODEL }));
    const send = (...odds: number[]) =>
      desk.accept("setPrices", {
        actor: "system",
        gameId: 1,
        odds: prices(...odds),
        chances: { returned: 0, wins: [9e7, 1e7] },
      });
    send(2, 1.8);
    const bet = desk.place(1, 1, 1000);
    expect(quoteOf(desk, bet)).toBe(960);
    send(0, 1.8);
    expect(quoteOf(desk, bet)).toBe("no_cash_out");
  });

  it("is missing at the longest odds, which say nothing about a chance", () => {
    const desk = deskWith(match([TOTAL]));
    const bet = desk.place(1, 1, 10_000);
    const quotes = [999, 1000].map((odds) => {
      desk.accept("setPrices", { gameId: 1, odds: prices(odds, 1.01) });
      return quoteOf(desk, bet);
    });
    expect(quotes).toEqual([18, "no_cash_out"]);
  });

  it("takes a match for begun once it is reported, also before its start", () => {
    const desk = deskWith(match([market("drawNoBet", [1.9, 1.9])], { inPlay: true }));
    const bet = desk.place(1, 1, 1000);
    desk.accept("setLive", firstHalf([1, 0]));
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 4) });
    expect(quoteOf(desk, bet)).toBe(960);
  });

  it("of two possible moments is the lower one, and missing if either lacks it", () => {
    const quote = (returned: number, odds: (number | null)[], wins: number[]) =>
      ({ odds, chances: { returned, wins } }) as MarketQuote;
    const one = quote(0, [20_000, 30_000, null, 50_000], [4e7, 1e7, 0, 0]);
    const other = quote(5e7, [25_000, 25_000, 40_000, null], [6e7, 4e7, 0, 0]);
    const lower = quote(0, [20_000, 25_000, null, null], [3e7, 1e7, 0, 0]);
    expect([lowerQuote(one, other), lowerQuote(other, one)]).toEqual([lower, lower]);
  });

  it("of a multiple counts a builder that has ended", () => {
    const desk = twoDays();
    const legs = [legOf(desk, [1, 1], [2, 1]), legOf(desk, [5, 1])];
    const builders = desk.book.multiples.priceBuilders({ legs } as never, desk.now);
    desk.accept("placeMultiple", { actor: "alice", stake: 100, legs, builders, accept: "any" });
    expect(desk.answer("cashOutMultiple", sale(1))).toBe("no_cash_out");
    finish(desk, 1, 3, 0);
    expect(desk.answer("cashOutMultiple", sale(1))).toBe("accepted");
  });

  it("at version 3 is missing for a leg with two winners, and stays as it was once the book is raised", () => {
    const desk = twoDays(deskWith(undefined, { version: 3 }));
    desk.accept("putFixture", numberedMatch(3, [market("doubleChance", [5, 5, 5])]));
    expect(
      desk.answer(
        "cashOutMultiple",
        sale(
          place(desk, 100, [
            [1, 1],
            [7, 1],
          ]),
        ),
      ),
    ).toBe("no_cash_out");
    const { balance, seq } = desk.accept("cashOutMultiple", sale(place(desk, 100, DOUBLE)));
    expect(desk.book.account(ALICE)).toMatchObject({ balance, seq });
    raise(desk);
    const state = stateOf.get(desk.book)!;
    expect(dueOf(state.multiples.held(2)!, factsOf(state))).toMatchObject({
      status: "cashedOut",
      payout: 83,
    });
  });
});

describe("the bound on gains", () => {
  it("lets a sale at exactly its cost pass when it is used up, and a multiple's loss frees nothing of it", () => {
    const desk = twoDays();
    desk.accept("setRules", { saleCutBp: 0, reason });
    const [gaining, level] = [desk.place(4, 1, 1000), desk.place(1, 1, 1000)];
    for (const picks of [
      DOUBLE,
      [
        [1, 1],
        [4, 2],
      ],
    ] as Choice[][])
      place(desk, 1000, picks);
    desk.accept("setPrices", { gameId: 4, odds: prices(1.25, 10, 10) });
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 4, 4) });
    desk.accept("setPrices", { gameId: 5, odds: prices(2, 2) });
    desk.accept("cashOutMultiple", sale(2));
    expect(quoteOf(desk, gaining, 599)).toBe("no_cash_out");
    expect(sell(desk, gaining)).toBe(1600);
    expect(quoteOf(desk, level, 0)).toBe(1000);
    expect(desk.book.multiples.cashOutPrice(place(desk, 1000, DOUBLE), ALICE, 0, 0 as never)).toEqual({
      price: 1000,
    });
  });

  it.each([
    { starts: "later", later: DAY, holder: 4 },
    { starts: "at the same time", later: 0, holder: 1 },
  ])("holds a multiple's gain in game $holder if its first leg starts $starts", ({ later, holder }) => {
    const desk = fundedDesk(1);
    desk.accept("putFixture", numberedMatch(2, undefined, { startsAt: KICK_OFF + later }));
    place(desk, 1000, [
      [4, 1],
      [1, 1],
    ]);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 10, 10) });
    desk.accept("cashOutMultiple", sale(1));
    desk.accept("voidGame", { gameId: 5 - holder, reason });
    const { games } = stateOf.get(desk.book)!;
    expect(games.unsettledGains).toBe(multiple(desk, 1).payout! - 1000);
    desk.accept("voidGame", { gameId: holder, reason });
    expect(games.unsettledGains).toBe(0);
  });
});

describe("the sale of a multiple", () => {
  it("can be undone once its last game is archived, and its refusals are repeated once it is archived itself", () => {
    const desk = twoDays(new ArchivingDesk());
    desk.policy = { rows: 1 };
    desk.accept("putFixture", numberedMatch(3, undefined, { startsAt: KICK_OFF + DAY }));
    place(desk, 1000, [
      [1, 1],
      [8, 1],
    ]);
    const early = { multipleId: 2, reason, key: "early" };
    const unsold = { multipleId: 1, reason, key: "unsold" };
    const send = () => [early, unsold].map((each) => desk.refusal("voidMultipleSale", each));
    const first = send();
    place(desk, 1000, DOUBLE);
    expect(send()).toEqual(first);
    finish(desk, 1, 2, 1);
    desk.accept("cashOutMultiple", sale(1));
    desk.accept("changeFixture", { fixtureId: 3, to: "suspended" });
    desk.now += DAY;
    finish(desk, 3, 3, 0);
    desk.age(20);
    desk.accept("resettleGame", { gameId: 1, winners: ["opt1", "opt2"], reason });
    desk.accept("resettleGame", { gameId: 1, winner: "opt2", reason });
    desk.age(0);
    desk.accept("resettleGame", { gameId: 1, winner: "opt1", reason });
    desk.age(0);
    desk.age(20);
    expect(desk.book.archive.gamesAtRest({ gameId: desk.game(8).id })).toEqual([8]);
    desk.accept("voidMultipleSale", { multipleId: 1, reason });
    expect(stateOf.get(desk.book)!.multiples.held(1)).toMatchObject({
      status: "won",
      payout: 3800,
      cashOuts: [],
    });
    desk.now += 40 * DAY;
    const late = { ...unsold, key: "late" };
    expect(desk.answer("voidMultipleSale", late)).toBe("bet_closed");
    desk.age(0);
    expect(desk.answer("voidMultipleSale", late)).toBe("bet_not_found");
  });

  it("does not keep the gift locked once it is undone and the multiple is lost", () => {
    const desk = twoDays(deskWith(undefined, { rules: {} }));
    desk.accept("cashOutMultiple", sale(place(desk, 1000, DOUBLE)));
    desk.accept("voidMultipleSale", { multipleId: 1, reason });
    finish(desk, 1, 0, 1);
    const { results } = stateOf.get(desk.book)!;
    expect([...results.days()].map((day) => results.ofAccount(day, 1)?.sold ?? 0)).toEqual([0]);
  });
});

describe("the void of a single's sale", () => {
  it("is repeated with its first refusal, and ends when a drawn game closes", () => {
    const desk = deskWith();
    const draw = { commitments: ["a".repeat(64), "b".repeat(64)], revealBy: KICK_OFF + DAY };
    desk.accept("createGame", {
      question: "Who?",
      category: "virtual",
      outcomes: ["A", "B"],
      pricing: {},
      closesAt: KICK_OFF,
      draw,
    });
    const unsold = { betId: desk.place(1, 1, 1000), reason, key: "unsold" };
    for (const each of [unsold, unsold])
      expect(desk.refusal("voidSale", each)).toEqual({ code: "no_cash_out" });
    sell(desk, 1);
    desk.tick(KICK_OFF);
    for (const type of ["voidSale", "voidBet"] as const)
      expect(desk.answer(type, { betId: 1, reason })).toBe("drawn_game");
  });

  it("lets the margin grow for the gains of other sales, and is not on record as forced", () => {
    const total = market("total", [1.01, 1.01], 2.5, 1);
    const desk = deskWith(match([{ ...total, pricing: { ...total.pricing, marginMax: 100_000 } }]));
    for (const outcome of [1, 2]) desk.place(1, outcome, 200, "bob");
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 2) });
    const [winning, losing] = [desk.place(1, 1, 100), desk.place(1, 2, 100)];
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 5) });
    expect([losing, winning].map((bet) => sell(desk, bet))).toEqual([38, 153]);
    desk.accept("voidSale", { betId: losing, reason });
    expect(desk.game(1).pricing.margin).toBe(64);
    expect(stateOf.get(desk.book)!.departures.wasForced(1)).toBe(false);
  });

  it("on a non-runner returns the stake, which the margin must cover, and no result counts or corrects it", () => {
    const desk = deskWith(race(4, [market("outright", [2, 2, 4, 8], 1, 1000)]));
    desk.place(1, 2, 1000);
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 20, 4, 5) });
    const price = sell(desk, 1);
    desk.place(1, 1, 2000 - price, "bob");
    desk.accept("withdrawOutcome", { gameId: 1, outcome: "opt2", reason });
    settle(desk, "opt1");
    expect(desk.refusal("voidSale", { betId: 1, reason })).toEqual({
      code: "margin_exceeded",
      excess: 1000 - price,
    });
    desk.accept("voidSale", { betId: 1, reason, force: true });
    expect(desk.book.results.table().map(({ userId }) => userId)).toEqual(["bob"]);
    desk.accept("resettleGame", { gameId: 1, push: true, reason });
    expect(desk.bet(1).corrections).toMatchObject([{ amount: -price }]);
  });

  it("keeps each earlier sale, and the entries during which the bet was away", () => {
    const desk = deskWith(match([TOTAL]));
    const state = stateOf.get(desk.book)!;
    desk.place(1, 1, 1000);
    const [sold, , undone] = [
      () => sell(desk, 1),
      () => desk.place(1, 1, 10),
      () => desk.accept("voidSale", { betId: 1, reason }),
    ].map((step) => step() && desk.book.index) as [number, number, number];
    const away = [sold - 1, sold, sold + 1, undone, undone + 1].map(
      (index) => standingStakeOf(state, 1, index) === 0,
    );
    expect(away).toEqual([false, false, true, true, false]);
    sell(desk, 1);
    const { events } = desk.apply(command("voidBet", { betId: 1, reason }));
    expect(events.filter(({ type }) => type === "betSettled")).toHaveLength(1);
    const amountsUpTo = (index: number) =>
      withCorrections(state, betViewUnder(state, 1, { type: "void" }), index).corrections?.map(
        ({ amount }) => amount,
      );
    expect([undone - 1, undone, desk.book.index].map(amountsUpTo)).toEqual([
      undefined,
      [-912],
      [-912, -912, 1000],
    ]);
  });
});

it.each([
  [2, undefined],
  [3, [{ amount: -900 }]],
])(
  "a void after a result of version %i counts only where that result did, and later results pass it by",
  (version, corrections) => {
    const desk = deskWith(match([TOTAL]), { version: (version === 2 ? undefined : version) as number });
    for (const stake of [1000, 500]) desk.place(1, 1, stake);
    settle(desk, "opt1");
    desk.accept("voidBet", { betId: 1, reason });
    expect(desk.bet(1).corrections?.map(({ amount }) => ({ amount }))).toEqual(corrections);
    raise(desk);
    desk.accept("voidBet", { betId: 2, odds: 15_000, reason });
    expect(desk.book.results.table().map(({ result }) => result)).toEqual(version === 2 ? [] : [250]);
    expect([...stateOf.get(desk.book)!.results.days()]).toHaveLength(version - 2);
    desk.accept("resettleGame", { gameId: 1, winner: "opt2", reason });
    expect(desk.bet(1).corrections).toHaveLength(1);
  },
);

it("a bet that was voided lists no later void of its market", () => {
  const desk = deskWith(match([TOTAL]));
  desk.accept("voidBet", { betId: desk.place(1, 1, 1000), reason });
  desk.accept("voidGame", { gameId: 1, reason });
  expect(desk.bet(1).corrections).toHaveLength(1);
});

it("one void of a span of time undoes 250 sales at most", () => {
  const desk = deskWith(match([TOTAL]));
  const from = desk.now;
  for (let count = 0; count < 250; count++) sell(desk, desk.place(1, 1, 100));
  desk.now += 1;
  desk.place(1, 1, 100);
  expect(desk.refusal("voidBets", { gameId: 1, from, reason })).toMatchObject({ path: "from" });
  expect(desk.accept("voidBets", { gameId: 1, from, until: desk.now, reason }).voided).toBe(250);
});
