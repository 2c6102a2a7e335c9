import { describe, expect, test } from "vitest";
import { AMOUNT_MAX } from "../../src/kernel/base/units.ts";
import { gameId, type Slip } from "../../src/index.ts";
import {
  Desk,
  deskWith,
  GIFT,
  KICK_OFF,
  type Market,
  market,
  match,
  NO_LIMITS,
  prices,
  race,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";
import { ALICE, BOB, DAY, HOUR, START } from "../fixtures.ts";
import {
  type Choice,
  finish,
  FUND,
  fundedDesk,
  legOf,
  MARKETS,
  multiple,
  numberedMatch,
  type Order,
  orderOf,
  payAll,
  place,
  preview,
} from "./multiples-desk.ts";
import { alice, atVersion, bob, idsOf, pretendFull, refused, told } from "../rules/edges.ts";

/** The home sides of these matches, each at odds of 2. */
const homes = (...matches: number[]): Choice[] => matches.map((number) => [3 * number - 2, 1]);
const IN_PLAY = { inPlay: true, delayMs: 5_000 };
const DOUBLE = homes(1, 2);
const refusalOf = (desk: Desk, stake: number, picks = DOUBLE, more: Partial<Order> = {}) =>
  refused(desk, "placeMultiple", orderOf(desk, stake, picks, more));
const capOf = (desk: Desk, picks = DOUBLE, more: Partial<Order> = {}) =>
  preview(desk, orderOf(desk, 1, picks, more)).cap;
const rule = (desk: Desk, multiples: object) => desk.accept("setRules", { multiples, reason });

/** Games 1 and 2 are a race's winner (2, 4, 6, 8) and its two places (1.2, 2, 2.5, 3). Games 3 and 4 are another's. */
function races(more = {}): Desk {
  const desk = fundedDesk(0);
  const markets = [market("outright", [2, 4, 6, 8]), market("outright", [1.2, 2, 2.5, 3], 2)];
  for (const ref of ["a", "b"])
    desk.accept("putFixture", {
      ...race(4, markets),
      ref,
      participants: [1, 2, 3, 4].map((at) => `${ref}${at}`),
      ...more,
    });
  return desk;
}

function eachWay(desk: Desk, game: number, outcome: number, placeGame = game + 1): Order["legs"][number] {
  return {
    ...legOf(desk, [game, outcome]),
    place: { gameId: placeGame, odds: legOf(desk, [placeGame, outcome]).odds },
  };
}

/** Alice's builder with the node's price for it. */
function builder(desk: Desk, ...picks: Choice[]): Order {
  const legs = [legOf(desk, ...picks)];
  const builders = desk.book.multiples.priceBuilders({ legs } as never, desk.now);
  return orderOf(desk, 100, [], { legs: [{ ...legs[0]!, odds: builders[0]?.odds || 20_000 }], builders });
}

describe("the shape of a slip", () => {
  const legs = (...sizes: number[]) =>
    sizes.map((size) => ({ picks: Array.from({ length: size }, () => ({ gameId: 99, outcome: "opt1" })) }));
  const singles = (count: number) => legs(...Array<number>(count).fill(1));
  const placed = (list: object[]) => list.map((leg) => ({ ...leg, place: { gameId: 99 } }));

  test.each<[string, object, string | undefined]>([
    ["a stake of 0", { legs: singles(2), stake: 0 }, "stake"],
    ["a stake of 1", { legs: singles(2), stake: 1 }, undefined],
    ["the largest stake", { legs: singles(2), stake: AMOUNT_MAX }, undefined],
    ["a larger stake", { legs: singles(2), stake: AMOUNT_MAX + 1 }, "stake"],
    ["no legs", { legs: [] }, "legs must have 1 to 20"],
    ["one pick", { legs: singles(1) }, "legs must have 2 to 32"],
    ["one pick with a place", { legs: placed(singles(1)) }, undefined],
    ["20 legs", { legs: singles(20) }, undefined],
    ["21 legs", { legs: singles(21) }, "legs must have 1 to 20"],
    ["a leg without picks", { legs: legs(2, 0) }, "legs.1.picks"],
    ["a leg of 7 picks", { legs: legs(7) }, "legs.0.picks"],
    ["32 picks", { legs: legs(6, 6, 6, 6, 6, 2) }, undefined],
    ["33 picks", { legs: legs(6, 6, 6, 6, 6, 3) }, "legs must have 2 to 32"],
    ["17 picks with places", { legs: placed(singles(17)) }, "legs must have 2 to 32"],
    ["a place in only one leg", { legs: [...placed(singles(1)), ...singles(1)] }, "legs.1 "],
    ["a builder with a place", { legs: placed(legs(2)) }, "legs.0 "],
    ["no folds", { legs: singles(3), folds: [] }, "folds"],
    ["a fold of 0", { legs: singles(3), folds: [0] }, "folds"],
    ["a fold of 1.5", { legs: singles(3), folds: [1.5] }, "folds"],
    ["a fold twice", { legs: singles(3), folds: [2, 2] }, "folds"],
    ["a fold above its legs", { legs: singles(3), folds: [2, 4] }, "folds"],
    ["a system of 12 legs", { legs: singles(12), folds: [1, 12] }, undefined],
    ["a system of 13 legs", { legs: singles(13), folds: [12] }, "legs must have at most 12"],
  ])("with %s", (_, slip, fault) => {
    const { multiples } = new Desk().book;
    const { code, path, message } = multiples.preview(ALICE, slip as Slip) as Record<
      "code" | "path" | "message",
      string
    >;
    if (fault === undefined) expect(code).toBe("game_not_found");
    else expect(`${path} ${message}`.slice(0, fault.length)).toBe(fault);
  });

  test("is tested by the command too, and a book of version 2 offers none", () => {
    const desk = fundedDesk();
    expect(desk.answer("placeMultiple", orderOf(desk, 100, homes(1)))).toBe("invalid_request");
    expect(
      desk.book.multiples.priceBuilders({ legs: [legOf(desk, [1, 1], [2, 1])], folds: [] } as never),
    ).toEqual([]);
    const codes = ([2, 3] as const).map(
      (version) => preview(new Desk(atVersion(version)), orderOf(desk, 1, DOUBLE)).code,
    );
    expect(codes).toEqual(["book_version", "game_not_found"]);
  });
});

describe("a multiple is refused, and so is its repeat,", () => {
  test("if a game or an outcome does not exist", () => {
    const desk = fundedDesk(2);
    expect(
      refusalOf(desk, 100, [
        [6, 1],
        [7, 1],
      ]),
    ).toEqual({ code: "game_not_found", gameId: 7, leg: 1 });
    const legs = [legOf(desk, [1, 1], [6, 1], [7, 1])];
    expect(refusalOf(desk, 100, [], { legs })).toEqual({ code: "game_not_found", gameId: 7, leg: 0 });
    expect(
      preview(desk, { legs: [{ picks: [0, 1].map((id) => ({ gameId: id, outcome: "opt1" })), odds: 1 }] }),
    ).toMatchObject({ code: "game_not_found", gameId: 0 });
    expect(
      refusalOf(desk, 100, [
        [1, 3],
        [5, 3],
      ]),
    ).toEqual({ code: "unknown_outcome", outcome: "opt3", leg: 1 });
    const wrong = builder(desk, [1, 1], [2, 3]);
    expect(wrong.builders).toEqual([]);
    expect(refused(desk, "placeMultiple", wrong)).toEqual({
      code: "unknown_outcome",
      outcome: "opt3",
      leg: 0,
    });
  });

  test("if a game is stopped, or an outcome has no price", () => {
    const desk = fundedDesk();
    desk.accept("setPrices", { gameId: 4, odds: prices(2, 0, 4) });
    expect(
      refusalOf(desk, 100, [
        [1, 1],
        [4, 2],
      ]),
    ).toEqual({ code: "outcome_not_offered", outcome: "opt2", leg: 1 });
    expect(preview(desk, builder(desk, [5, 1], [4, 2]))).toEqual({
      code: "outcome_not_offered",
      outcome: "opt2",
      leg: 0,
    });
    desk.accept("suspendGame", { gameId: 5 });
    const stopped = { code: "betting_closed", gameStatus: "suspended", leg: 0 };
    expect(refused(desk, "placeMultiple", builder(desk, [4, 1], [5, 1]))).toEqual(stopped);
  });

  test("if its owner is excluded or not verified", () => {
    const desk = fundedDesk();
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, excludedUntil: START + 1 } });
    expect(refusalOf(desk, 100)).toEqual({ code: "excluded", excludedUntil: START + 1 });
    desk.now++;
    place(desk, 100, DOUBLE);
    desk.accept("setRules", { verifiedOnly: true, reason });
    expect(refusalOf(desk, 100)).toEqual({ code: "not_verified" });
  });

  test("if its odds are not on the ladder of their game, or a builder's not in steps of 0.01", () => {
    const desk = fundedDesk(1);
    desk.accept(
      "putFixture",
      numberedMatch(2, [{ ...RESULT, pricing: { ...RESULT.pricing, tick: 500 } }, TOTAL]),
    );
    const at = (odds: number) =>
      orderOf(desk, 100, [], {
        accept: "any",
        legs: [legOf(desk, [1, 1]), { ...legOf(desk, [4, 1]), odds }],
      });
    for (const odds of [10_000, 20_100])
      expect(refused(desk, "placeMultiple", at(odds))).toEqual({ code: "invalid_odds", tick: 500, leg: 1 });
    desk.accept("placeMultiple", at(10_500));
    const order = builder(desk, [4, 1], [5, 1]);
    const built = (odds: number) => ({ ...order, accept: "any", legs: [{ ...order.legs[0]!, odds }] });
    expect(refused(desk, "placeMultiple", built(20_050))).toEqual({
      code: "invalid_odds",
      tick: 100,
      leg: 0,
    });
    desk.accept("placeMultiple", built(20_100));
  });

  test("if the odds of a win or of a place have changed against its policy", () => {
    const desk = races();
    const order = orderOf(desk, 100, [], { legs: [eachWay(desk, 1, 2), eachWay(desk, 3, 2)] });
    desk.accept("setPrices", { gameId: 4, odds: prices(1.2, 1.9, 2.5, 3) });
    expect(refused(desk, "placeMultiple", order)).toMatchObject({
      code: "odds_changed",
      leg: 1,
      version: desk.game(3).version,
      legs: [{ place: { odds: 20_000 } }, { odds: 40_000, place: { gameId: 4, odds: 19_000 } }],
    });
    desk.accept("setPrices", { gameId: 4, odds: prices(1.2, 2.1, 2.5, 3) });
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 4.1, 6, 8) });
    expect(refused(desk, "placeMultiple", order)).toMatchObject({ leg: 0, currentOdds: 41_000 });
    desk.accept("placeMultiple", { ...order, accept: "better" });
    expect(multiple(desk, 1)).toMatchObject({ lines: 2, cost: 200, potentialPayout: 2_060 });
    const offLadder = { ...eachWay(desk, 1, 2), place: { gameId: 2, odds: 20_001 } };
    expect(refusalOf(desk, 100, [], { legs: [offLadder] })).toMatchObject({ code: "invalid_odds" });
    desk.accept("setPrices", { gameId: 2, odds: prices(1.2, 0, 2.5, 3) });
    expect(refused(desk, "placeMultiple", order)).toMatchObject({
      code: "outcome_not_offered",
      outcome: "opt2",
    });
  });

  test("if it could win nothing, or all its lines cost less than the smallest stake", () => {
    const desk = fundedDesk();
    for (const id of [1, 4]) desk.accept("setPrices", { gameId: id, odds: prices(1.1, 9, 20) });
    expect(refusalOf(desk, 4)).toStrictEqual({ code: "stake_too_small", stake: 4 });
    place(desk, 5, DOUBLE);
    desk.accept("setRules", { stakeMin: 30, reason });
    expect(refusalOf(desk, 9, homes(1, 2, 3), { folds: [2] })).toEqual({
      code: "stake_too_small",
      stake: 9,
      stakeMin: 30,
    });
    place(desk, 10, homes(1, 2, 3), { folds: [2] });
    desk.accept("setRules", { stakeMin: 4, reason });
    expect(refusalOf(desk, 4)).toStrictEqual({ code: "stake_too_small", stake: 4 });
  });

  test("if the balance or a limit is a cent short of all its lines", () => {
    const desk = fundedDesk();
    const system = { folds: [2, 3] };
    desk.accept("withdraw", { ...alice, amount: GIFT - 399 });
    expect(refusalOf(desk, 100, homes(1, 2, 3), system)).toStrictEqual({
      code: "insufficient_balance",
      balance: 399,
    });
    desk.accept("deposit", { ...alice, amount: 1 });
    expect(desk.accept("placeMultiple", orderOf(desk, 100, homes(1, 2, 3), system)).balance).toBe(0);
    desk.accept("setLimits", { ...bob, limits: { ...NO_LIMITS, stake: { day: 399 }, loss: { day: 398 } } });
    expect(refusalOf(desk, 100, homes(1, 2, 3), { ...system, ...bob })).toEqual({
      code: "limit_reached",
      limit: "stake",
      window: "day",
      remaining: 399,
    });
  });

  test("for an each-way bet whose two parts pass a limit", () => {
    const desk = races();
    desk.accept("setLimits", { ...alice, limits: { ...NO_LIMITS, stake: { day: 199 }, loss: { day: 150 } } });
    const order = orderOf(desk, 100, [], { legs: [eachWay(desk, 1, 2)], key: "each-way" });
    expect(refused(desk, "placeMultiple", order)).toMatchObject({ limit: "stake", remaining: 199 });
  });
});

