// @module-tag feature
// The live score, and the prices that the model gives by it.

import { describe, expect, it } from "vitest";
import { fitMatch, type MarketKind, priceMarkets, type Score, unixMillis } from "../../src/index.ts";
import { decidedOutcomes } from "../../src/markets/decided-outcomes.ts";
import { normalKind } from "../../src/markets/market-kind.ts";
import { outcomeNames } from "../../src/markets/market-names.ts";
import { HOUR, START } from "../fixtures.ts";
import { answerOf, deskWith, FIRST_HALF, KICK_OFF, market, match, prices, RESULT, TOTAL } from "./desk.ts";
import { firstHalf, inPlay, lead, MODEL, oddsOf, STANDARD, secondHalf } from "./live-desk.ts";
import { naiveDecided } from "./naive-grades.ts";

const KEEP = { fixtureId: 1, to: "open", keepPrices: true };

describe("a live score", () => {
  it("begins the match, also before its start", () => {
    const desk = deskWith(match([RESULT]));
    desk.accept("setLive", firstHalf([0, 0]));
    expect(desk.statuses()).toEqual(["closed"]);
    desk.accept("setLive", { fixtureId: 1 });
    expect([desk.statuses(), desk.book.fixture(1)?.live]).toEqual([["suspended"], undefined]);
    desk.accept("changeFixture", KEEP);
    desk.place(1, 1, 100);
  });

  it("suspends every market at a goal, until it has new prices", () => {
    const desk = inPlay([RESULT, TOTAL]);
    desk.accept("setLive", firstHalf([0, 0]));
    desk.accept("changeFixture", KEEP);
    expect(desk.apply({ ...desk.slip(1, 1, 100), type: "placeBet" } as never).outcome).toMatchObject({
      waiting: { decideAt: KICK_OFF + 5000 },
    });
    const ifPriceVersion = desk.game(1).priceVersion!;
    desk.accept("suspendGame", { gameId: 2 });
    desk.accept("setLive", firstHalf([1, 0]));
    const odds = prices(1.4, 4.5, 8);
    expect(desk.answer("resumeGame", { gameId: 1 })).toBe("prices_out_of_date");
    desk.accept("changeFixture", { fixtureId: 1, to: "open" });
    expect(desk.answer("setPrices", { gameId: 1, odds, ifPriceVersion })).toBe("prices_changed");
    expect(desk.game(1)).toMatchObject({ status: "suspended", pricesOutOfDate: true });
    desk.accept("setPrices", { gameId: 1, odds });
    desk.accept("setPrices", { gameId: 2, odds: prices(1.9, 1.9) });
    expect(desk.statuses()).toEqual(["open", "suspended"]);
    expect(desk.tick(KICK_OFF + 5000)).toMatchObject([{ type: "betRefused" }]);
  });

  it("takes decided outcomes off the offer, and pays nothing, because a goal can be taken back", () => {
    const desk = deskWith(
      match([market("total", [1.9, 1.9], 2), market("correctScore", [9, 9, 9, 9, 1.5], 1)], { inPlay: true }),
    );
    desk.place(1, 1, 1000);
    desk.accept("setLive", firstHalf([1, 0], { goalTimes: [{ side: 1, minute: 10 }] }));
    desk.accept("setPrices", { gameId: 2, odds: prices(9, 9, 9, 9, 1.5) });
    expect(oddsOf(desk, 2)).toEqual([null, null, 9, 9, 1.5]);
    expect(desk.answer("placeBet", desk.slip(2, 1, 100))).toBe("outcome_not_offered");
    desk.accept("setLive", firstHalf([2, 0], { minute: 20 }));
    desk.accept("setPrices", { gameId: 1, odds: prices(1.1, 7) });
    expect(desk.answer("resumeGame", { gameId: 1, keepPrices: true })).toBe("wrong_status");
    expect([desk.statuses(), oddsOf(desk, 1), desk.bet(1).status]).toEqual([
      ["suspended", "suspended"],
      [null, null],
      "open",
    ]);
    desk.accept("setLive", firstHalf([1, 1], { minute: 22 }));
    desk.accept("setLive", firstHalf([1, 0], { minute: 23 }));
    desk.accept("setPrices", { gameId: 1, odds: prices(1.5, 2.5) });
    expect([desk.game(1).status, desk.book.fixture(1)?.goals]).toEqual(["open", [{ side: 1, minute: 10 }]]);
  });

  it("decides the outcomes that no later score lets win, or lets lose", () => {
    const lines = [1, 2, 3, 4, 7, 8, 9, 10];
    const kinds: MarketKind[] = [
      ...STANDARD.map(normalKind),
      ...lines.map((line) => ({ type: "total", line }) as const),
    ];
    const standings: [Score, Score?][] = [
      [[0, 0]],
      [[1, 1]],
      [
        [2, 0],
        [0, 0],
      ],
      [
        [1, 2],
        [1, 0],
      ],
      [
        [0, 4],
        [0, 1],
      ],
    ];
    for (const [score, halfTime] of standings) {
      for (const kind of kinds.filter(
        ({ type, line }) => halfTime !== undefined || (type !== "total" && line === undefined),
      )) {
        const { length } = outcomeNames(kind, ["H", "A"]);
        const bits = decidedOutcomes(kind, { score, ...(halfTime && { halfTime }) }, length);
        const decided = Array.from({ length }, (_, position) => (bits & (1 << position)) !== 0);
        expect([kind, score, decided]).toEqual([kind, score, naiveDecided(kind, score, halfTime, length)]);
      }
    }
  });

  it("closes the first half at half-time and all at the end, and gives its half-time score to the facts", () => {
    const desk = inPlay([RESULT, FIRST_HALF]);
    desk.accept("setLive", secondHalf([1, 0], [1, 0]));
    desk.accept("changeFixture", KEEP);
    expect(desk.statuses()).toEqual(["open", "closed"]);
    desk.accept("setLive", firstHalf([1, 0], { phase: "ended" }));
    expect(desk.statuses()).toEqual(["closed", "closed"]);
    const again = secondHalf([1, 0], [1, 0], { validMs: 60_000 });
    expect(desk.refusal("setLive", { ...again, byKey: true })).toMatchObject({
      code: "wrong_status",
      phase: "ended",
    });
    desk.accept("setLive", again);
    expect(desk.statuses()).toEqual(["open", "closed"]);
    desk.record({ state: "final", score: [1, 1] });
    expect([desk.game(2).winner, desk.answer("setLive", again)]).toEqual(["opt1", "wrong_status"]);
  });

  it("runs out at its time, and then no market opens before the next one", () => {
    const desk = inPlay([RESULT, TOTAL]);
    const live = firstHalf([0, 0], { validMs: 10_000 });
    desk.accept("setLive", live);
    desk.accept("changeFixture", KEEP);
    desk.now += 9000;
    expect(desk.accept("setLive", live).changed).toBe(false);
    desk.now += 10_000;
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("betting_closed");
    desk.accept("setPrices", { gameId: 1, odds: prices(2, 3, 4) });
    desk.accept("changeFixture", KEEP);
    expect(desk.answer("resumeGame", { gameId: 2, keepPrices: true })).toBe("prices_out_of_date");
    expect([desk.statuses(), desk.book.fixture(1)?.liveOutOfDate]).toEqual([
      ["suspended", "suspended"],
      true,
    ]);
    desk.accept("setLive", live);
    expect([desk.statuses(), desk.book.fixture(1)?.live?.at]).toEqual([["open", "suspended"], KICK_OFF]);
  });

  it("leaves an audit row and a leaf only if the score changes", () => {
    const desk = inPlay([RESULT]);
    const sizes = () => [desk.book.audit().items.length, desk.book.history.size];
    const before = sizes();
    for (const minute of [1, 1, 2]) desk.accept("setLive", firstHalf([0, 0], { minute }));
    expect(sizes()).toEqual(before);
    desk.accept("setLive", firstHalf([0, 1]));
    expect(sizes()).toEqual(before.map((size) => size + 1));
  });

  it.each([
    firstHalf([1, 0], { phase: "halfTime" }),
    firstHalf([1, 0], { halfTime: [0, 0] }),
    secondHalf([1, 0], [0, 1]),
    firstHalf([1000, 0]),
    firstHalf([0, 0], { validMs: 999 }),
    { ...firstHalf([0, 0]), byKey: true },
  ])("is invalid as %j", (live) => {
    expect(inPlay([RESULT]).answer("setLive", live)).toBe("invalid_request");
  });
});

