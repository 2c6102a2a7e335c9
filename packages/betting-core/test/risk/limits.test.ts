// @module-tag feature
// The rule `risk`: the limits of a match, of a person and of their day, each to the cent.

import { describe, expect, test } from "vitest";
import { internals } from "../../src/invariants.ts";
import { checkBook, restoreBook, userId } from "../../src/index.ts";
import {
  type Desk,
  deskWith,
  FIRST_HALF,
  GIFT,
  KICK_OFF,
  market,
  match,
  prices,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { DAY, HOUR, START } from "../fixtures.ts";
import { finish, legOf, numberedMatch, orderOf, place, preview } from "../multiples/multiples-desk.ts";
import { capsOf, link, RISK, riskDesk } from "./risk-desk.ts";

const HANDICAP = market("handicap", [2, 2], -0.5);
const EVENS = market("total", [2, 2], 2.5);
const AT_ANY_PRICE = { actor: "alice", price: 1, accept: "any" };

const counted = (desk: Desk): number | undefined => desk.book.risk.ofMatch(1)?.counted;

describe("a person on a match", () => {
  test("wins at most their limit, however they split their bets, and a repeat is told the same", () => {
    const desk = riskDesk([[RESULT, HANDICAP]]);
    expect(capsOf(desk, 1)).toEqual([12_000, 4_800, 4_000]);
    desk.place(1, 1, 5_000);
    desk.place(1, 1, 2_000);
    const over = desk.slip(2, 1, 5_001, { key: "over" });
    for (let sent = 0; sent < 2; sent++)
      expect(desk.refusal("placeBet", over)).toEqual({ code: "stake_above_cap", cap: 5_000 });
    expect(desk.refusal("placeBet", desk.slip(2, 1, 200_000))).toEqual({
      code: "stake_above_cap",
      cap: 5_000,
    });
    desk.place(2, 1, 5_000);
    expect([capsOf(desk, 1)[0], capsOf(desk, 1, "bob")[0]]).toEqual([0, 12_000]);
  });

  test("has the whole limit on the other side, and no room where both bets can win", () => {
    const desk = riskDesk([[RESULT, HANDICAP, EVENS]]);
    desk.place(1, 1, 12_000);
    expect([capsOf(desk, 2), capsOf(desk, 3)]).toEqual([
      [0, 12_000],
      [0, 0],
    ]);
  });

  test("counts a half win as a half, and the match counts a half loss too", () => {
    const desk = riskDesk([[RESULT, market("handicap", [2, 2], -0.25)]], { matchMax: 12_000 });
    desk.place(2, 2, 4_000);
    desk.place(2, 1, 2_000);
    // A draw wins 2 000 and loses 1 000.
    expect([capsOf(desk, 1)[1], capsOf(desk, 1, "bob")[1]]).toEqual([10_000 / 2.5, 11_000 / 2.5]);
  });

  test.each([
    ["the first half", FIRST_HALF],
    ["a line beyond the listed scores", market("total", [2, 2], 180.5)],
    ["who wins in the end", market("winner", [2, 2])],
  ])("adds the best result of a market on %s to that of the score", (_, other) => {
    const desk = riskDesk([[RESULT, other]]);
    desk.place(2, 1, 9_000);
    expect(capsOf(desk, 1)).toEqual([3_000, 1_200, 1_000]);
    desk.place(1, 1, 1_000);
    expect(capsOf(desk, 2)[0]).toBe(2_000);
  });

  test("counts as many winners as a race has places, and forgets a non-runner", () => {
    const participants = ["Ash", "Birch", "Cedar", "Elm"];
    const desk = riskDesk(
      [[market("outright", [2, 2, 2, 2], 2)]],
      { matchMax: 12_000 },
      { name: "The Oaks", participants },
    );
    desk.place(1, 1, 5_000);
    desk.place(1, 2, 3_000);
    desk.place(1, 3, 1_000);
    expect(capsOf(desk, 1)).toEqual([4_000, 4_000, 6_000, 7_000]);
    expect([counted(desk), ...capsOf(desk, 1, "bob")]).toEqual([7_000, 5_000, 5_000, 9_000, 11_000]);
    desk.accept("withdrawRunner", { fixtureId: 1, participant: 3, reason, force: true });
    expect(counted(desk)).toBe(8_000);
  });

  test("keeps the gain of a cash-out against their limit, but gets no room from a loss", () => {
    const desk = riskDesk([[EVENS, HANDICAP]]);
    const [won, lost] = [desk.place(1, 1, 4_000), desk.place(2, 1, 4_000)];
    desk.accept("setPrices", { gameId: 1, odds: prices(1.25, 5) });
    const { price } = desk.book.cashOutPrice(won as never, userId("alice"), desk.book.at) as {
      price: number;
    };
    for (const betId of [won, lost]) desk.accept("cashOut", { ...AT_ANY_PRICE, betId });
    expect([price > 4_000, capsOf(desk, 2)[0]]).toEqual([true, 12_000 - (price - 4_000)]);
    desk.accept("voidSale", { betId: won, reason, force: true });
    expect(capsOf(desk, 2)[0]).toBe(8_000);
    desk.accept("voidBet", { betId: won, reason, force: true });
    expect(capsOf(desk, 2)[0]).toBe(12_000);
  });

  test("is paid in full after the limits were lowered", () => {
    const desk = riskDesk([[RESULT]]);
    desk.place(1, 3, 4_000);
    desk.accept("setRules", { risk: { matchMax: 1, personMax: 1, dayMax: 1 }, reason });
    finish(desk, 1, 0, 1);
    expect([desk.gain(), counted(desk), internals(desk.book).risk.matches.size]).toEqual([
      12_000,
      undefined,
      0,
    ]);
  });

  test("is limited in a game without a match, but not in a pool", () => {
    const desk = riskDesk([[{ type: "bothScore", pricing: { strategy: "tote", prior: [5_000, 5_000] } }]]);
    const pricing = { odds: prices(2, 2), margin: 100_000 };
    desk.accept("createGame", { question: "Rain?", category: "real", outcomes: ["Yes", "No"], pricing });
    expect(capsOf(desk, 2)).toEqual([12_000, 12_000]);
    expect(desk.answer("placeBet", desk.slip(1, 1, 500_000, { accept: "any" }))).toBe("accepted");
    expect(capsOf(desk, 2)).toEqual([12_000, 12_000]);
  });
});

describe("a match", () => {
  test("takes bets from everybody up to its limit, and more once the other side is backed", () => {
    const desk = riskDesk([[RESULT, HANDICAP], [RESULT]]);
    desk.place(1, 1, 12_000, "ann");
    desk.place(2, 1, 12_000, "bob");
    expect(desk.refusal("placeBet", desk.slip(1, 1, 6_001))).toEqual({ code: "stake_above_cap", cap: 6_000 });
    desk.place(1, 1, 6_000);
    expect(desk.book.risk.ofMatch(1)).toEqual({ counted: 30_000, limit: 30_000, limitNow: 30_000 });
    expect([capsOf(desk, 1, "cyd")[0], capsOf(desk, 3, "cyd")[0]]).toEqual([0, 12_000]);
    const hedge = desk.place(1, 3, 700, "dan");
    expect(capsOf(desk, 1, "cyd")[0]).toBe(700);
    desk.accept("voidBet", { betId: hedge, reason });
    expect(desk.answer("placeBet", desk.slip(1, 1, 100, { actor: "cyd" }))).toBe("stake_above_cap");
  });

  test("has its limits in proportion to the limit that a trader gives its markets", () => {
    const desk = riskDesk([[RESULT]]);
    desk.accept("setMarginMax", { fixtureId: 1, marginMax: 400_000, reason });
    expect([capsOf(desk, 1)[0], desk.book.risk.ofMatch(1)?.limit]).toEqual([24_000, 60_000]);
  });

  test("forgets the scores that the live score has ruled out, and remembers them if the goal is taken back", () => {
    const desk = riskDesk([[market("total", [2, 2], 0.5), EVENS]], {}, { inPlay: true, delayMs: 0 });
    desk.place(1, 2, 12_000);
    desk.kickOff();
    const underAt = (score: number[]): number | undefined => {
      desk.accept("setLive", { fixtureId: 1, live: { phase: "firstHalf", minute: 9, score } as never });
      desk.accept("setPrices", { gameId: 2, odds: prices(2, 2) });
      return capsOf(desk, 2)[1];
    };
    expect([underAt([1, 0]), underAt([0, 0])]).toEqual([12_000, 0]);
  });
});

describe("a multiple", () => {
  test("counts each leg as a single of its stake, until the multiple is lost", () => {
    const desk = riskDesk([[RESULT], [RESULT]], { matchMax: 12_000, personMax: 30_000 });
    desk.place(1, 1, 2_000);
    const double = orderOf(desk, 10_001, [
      [1, 1],
      [2, 1],
    ]);
    expect(desk.refusal("placeMultiple", double)).toEqual({ code: "stake_above_cap", cap: 10_000 });
    place(desk, 10_000, [
      [1, 1],
      [2, 1],
    ]);
    // The house cannot count on the stake of a leg, so the other side has room only for that of the single.
    expect([capsOf(desk, 1), capsOf(desk, 2)[0]]).toEqual([[0, 5_600, 4_666], 2_000]);
    finish(desk, 2, 0, 1);
    expect(counted(desk)).toBe(2_000);
  });

  test("counts a leg of a system once for each of its lines", () => {
    const desk = riskDesk([[RESULT], [RESULT], [RESULT]]);
    const system = orderOf(
      desk,
      1_000,
      [
        [1, 1],
        [2, 1],
        [3, 1],
      ],
      { folds: [2] },
    );
    expect(preview(desk, system).cap).toBe(6_000);
    desk.accept("placeMultiple", system);
    expect(counted(desk)).toBe(2_000);
  });

  test("counts a builder with the singles of its first pick", () => {
    const desk = riskDesk([[RESULT, TOTAL]], {}, { model: { expectedGoals: [1.5, 1.1] } });
    const legs = [legOf(desk, [1, 1], [2, 1])];
    const builders = desk.book.multiples.priceBuilders({ legs } as never);
    desk.accept("placeMultiple", { actor: "alice", stake: 1_000, accept: "any", legs, builders });
    expect(capsOf(desk, 1)[0]).toBe(12_000 - (builders[0]!.odds - 10_000) / 10);
  });

  test("counts the win and the place of an each-way bet together", () => {
    const markets = [market("outright", [4, 4, 4, 4], 1), market("outright", [2, 2, 2, 2], 2)];
    const desk = riskDesk(
      [markets],
      {},
      { name: "The Oaks", participants: ["Ash", "Birch", "Cedar", "Elm"] },
    );
    const legs = [{ ...legOf(desk, [1, 1]), place: { gameId: 2, odds: 20_000 } }];
    expect(preview(desk, { legs }).cap).toBe(3_000);
  });
});

describe("a day", () => {
  test("takes bets that win its limit together, also if they are sold, and ends at midnight in UTC", () => {
    const desk = riskDesk(
      [[RESULT], [RESULT], [RESULT]],
      { dayMax: 15_000, smallStake: GIFT },
      { startsAt: START + 3 * DAY },
    );
    desk.accept("cashOut", { ...AT_ANY_PRICE, betId: desk.place(1, 1, 9_000) });
    const double = orderOf(desk, 1_000, [
      [2, 1],
      [3, 1],
    ]);
    expect(preview(desk, double).cap).toBe(2_000);
    desk.accept("placeMultiple", double);
    desk.now = START - (START % DAY) + DAY - 1;
    expect(desk.refusal("placeBet", desk.slip(3, 1, 3_001))).toEqual({ code: "stake_above_cap", cap: 3_000 });
    desk.now++;
    desk.place(1, 1, 10_000);
    expect(capsOf(desk, 3)[0]).toBe(5_000);
  });
});

describe("an old price", () => {
  test.each([
    [2 * HOUR, 12_000],
    [4 * HOUR, 6_000],
    [DAY, 1_000],
    [2 * DAY, 500],
    [9 * DAY, 500],
  ])("that is %i ms old at the start takes %i from a person, from its first moment on", (ageMs, cap) => {
    const desk = riskDesk([[RESULT]], { smallStake: 0 }, { startsAt: START + ageMs });
    expect(desk.refusal("placeBet", desk.slip(1, 1, cap + 1))).toEqual({ code: "stake_above_cap", cap });
    expect(desk.book.risk.ofMatch(1)?.limitNow).toBe(2.5 * cap);
  });

  test("takes only small stakes on its filled side, until a fresh price comes", () => {
    const desk = riskDesk([[RESULT], [RESULT]], {}, { startsAt: START + DAY });
    for (const user of ["ann", "bob", "cyd"]) desk.place(1, 1, capsOf(desk, 1, user)[0]!, user);
    desk.place(1, 1, 300);
    expect(desk.refusal("placeBet", desk.slip(1, 1, 201))).toEqual({ code: "stake_above_cap", cap: 200 });
    expect(
      preview(
        desk,
        orderOf(desk, 1, [
          [1, 1],
          [2, 1],
        ]),
      ).cap,
    ).toBe(200);
    desk.now = START + DAY - HOUR;
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
    expect(capsOf(desk, 1)[0]).toBe(200);
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.4, 4) });
    expect(capsOf(desk, 1)[0]).toBe(11_700);
  });

  test("of the model is as old as the model, also in play", () => {
    const model = { expectedGoals: [1.5, 1.1] };
    const more = { startsAt: START + DAY, inPlay: true, model, standardMarkets: [{ type: "1x2" }] };
    const desk = riskDesk([[]], {}, more as never);
    const limitAfterPrices = (): number | undefined => {
      desk.tick(desk.now);
      for (const each of desk.book.modelPrices(desk.now as never)) desk.apply(each);
      return desk.book.risk.ofMatch(1)?.limitNow;
    };
    desk.now = START + DAY;
    desk.accept("setLive", { fixtureId: 1, live: { phase: "firstHalf", minute: 1, score: [0, 0] } });
    expect(limitAfterPrices()).toBe(2_500);
    desk.accept("setModel", { fixtureId: 1, model: { expectedGoals: [1.6, 1.1] } });
    expect([limitAfterPrices(), desk.game(1).status]).toEqual([30_000, "open"]);
  });
});