describe("legs cannot be combined", () => {
  const whyNot = (desk: Desk, ...legs: Order["legs"]) =>
    (preview(desk, { legs }) as { message?: string }).message;

  test("with a game that is not quoted, or of another fixture than the leg's first", () => {
    const desk = fundedDesk(2);
    const fixed = { type: "total", line: 10, pricing: { prior: [5_000, 5_000], margin: 1_000 } };
    desk.accept("putFixture", numberedMatch(3, [fixed]));
    desk.accept("createGame", {
      question: "?",
      category: "real",
      outcomes: ["a", "b"],
      pricing: TOTAL.pricing,
    });
    for (const game of [7, 8])
      expect(
        refusalOf(desk, 100, [
          [1, 1],
          [game, 1],
        ]),
      ).toMatchObject({ leg: 1, message: expect.stringContaining(`Game ${game} is not`) });
    expect(whyNot(desk, legOf(desk, [1, 1], [5, 1]))).toContain("must be of one fixture");
    expect(whyNot(desk, legOf(desk, [1, 1]), legOf(desk, [2, 1]))).toContain("of the same fixture");
  });

  test("if two fixtures share all names within 24 hours, or one name with an outright", () => {
    const desk = fundedDesk(1);
    const leg = (participants: string[], markets: Market[], startsAt = KICK_OFF) =>
      legOf(desk, [
        desk.accept(
          "putFixture",
          match(markets, {
            ref: `r${desk.book.index}`,
            name: "Cup",
            competition: "A cup",
            participants,
            startsAt,
          }),
        ).gameIds[0]!,
        1,
      ]);
    const first = legOf(desk, [1, 1]);
    const title = leg(["Home 1", "Away 1", "C"], [market("outright", [2, 3, 4])]);
    expect([whyNot(desk, first, title), whyNot(desk, title, first)]).toEqual(
      Array(2).fill(expect.stringContaining("an outright")),
    );
    expect(whyNot(desk, first, leg(["Home 1", "D"], [RESULT], KICK_OFF + 1))).toBeUndefined();
    expect(whyNot(desk, first, leg(["Away 1", "Home 1"], [RESULT], KICK_OFF + DAY))).toContain(
      "within 24 hours",
    );
    expect(whyNot(desk, first, leg(["Away 1", "Home 1"], [RESULT], KICK_OFF + DAY + 1))).toBeUndefined();
  });

  test("with a place that is no outright of more places", () => {
    const desk = races();
    for (const [game, placeGame] of [
      [1, 1],
      [2, 1],
    ] as const)
      expect(whyNot(desk, eachWay(desk, game, 1, placeGame))).toContain("A place must be");
    expect(whyNot(desk, eachWay(desk, 1, 1, 4))).toContain("must be of one fixture");
    expect(whyNot(desk, legOf(desk, [1, 1], [2, 1]))).toContain("need a football match");
  });

  test("in a builder once its match has begun, by the clock or by a report", () => {
    const desk = fundedDesk(0);
    for (const number of [1, 2]) desk.accept("putFixture", numberedMatch(number, MARKETS, IN_PLAY));
    desk.accept("setLive", { fixtureId: 2, live: { phase: "firstHalf", minute: 1, score: [0, 0] } });
    expect(whyNot(desk, legOf(desk, [4, 1], [5, 1]))).toContain("has not begun");
    desk.now = KICK_OFF - 1;
    expect(whyNot(desk, legOf(desk, [1, 1], [2, 1]))).toBeUndefined();
    desk.now++;
    expect(whyNot(desk, legOf(desk, [1, 1], [2, 1]))).toContain("has not begun");
    expect(builder(desk, [1, 1], [2, 1]).builders).toEqual([]);
  });

  test("in a builder of another sport, of one market, or with a pick that can be void", () => {
    const desk = fundedDesk(1);
    desk.accept(
      "putFixture",
      numberedMatch(2, [TOTAL, market("total", [1.5, 2.5], 1.5)], { sport: "iceHockey" }),
    );
    expect(whyNot(desk, legOf(desk, [4, 1], [5, 1]))).toContain("need a football match");
    expect(whyNot(desk, legOf(desk, [1, 1], [1, 2]))).toContain("different markets");
    expect(whyNot(desk, legOf(desk, [1, 1], [3, 1]))).toContain("game 3 does not simply win or lose");
  });
});