it("a match that was taken over refuses all that keys send, until it is given back", () => {
  const desk = inPlay([RESULT], { model: MODEL });
  const answers = (byKey = true) => [
    desk.answer("putFixture", match([], { byKey })),
    desk.answer("setLive", { ...firstHalf([0, 0], { validMs: 5000 }), byKey }),
    desk.answer("setModel", { fixtureId: 1, model: MODEL, byKey }),
    desk.answer("releasePrices", { gameId: 1, byKey }),
    desk.answer("setPrices", { gameId: 1, odds: prices(2, 3, 4), byKey }),
    desk.answer("suspendGame", { gameId: 1, byKey }),
    desk.answer("resumeGame", { gameId: 1, byKey }),
    desk.answer("changeFixture", { fixtureId: 1, to: "open", byKey }),
    desk.answer("recordFacts", { fixtureId: 1, facts: { state: "halfTime", halfTime: [0, 0] }, byKey }),
  ];
  desk.accept("setControl", { fixtureId: 1, by: "hand" });
  expect(new Set(answers())).toEqual(new Set(["taken_over"]));
  expect(new Set(answers(false))).toEqual(new Set(["accepted"]));
  desk.accept("setControl", { fixtureId: 1, by: "feed" });
  expect(new Set(answers())).toEqual(new Set(["accepted"]));
});