describe("a bet that waits", () => {
  function inPlay(risk = {}): Desk {
    const desk = riskDesk([[RESULT]], risk, { inPlay: true, delayMs: 5_000 });
    desk.accept("putFixture", numberedMatch(2, [RESULT], { startsAt: KICK_OFF + HOUR }));
    desk.kickOff();
    return desk;
  }

  test("counts from its arrival, so nothing that its owner does meanwhile can refuse it", () => {
    const desk = inPlay({ dayMax: 15_000 });
    expect(desk.answer("placeBet", desk.slip(1, 1, 9_000))).toBe("waiting");
    expect(
      desk.answer(
        "placeMultiple",
        orderOf(desk, 1_000, [
          [1, 1],
          [2, 1],
        ]),
      ),
    ).toBe("waiting");
    expect([capsOf(desk, 1), capsOf(desk, 2)[0]]).toEqual([[2_000, 1_200, 1_000], 3_000]);
    desk.place(2, 1, 3_000);
    checkBook(desk.book);
    desk.tick(desk.now + 5_000);
    expect([desk.gain(), counted(desk)]).toEqual([-13_000, 10_000]);
  });

  test.each([
    [6_000, 30_000],
    [6_001, 20_000],
  ])("of %i gets the odds %i after they have risen to 3", (stake, odds) => {
    const desk = inPlay();
    desk.answer("placeBet", desk.slip(1, 1, stake, { accept: "any" }));
    desk.accept("setPrices", { gameId: 1, odds: prices(3, 3, 3) });
    desk.tick(desk.now + 5_000);
    expect(desk.bet(1)).toMatchObject({ odds, potentialPayout: (stake * odds) / 10_000 });
  });
});