describe("the price of a builder", () => {
  const oddsOf = (desk: Desk) => builder(desk, [1, 1], [2, 1]).builders![0]!;
  const sourcesOf = (desk: Desk) => oddsOf(desk).versions.map((each) => each.gameId);

  test("comes from the open, fully priced total of the whole match whose odds differ least", () => {
    const desk = fundedDesk(0);
    const total = (line: number, over: number, under: number) => market("total", [over, under], line);
    const markets = [
      RESULT,
      total(1.5, 1.3, 3.5),
      total(2.5, 1.85, 1.95),
      total(2.75, 1.95, 1.85),
      { ...total(0.5, 1.9, 1.9), period: "firstHalf" },
      market("bothScore", [1.9, 1.9]),
    ];
    desk.accept("putFixture", numberedMatch(1, markets));
    expect(sourcesOf(desk)).toEqual([1, 2, 3]);
    desk.accept("suspendGame", { gameId: 3 });
    expect(sourcesOf(desk)).toEqual([1, 2, 4]);
    desk.accept("setPrices", { gameId: 4, odds: prices(1.5, 0) });
    expect(sourcesOf(desk)).toEqual([1, 2]);
  });

  test("is missing without a result and a total to fit, and for picks that exclude each other", () => {
    const desk = fundedDesk(0);
    const both = market("bothScore", [1.9, 1.9]);
    desk.accept("putFixture", numberedMatch(1, [RESULT, both]));
    desk.accept("putFixture", numberedMatch(2, [TOTAL, both]));
    desk.accept("putFixture", numberedMatch(3, [RESULT, TOTAL, market("total", [1.1, 9], 0.5)]));
    const slips: Choice[][] = [
      [
        [1, 1],
        [2, 1],
      ],
      [
        [3, 1],
        [4, 1],
      ],
      [
        [5, 1],
        [7, 2],
      ],
    ];
    for (const picks of slips)
      expect(refused(desk, "placeMultiple", builder(desk, ...picks))).toEqual({
        code: "outcome_not_offered",
        outcome: "opt1",
        leg: 0,
      });
  });

  test("follows the fixture's own model, and is stale when that model's first open market moves", () => {
    const desk = fundedDesk(1);
    const fitted = oddsOf(desk).odds;
    desk.accept("setModel", { fixtureId: 1, model: { expectedGoals: [3, 1] } });
    expect(oddsOf(desk).odds).toBeLessThan(fitted);
  });

  test("falls by the house's cut, and never rises with a generous quote", () => {
    const desk = fundedDesk(0);
    desk.accept("putFixture", numberedMatch(1, [RESULT, TOTAL, market("bothScore", [5, 1.1])]));
    const odds = () => builder(desk, [1, 1], [3, 1]).builders![0]!.odds;
    const usual = odds();
    desk.accept("setPrices", { gameId: 3, odds: prices(6, 1.1) });
    expect(odds()).toBe(usual);
    rule(desk, { builderCutBp: 5_000 });
    expect(odds() / usual).toBeCloseTo(0.5 / 0.95, 1);
  });

  test.each([
    [10_000, "outcome_not_offered"],
    [10_100, "accepted"],
    [10_000_000, "accepted"],
    [10_000_100, "outcome_not_offered"],
  ])("of %i is %s, whatever a node sends", (odds, answer) => {
    const desk = fundedDesk(2);
    const order = builder(desk, [1, 1], [2, 1]);
    const builders = [
      { leg: 0, odds: 30_000, versions: [] },
      { ...order.builders![0]!, leg: 1, odds },
    ];
    const legs = [legOf(desk, [4, 1]), ...order.legs];
    expect(desk.answer("placeMultiple", { ...order, stake: 10, accept: "any", legs, builders })).toBe(answer);
  });

  test("that is missing or stale refuses the slip under every policy", () => {
    const desk = fundedDesk(1);
    const order = { ...builder(desk, [1, 1], [2, 1]), accept: "any" };
    expect(refused(desk, "placeMultiple", { ...order, builders: [] })).toMatchObject({
      code: "odds_changed",
      currentOdds: null,
    });
    desk.accept("setPrices", { gameId: 2, odds: prices(1.8, 2) });
    expect(refused(desk, "placeMultiple", order)).toMatchObject({ code: "odds_changed", currentOdds: null });
  });
});