describe("the model", () => {
  const modelled = (more = {}) =>
    deskWith(match([], { inPlay: true, model: MODEL, standardMarkets: STANDARD, ...more }));
  const byModel = (overroundBp: number, now?: { minute: number; score: Score }) =>
    priceMarkets(fitMatch(MODEL)!, [{ type: "1x2" }], { overroundBp, ...(now && { now }) })[0]!.map(
      (odds) => odds! / 10_000,
    );

  it("opens twenty markets once, and the leader prices them once", () => {
    const desk = modelled();
    expect(new Set(desk.statuses())).toEqual(new Set(["suspended"]));
    expect([lead(desk), lead(desk, 60_000)]).toEqual([20, 0]);
    expect([new Set(desk.statuses()), oddsOf(desk, 1), desk.game(1).pricedBy]).toEqual([
      new Set(["open"]),
      byModel(600),
      "model",
    ]);
    const other = { expectedGoals: [4, 0.3] } as const;
    desk.accept("setModel", { fixtureId: 1, model: other, standardMarkets: [{ type: "total", line: 30 }] });
    expect([desk.statuses().length, new Set(desk.statuses())]).toEqual([20, new Set(["suspended"])]);
  });

  it("takes 100.00 at every price up to 10.00, and 10.00 up to 100.00, and a season fits the default bankroll", () => {
    const desk = deskWith(match([], { model: MODEL, standardMarkets: STANDARD }), {
      openingBankroll: 100_000_000,
      rules: {},
    });
    lead(desk);
    const outcomes = desk.book.fixture(1)!.gameIds.flatMap((id) => desk.game(id).outcomes);
    const isShort = (odds: number, cap: number) =>
      (odds <= 100_000 && cap < 10_000) || (odds <= 1_000_000 && cap < 1000);
    expect(outcomes.filter(({ odds, cap }) => isShort(odds!, cap))).toEqual([]);
    expect(380 * desk.book.totals().escrow).toBeLessThan(50_000_000);
  });

  it("gives wider margins on goals if it has only the result's odds", () => {
    const desk = modelled({ model: { from: [{ type: "1x2", odds: prices(1.95, 3.6, 4.1) }] } });
    lead(desk);
    const book = (game: number) => oddsOf(desk, game).reduce<number>((sum, odds) => sum + 1 / odds!, 0);
    expect([book(1), book(6)]).toEqual([expect.closeTo(1.06, 1.8), expect.closeTo(1.15, 1.8)]);
  });

  it("prices in play only by a valid live score: every five seconds, and not just after a goal", () => {
    const desk = modelled();
    lead(desk);
    desk.now = KICK_OFF;
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("betting_closed");
    expect(lead(desk)).toBe(0);
    desk.accept("setLive", firstHalf([0, 0], { validMs: 60_000 }));
    expect([lead(desk), lead(desk, 4999), lead(desk, 25_001)]).toEqual([20, 0, 20]);
    expect(oddsOf(desk, 1)).toEqual(byModel(900, { minute: 10.5, score: [0, 0] }));
    desk.accept("setLive", firstHalf([1, 0], { minute: 11, validMs: 60_000 }));
    // The goal has decided both totals of 0.5.
    expect([lead(desk, 19_999), lead(desk, 1), lead(desk, 40_000)]).toEqual([0, 18, 0]);
    expect(desk.statuses()).not.toContain("open");
  });

  it("gives nothing to a bot that sees goals two seconds early, although prices are back before its delay ends", () => {
    const desk = modelled({ model: { ...MODEL, pauseMs: 0 }, standardMarkets: [{ type: "1x2" }] });
    lead(desk);
    const losing = desk.place(1, 3, 1000);
    for (const goals of [0, 1, 2]) {
      desk.accept("setLive", firstHalf([goals, goals]));
      lead(desk, 60_000);
      expect([
        desk.answer("placeBet", desk.slip(1, 1, 1000, { accept: "any" })),
        desk.answer("requestCashOut", { actor: "alice", betId: losing, price: 1, accept: "any" }),
        desk.answer("cashOut", { actor: "alice", betId: losing, price: 1, accept: "any" }),
      ]).toEqual(["waiting", "waiting", "no_cash_out"]);
      lead(desk, 2000);
      desk.accept("setLive", firstHalf([goals + 1, goals]));
      expect([lead(desk), desk.statuses()]).toEqual([1, ["open"]]);
      lead(desk, 3000);
    }
    expect([desk.statement(), desk.bet(losing).status]).toEqual([["stake -1000"], "open"]);
  });

  it("stops if the leader stalls, and goes on when it is back", () => {
    const desk = modelled();
    desk.accept("setLive", firstHalf([0, 0]));
    expect(lead(desk)).toBe(20);
    desk.now += 15_000;
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("betting_closed");
    expect(lead(desk)).toBe(20);
  });

  it("loses a market to a trader, also to the leader's prices on their way, until it is given back", () => {
    const desk = modelled({ standardMarkets: [{ type: "1x2" }] });
    desk.accept("setLive", firstHalf([0, 0]));
    lead(desk);
    const [late] = desk.book.modelPrices(unixMillis(START + 5000));
    desk.accept("setPrices", { gameId: 1, odds: desk.game(1).pricing.odds! });
    expect([answerOf(desk.apply(late!)), lead(desk, 5000), desk.game(1).pricedBy]).toEqual([
      "prices_changed",
      0,
      "hand",
    ]);
    desk.accept("releasePrices", { gameId: 1 });
    expect([desk.statuses(), lead(desk), desk.statuses()]).toEqual([["suspended"], 1, ["open"]]);
  });

  it("replaces its old prices, although a trader has kept them", () => {
    const desk = modelled({ standardMarkets: [{ type: "1x2" }] });
    lead(desk);
    desk.accept("setModel", { fixtureId: 1, model: { ...MODEL, overroundBp: 200 } });
    desk.accept("changeFixture", KEEP);
    lead(desk);
    expect(oddsOf(desk, 1)).toEqual(byModel(200));
  });

  it("prices again before a start that has moved", () => {
    const desk = modelled({ inPlay: false });
    lead(desk);
    lead(desk, HOUR);
    desk.accept("putFixture", match([], { startsAt: KICK_OFF + HOUR }));
    expect([lead(desk), new Set(desk.statuses())]).toEqual([20, new Set(["open"])]);
  });

  it.each([
    match([], { model: MODEL, sport: "iceHockey" }),
    match([], { model: {} }),
    match([{ type: "1x2", period: "withOvertime", pricing: {} }], { model: MODEL }),
    match([{ type: "1x2", pricing: { strategy: "lmsr" } }], { model: MODEL }),
  ])("is refused in %j", (fixture) => {
    expect(deskWith().answer("putFixture", fixture)).toBe("invalid_request");
  });
});