describe("linked accounts", () => {
  test("count together from the link on, and apart after they are parted", () => {
    const desk = riskDesk([[RESULT], [RESULT]], { dayMax: 15_000 });
    desk.place(1, 1, 9_000, "twin");
    link(desk, "alice", "twin");
    expect([capsOf(desk, 1)[0], capsOf(desk, 2)[0]]).toEqual([3_000, 6_000]);
    expect(desk.answer("placeBet", desk.slip(1, 1, 3_001))).toBe("stake_above_cap");
    desk.accept("partAccounts", { userIds: ["twin"], reason });
    expect(capsOf(desk, 1)[0]).toBe(12_000);
  });

  test("have the strictest terms of any of them, for all bets on a match together", () => {
    const desk = riskDesk([[RESULT], [RESULT]]);
    link(desk, "alice", "twin");
    desk.accept("setTerms", { userId: "twin", stakeMax: 1_000, reason });
    desk.accept("setTerms", { userId: "alice", stakeMax: 2_000, shareBp: 1_000, reason });
    desk.place(1, 1, 600);
    expect(capsOf(desk, 1, "twin")).toEqual([400, 400, 400]);
    expect(capsOf(desk, 2, "twin")).toEqual([1_000, 480, 400]);
    desk.accept("setTerms", { userId: "twin", stakeMax: 0, reason });
    expect([
      capsOf(desk, 2)[0],
      preview(
        desk,
        orderOf(desk, 1, [
          [1, 3],
          [2, 1],
        ]),
      ).cap,
    ]).toEqual([0, 0]);
  });

  test("share the largest payout of multiples", () => {
    const desk = riskDesk([[RESULT], [RESULT]]);
    desk.accept("setRules", { multiples: { payoutMax: 10_000 }, reason });
    link(desk, "alice", "twin");
    place(
      desk,
      2_000,
      [
        [1, 1],
        [2, 1],
      ],
      { actor: "twin" },
    );
    expect(
      preview(
        desk,
        orderOf(desk, 1, [
          [1, 1],
          [2, 1],
        ]),
      ).cap,
    ).toBe(500);
  });

  test("keep one welcome gift", () => {
    const desk = riskDesk([[EVENS]], { personMax: 2 * GIFT });
    link(desk, "alice", "twin");
    desk.place(1, 1, 5_000);
    desk.place(1, 2, 5_000, "twin");
    finish(desk, 1, 3, 0);
    expect(desk.refusal("withdraw", { actor: "alice", amount: GIFT + 1 })).toMatchObject({
      withdrawable: GIFT,
    });
    desk.accept("withdraw", { actor: "alice", amount: GIFT });
    expect(desk.book.account(userId("twin"))?.withdrawable).toBe(0);
  });

  test.each([
    [RISK, 500, "customer_in_debt"],
    [null, 3_500, "accepted"],
  ])(
    "answer for each other's debts: with %j, %i can leave, and a claim gets %s",
    (risk, withdrawable, answer) => {
      const rules = {
        payments: "cashier",
        welcome: { amount: 0, stakeFirst: false },
        linkAccounts: true,
        risk,
      };
      const desk = deskWith(match([EVENS]), { rules });
      link(desk, "alice", "twin");
      desk.accept("enterPayment", { userId: "alice", kind: "deposit", amount: 4_500, reference: "a" });
      desk.accept("enterPayment", { userId: "twin", kind: "deposit", amount: 3_000, reference: "b" });
      desk.place(1, 1, 3_000, "twin");
      finish(desk, 1, 3, 0);
      desk.accept("enterPayment", { userId: "twin", kind: "withdrawal", amount: 6_000, reference: "c" });
      const ask = (amount: number) =>
        desk.accept("requestPayment", { actor: "alice", kind: "withdrawal", amount });
      const { payment } = ask(1_000);
      desk.accept("putFixture", numberedMatch(2, [EVENS], { startsAt: desk.now + HOUR }));
      // The void takes back the win, which leaves a debt of 3 000.
      desk.accept("voidBet", { betId: 1, reason, force: true });
      expect(desk.book.account(userId("alice"))?.withdrawable).toBe(withdrawable);
      desk.place(2, 1, 501);
      expect(desk.answer("claimPayment", { paymentId: payment.id, by: "cashier" })).toBe(answer);
    },
  );
});