describe("the cap of a multiple", () => {
  const isCap = (desk: Desk, cap: number, picks = DOUBLE, more: Partial<Order> = {}): void => {
    expect(capOf(desk, picks, more)).toBe(cap);
    expect(refusalOf(desk, cap + 1, picks, more)).toEqual({ code: "stake_above_cap", cap });
    if (cap > 0) place(desk, cap, picks, more);
  };

  test("is what the fund can pay, with the stake that it gains", () => {
    isCap(fundedDesk(3, undefined, 3_000), 1_000);
    isCap(fundedDesk(3, undefined, 2_999), 999);
    isCap(fundedDesk(3, undefined, 900), 100, homes(1, 2, 3), { folds: [2] });
  });

  test("uses the room that other outcomes of its anchor leave, as far as a void allows", () => {
    const filled = (): Desk => {
      const desk = fundedDesk(3, undefined, 2_610);
      place(desk, 1_000, [
        [2, 1],
        [5, 1],
      ]);
      return desk;
    };
    isCap(filled(), 0, [
      [2, 1],
      [7, 1],
    ]);
    // The first multiple reserves 3 610 in game 2, of which a void takes 1 901.
    isCap(filled(), 547, [
      [2, 2],
      [7, 3],
    ]);
    isCap(filled(), 113, [
      [2, 2],
      [4, 3],
      [7, 3],
    ]);
  });

  test("keeps a customer's open multiples within the largest payout", () => {
    const desk = fundedDesk();
    rule(desk, { payoutMax: 1_003 });
    place(desk, 100, DOUBLE);
    isCap(desk, 150);
    isCap(desk, 250, DOUBLE, bob);
    rule(desk, { payoutMax: 500 });
    isCap(desk, 0);
  });

  test("keeps the load of each pick within a multiple of its game's limit", () => {
    const desk = fundedDesk(2);
    desk.accept("putFixture", numberedMatch(3, [market("1x2", [3, 3, 3], undefined, 1_000)]));
    place(desk, 100, homes(1, 3));
    isCap(desk, 200, homes(1, 2, 3), { folds: [2] });
    rule(desk, { loadFactor: 3 });
    isCap(desk, 1_000, homes(1, 3));
    expect(desk.book.multiples.loads(gameId(7))).toEqual([3_000, 0, 0]);
  });

  test("is cut by the customer's share and largest stake, both rounded down", () => {
    const desk = fundedDesk(3, undefined, 3_003);
    desk.accept("openAccount", alice);
    desk.accept("setRules", { shareBp: 5_000, reason });
    expect(capOf(desk)).toBe(500);
    desk.accept("setTerms", { userId: "alice", stakeMax: 302, reason });
    isCap(desk, 100, homes(1, 2, 3), { folds: [2] });
  });

  test("is 0 in a full book, and a repeat names 0 once its game has stopped", () => {
    const desk = fundedDesk();
    const order = orderOf(desk, GIFT, DOUBLE, { key: "too-much" });
    expect(desk.refusal("placeMultiple", order)).toEqual({ code: "stake_above_cap", cap: 100_000 });
    desk.accept("suspendGame", { gameId: 1 });
    expect(desk.refusal("placeMultiple", order)).toEqual({ code: "stake_above_cap", cap: 0 });
    pretendFull(desk);
    isCap(desk, 0, homes(2, 3));
  });

  test("of a multiple that must wait counts no stake into the fund, and only such a one can be one too many", () => {
    const desk = fundedDesk(2, undefined, 4_000);
    desk.accept("putFixture", numberedMatch(3, MARKETS, { startsAt: START, ...IN_PLAY }));
    expect(refusalOf(desk, 1_001, homes(1, 3))).toEqual({ code: "stake_above_cap", cap: 1_000 });
    expect(capOf(desk, homes(1, 3))).toBe(1_000);
    const waits = () => told(desk, "placeMultiple", orderOf(desk, 10, homes(1, 3)));
    expect([waits(), waits()]).toEqual([
      ["balance welcome", "bookChanged", "multipleWaiting"],
      ["multipleWaiting"],
    ]);
    for (let count = 2; count < 19; count++) waits();
    desk.answer("placeBet", desk.slip(7, 1, 100));
    expect(desk.book.multiples.waiting(ALICE)).toHaveLength(19);
    expect(desk.book.waitingBets(ALICE)).toHaveLength(1);
    expect(refusalOf(desk, 10, homes(1, 3))).toEqual({ code: "too_many_waiting" });
    place(desk, 10, DOUBLE);
  });
});

test("a multiple that has waited takes the last cent that it held, and an each-way bet keeps its place's odds", () => {
  const desk = races({ startsAt: START, ...IN_PLAY });
  desk.accept("withdraw", { ...alice, amount: GIFT - 200 });
  const order = orderOf(desk, 100, [], { legs: [eachWay(desk, 1, 2)], key: "each-way" });
  expect(desk.answer("placeMultiple", order)).toBe("waiting");
  desk.tick(START + 60_000);
  expect(desk.accept("placeMultiple", order).balance).toBe(0);
  expect(multiple(desk, 1)).toMatchObject({ cost: 200, potentialPayout: 600 });
});

test("a waiting multiple is refused if an outcome has lost its price, and its owner can read why", () => {
  const desk = races({ startsAt: START, ...IN_PLAY });
  desk.answer(
    "placeMultiple",
    orderOf(
      desk,
      100,
      [
        [1, 2],
        [3, 1],
      ],
      { accept: "any" },
    ),
  );
  desk.accept("setPrices", { gameId: 3, odds: prices(0, 4, 6, 8) });
  expect(desk.tick(START + 60_000)).toContainEqual(expect.objectContaining({ type: "multipleRefused" }));
  expect(desk.book.refusedBets(ALICE)).toMatchObject([
    { code: "outcome_not_offered", legs: 2, stake: 100, outcome: "opt2" },
  ]);
});