describe("the rule", () => {
  test("counts the bets from before it, survives a snapshot, and ends with null", async () => {
    const desk = deskWith(match([RESULT]));
    desk.place(1, 1, 5_000);
    desk.accept("setRules", { risk: { personMax: 12_000, dayMax: 9_000 }, reason });
    expect(desk.book.audit().items[0]?.after).toHaveProperty("risk", JSON.stringify(desk.book.rules().risk));
    expect(capsOf(desk, 1)[0]).toBe(7_000);
    desk.place(1, 1, 3_000);
    const restored = await restoreBook(desk.book.snapshot().encode());
    expect(internals(restored).risk.matches.size).toBe(1);
    expect(capsOf({ book: restored, now: desk.now }, 1)).toEqual([4_000, 2_400, 2_000]);
    desk.accept("setRules", { stakeMin: 1, reason });
    expect(desk.book.rules().risk?.personMax).toBe(12_000);
    desk.accept("setRules", { risk: null, reason });
    expect([desk.book.rules().risk, capsOf(desk, 1)[0], counted(desk)]).toEqual([
      undefined,
      92_000,
      undefined,
    ]);
  });

  test("needs version 5, and names a number that is out of range", () => {
    expect(deskWith(undefined, { version: 4 }).answer("setRules", { risk: {}, reason })).toBe("book_version");
    expect(deskWith().refusal("setRules", { risk: { dayMax: 0 }, reason })).toMatchObject({
      path: "risk.dayMax",
    });
  });
});