describe("the fund", () => {
  test("takes the house's free money to the cent, and gives back what is not reserved", () => {
    const desk = deskWith(undefined, { openingBankroll: GIFT + 605_000 });
    fundedDesk(2, desk, 1_000);
    place(desk, 100, DOUBLE);
    const move = (amount: number) => ({ amount, reason });
    expect(refused(desk, "fundMultiples", move(4_001))).toEqual({
      code: "house_underfunded",
      house: 4_000,
      margin: 4_001,
    });
    expect(desk.accept("fundMultiples", move(4_000)).fund).toBe(5_100);
    expect(refused(desk, "fundMultiples", move(-4_701))).toEqual({ code: "margin_exceeded", excess: 1 });
    expect(told(desk, "fundMultiples", move(-4_700))).toEqual(["bookChanged"]);
    expect(desk.book.audit().items[0]).toMatchObject({
      before: { house: 0, fund: 5_100 },
      after: { house: 4_700, fund: 400 },
    });
  });

  test.each([
    [0, "invalid_request"],
    [AMOUNT_MAX, "house_underfunded"],
    [AMOUNT_MAX + 1, "invalid_request"],
    [-AMOUNT_MAX - 1, "invalid_request"],
  ])("answers a move of %i with %s", (amount, code) => {
    expect(deskWith().answer("fundMultiples", { amount, reason })).toBe(code);
  });

  test("that a correction took below 0 offers nothing, and can be filled although the house has nothing free", () => {
    const desk = fundedDesk(4, deskWith(undefined, { openingBankroll: GIFT + 1_200_300 }), 300);
    place(desk, 100, DOUBLE);
    finish(desk, 1, 0, 1);
    desk.accept("fundMultiples", { amount: -400, reason });
    for (const number of [1, 2]) finish(desk, number, 1, 0);
    expect(desk.book.multiples.totals().fund).toBe(-400);
    const { house } = desk.book.totals();
    expect(refused(desk, "fundMultiples", { amount: house + 1, reason })).toMatchObject({ house });
    desk.accept("fundMultiples", { amount: 1, reason });
  });
});

describe("an admin's void of a multiple", () => {
  const voiding = (multipleId: number, more = {}) => ({ multipleId, reason, ...more });

  test("returns its cost once, and no result changes it", () => {
    const desk = fundedDesk();
    expect(refused(desk, "voidMultiple", voiding(1))).toEqual({ code: "bet_not_found", betId: 1 });
    place(desk, 100, homes(1, 2, 3), { folds: [2] });
    expect(told(desk, "voidMultiple", voiding(1, { publicReason: "Late" }))).toEqual([
      "balance refund",
      "bookChanged",
      "multipleSettled",
    ]);
    expect(desk.book.audit().items[0]!.after).toEqual({ multipleId: 1, status: "void", payout: 300 });
    expect(refused(desk, "voidMultiple", voiding(1))).toEqual({ code: "bet_closed", betStatus: "void" });
    for (const number of [1, 2, 3]) finish(desk, number, 1, 0);
    expect(desk.statement()).toEqual(["stake -300", "refund 300"]);
    expect(multiple(desk, 1).corrections).toEqual([{ at: START, amount: 300, reason: "Late" }]);
  });

  test("takes back a win until 30 days after it", () => {
    const desk = fundedDesk();
    for (let count = 0; count < 2; count++) place(desk, 100, DOUBLE);
    for (const number of [1, 2]) finish(desk, number, 1, 0);
    desk.now += 30 * DAY - 1;
    expect(told(desk, "voidMultiple", voiding(1))[0]).toBe("balance adjustment");
    desk.now++;
    expect(refused(desk, "voidMultiple", voiding(2))).toEqual({ code: "bet_closed", betStatus: "won" });
    expect(desk.gain()).toBe(300);
  });

  test("needs force if the fund would then have less than it reserves", () => {
    const desk = fundedDesk(3, undefined, 10_000);
    place(desk, 100, [
      [1, 1],
      [5, 1],
    ]);
    place(desk, 10, [
      [1, 3],
      [8, 1],
    ]);
    place(
      desk,
      10,
      [
        [4, 3],
        [7, 1],
      ],
      { folds: [1] },
    );
    const { free } = desk.book.multiples.totals();
    desk.accept("fundMultiples", { amount: 9 - free, reason });
    expect(refused(desk, "voidMultiple", voiding(2))).toEqual({ code: "margin_exceeded", excess: 1 });
    desk.accept("voidMultiple", voiding(2, { force: true }));
    expect(desk.book.audit().items[0]!.after).toMatchObject({ marginExceededBy: 1 });
    expect(
      capOf(desk, [
        [1, 2],
        [7, 1],
      ]),
    ).toBe(0);
    desk.accept("voidMultiple", voiding(3));
  });
});

describe("the sale of a multiple in a book of version 3", () => {
  const version = 3;
  const funded = (fund = FUND) => fundedDesk(3, deskWith(undefined, { version }), fund);
  const sale = (price: number, more = {}) => ({ ...alice, multipleId: 1, price, accept: "exact", ...more });
  const priceOf = (desk: Desk) => desk.book.multiples.cashOutPrice(1, ALICE, desk.now);

  test("pays its price once, and only to its owner", () => {
    const desk = funded();
    place(desk, 1_000, DOUBLE);
    desk.accept("openAccount", bob);
    expect(priceOf(desk)).toEqual({ price: 862 });
    expect(refused(desk, "cashOutMultiple", sale(862, bob))).toEqual({ code: "bet_not_found", betId: 1 });
    expect(refused(desk, "cashOutMultiple", sale(861))).toEqual({ code: "price_changed", currentPrice: 862 });
    expect(told(desk, "cashOutMultiple", sale(861, { accept: "better" }))).toEqual([
      "balance settlement",
      "bookChanged",
      "multipleSettled",
    ]);
    expect(refused(desk, "cashOutMultiple", sale(862))).toEqual({
      code: "bet_closed",
      betStatus: "cashedOut",
    });
    for (const number of [1, 2]) finish(desk, number, 1, 0);
    expect(desk.statement()).toEqual(["stake -1000", "payout 862"]);
  });

  test("is refused while a leg is stopped or lacks a price", () => {
    const desk = funded();
    place(desk, 1_000, DOUBLE);
    const request = sale(1, { key: "a-sale" });
    desk.refusal("cashOutMultiple", request);
    desk.accept("setPrices", { gameId: 4, odds: prices(2, 0, 4) });
    expect(refused(desk, "cashOutMultiple", sale(1))).toEqual({ code: "no_cash_out" });
    expect(desk.refusal("cashOutMultiple", request)).toEqual({ code: "price_changed", currentPrice: null });
    desk.accept("suspendGame", { gameId: 4 });
    expect(refused(desk, "cashOutMultiple", sale(1))).toEqual({
      code: "betting_closed",
      gameStatus: "suspended",
    });
  });

  test("never happens at once while a leg is in play", () => {
    const desk = fundedDesk(0, deskWith(undefined, { version }));
    desk.accept("putFixture", numberedMatch(1, MARKETS, IN_PLAY));
    desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + HOUR }));
    place(desk, 1_000, DOUBLE);
    desk.now = KICK_OFF - 1;
    expect(priceOf(desk)).toEqual({ price: 862 });
    desk.now++;
    expect(desk.answer("cashOutMultiple", sale(1, { accept: "any" }))).toBe("no_cash_out");
  });

  test("is not offered for a builder, a double chance, a worthless leg, or once all legs have grades", () => {
    const desk = funded();
    desk.accept("putFixture", numberedMatch(4, [market("doubleChance", [1.3, 1.3, 1.8])]));
    desk.accept("placeMultiple", builder(desk, [7, 1], [8, 1]));
    place(desk, 1_000, [
      [7, 1],
      [10, 1],
    ]);
    place(desk, 1_000, [
      [2, 1],
      [7, 1],
    ]);
    place(desk, 1_000, DOUBLE);
    desk.accept("setPrices", { gameId: 1, odds: prices(50, 1.5, 1.5) });
    const codes = () =>
      [1, 2, 3, 4].map((id) => (desk.book.multiples.cashOutPrice(id, ALICE) as { code?: string }).code);
    expect(codes()).toEqual(["no_cash_out", "no_cash_out", undefined, "no_cash_out"]);
    for (const fixtureId of [1, 3]) desk.record({ state: "final", score: [3, 0] }, { fixtureId });
    expect(codes()[2]).toBe("no_cash_out");
    payAll(desk);
  });
});

test("a multiple is not sold while a leg is in play", () => {
  const desk = fundedDesk(0);
  desk.accept("putFixture", numberedMatch(1, MARKETS, IN_PLAY));
  desk.accept("putFixture", numberedMatch(2, MARKETS, { startsAt: KICK_OFF + HOUR }));
  place(desk, 1_000, DOUBLE);
  expect(desk.book.multiples.cashOutPrice(1, ALICE, KICK_OFF - 1)).toHaveProperty("price");
  desk.kickOff();
  expect(refused(desk, "cashOutMultiple", { ...alice, multipleId: 1, price: 1, accept: "any" })).toEqual({
    code: "no_cash_out",
  });
});

test("lists of multiples follow their filters and cursors", () => {
  const desk = fundedDesk();
  place(desk, 100, DOUBLE);
  place(desk, 100, homes(2, 3), { ...bob, keyId: 7 });
  for (const picks of [homes(1, 3), DOUBLE]) place(desk, 100, picks);
  desk.accept("voidMultiple", { multipleId: 3, reason });
  const list = (query: object) => idsOf(desk.book.multiples.list(query));
  expect([list({}), list({ cursor: 3 }), list({ cursor: 99, limit: 1 })]).toEqual([
    [4, 3, 2, 1],
    [2, 1],
    [4],
  ]);
  expect([list({ status: "void" }), list({ gameId: 7 }), list({ userId: "carol" })]).toEqual([
    [3],
    [3, 2],
    [],
  ]);
  expect([
    list({ userId: ALICE, status: "open" }),
    list({ userId: ALICE, status: "open", cursor: 4 }),
  ]).toEqual([[4, 1], [1]]);
  expect([list({ userId: ALICE, cursor: 3 }), list({ userId: BOB, cursor: 3 })]).toEqual([[1], []]);
  expect(
    [0, 1.5, 5].flatMap((id) => [
      desk.book.multiples.get(id),
      desk.book.multiples.asPlaced(id),
      desk.book.multiples.receipt(id, 99, ""),
    ]),
  ).toEqual(Array(9).fill(undefined));
  expect(multiple(desk, 2)).toMatchObject({ keyId: 7, payout: null, settledAt: null });
  expect(multiple(desk, 3)).toMatchObject({ payout: 100, settledAt: START });
  expect(Object.keys(multiple(desk, 1))).not.toEqual(
    expect.arrayContaining([expect.stringMatching(/keyId|corrections/)]),
  );
  expect(multiple(desk, 1).legs[0]).toStrictEqual({
    odds: 20_000,
    picks: [{ gameId: 1, question: expect.any(String), label: "Home 1", outcome: "opt1" }],
  });
  const leaf = desk.book.multiples.leafIndexOf(2)!;
  expect([leaf, leaf + 1].map((size) => desk.book.multiples.receipt(2, size, "")?.leafIndex)).toEqual([
    undefined,
    leaf,
  ]);
});

test("a preview has cost and payout only for a stake, and no payout above the largest amount", () => {
  const desk = fundedDesk();
  const { legs } = orderOf(desk, 1, homes(1, 2, 3));
  expect(Object.keys(preview(desk, { legs }))).toEqual(["legs", "lines", "cap"]);
  expect(preview(desk, { ...orderOf(desk, 10, []), legs, folds: [2] })).toMatchObject({
    lines: 3,
    cost: 30,
    potentialPayout: 120,
  });
  const payoutAt = (stake: number) => preview(desk, orderOf(desk, stake, [], { legs })).potentialPayout;
  expect([payoutAt(AMOUNT_MAX / 8), payoutAt(AMOUNT_MAX / 8 + 1)]).toEqual([AMOUNT_MAX, null]);
});

test("the exposure names the dearest results and customers first, and a void where that costs most", () => {
  const desk = fundedDesk(4);
  place(desk, 100, DOUBLE);
  for (const outcome of [1, 2])
    place(
      desk,
      300,
      [
        [8, outcome],
        [10 + outcome, 1],
      ],
      bob,
    );
  const { results, customers } = desk.book.multiples.exposure();
  expect(customers).toEqual([
    { userId: BOB, open: 2, potentialPayout: 2_166 },
    { userId: ALICE, open: 1, potentialPayout: 400 },
  ]);
  expect(results.map((each) => [each.gameId, each.outcome, each.reserved])).toEqual([
    [8, null, 1_142],
    [1, "opt1", 400],
  ]);
});
