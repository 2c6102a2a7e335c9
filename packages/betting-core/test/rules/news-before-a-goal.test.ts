// @module-tag feature
// Penalties and video reviews: with a source that reports them, and without one.

import { describe, expect, test } from "vitest";
import { BOOK_VERSION, type MarketKind, unixMillis } from "../../src/index.ts";
import { effectOfGoal } from "../../src/markets/goal-effect.ts";
import { deskWith, type Fields, KICK_OFF, match, prices, reason, RESULT } from "../contract/desk.ts";

type Live = Partial<NonNullable<Fields<"setLive">["live"]>>;

const LAG_MS = 90_000;
const [HOME, AWAY] = [1, 3];
/** At odds of 2, it pays a quarter of `personMax`. */
const LARGE = 25_000;
const FEED = { actor: "feed", byKey: true };

function playing(more: Partial<Fields<"putFixture">> = {}, version: number = BOOK_VERSION) {
  const desk = deskWith(match([RESULT], { inPlay: true, ...more }), { version });
  desk.accept("setRules", { inPlay: {}, reason });
  desk.tick(KICK_OFF);
  let goals = 0;
  const pass = (ms: number) => desk.tick(desk.now + ms);
  const price = () => desk.accept("setPrices", { gameId: 1, odds: prices(2, 3.5, 4) });
  const report = (live: Live = {}, sender: object = FEED) =>
    desk.answer("setLive", {
      fixtureId: 1,
      live: { phase: "playing", minute: 10, score: [goals, 0], validMs: 3_600_000, ...live },
      ...sender,
    });
  const ask = (outcome: number, stake: number) =>
    expect(desk.answer("placeBet", desk.slip(1, outcome, stake))).toBe("waiting");
  const bet = (outcome: number, stake: number): void => {
    ask(outcome, stake);
    pass(LAG_MS);
  };
  const listed = () => desk.book.inbox.lateBets(unixMillis(desk.now), 9, true);
  /** The home side scores. @returns why the inbox names each customer */
  const goal = (live: Live = {}) => {
    report({ score: [++goals, 0], ...live });
    price();
    pass(1);
    return listed().flatMap(({ favoured = [] }) => favoured.map(({ why }) => why));
  };
  report();
  price();
  pass(1_000);
  const stoppage = () => desk.book.fixture(1)?.live?.stoppage;
  return { desk, pass, price, report, ask, bet, listed, goal, stoppage };
}

describe("a stoppage", () => {
  test.each(["penalty", "review"])("a %s refuses what waits, even if it is over at once", (stoppage) => {
    const { desk, ask, report, price, pass } = playing();
    ask(HOME, 100);
    report({ stoppage });
    expect(desk.book.audit({}).items[0]).toMatchObject({ action: "setLive", after: { stoppage } });
    report({ stoppage: "none" });
    price();
    pass(LAG_MS);
    expect([desk.statuses(), desk.book.totals().bets]).toEqual([["open"], 0]);
  });

  test("no prices, no resumption and no plain report open the match, and its end needs new prices", () => {
    const { desk, report, price } = playing();
    report({ stoppage: "penalty" });
    report({ minute: 11 });
    price();
    desk.accept("changeFixture", { fixtureId: 1, to: "open", keepPrices: true });
    expect(desk.answer("resumeGame", { gameId: 1, keepPrices: true })).toBe("prices_out_of_date");
    expect(desk.answer("placeBet", desk.slip(1, HOME, 100))).toBe("betting_closed");
    report({ stoppage: "none" });
    expect(desk.statuses()).toEqual(["suspended"]);
    price();
    expect(desk.statuses()).toEqual(["open"]);
  });

  test("a new score ends it unless it names one itself, and so does the end of the match", () => {
    const { report, goal, stoppage } = playing();
    report({ stoppage: "penalty" });
    goal();
    expect(stoppage()).toBeUndefined();
    goal({ stoppage: "review" });
    expect(stoppage()).toBe("review");
    report({ phase: "ended" });
    expect(stoppage()).toBeUndefined();
  });

  test.each([
    [FEED, FEED, undefined],
    [FEED, { actor: "trader" }, undefined],
    [FEED, { actor: "other", byKey: true }, "penalty"],
    [{ actor: "feed" }, FEED, "penalty"],
  ])("one from %j, ended by %j, is %s", (first, second, left) => {
    const { report, stoppage } = playing();
    report({ stoppage: "penalty" }, first);
    report({}, second);
    report({ stoppage: "none" }, second);
    expect(stoppage()).toBe(left);
  });

  test.each([
    ["review", {}, FEED, {}, 8, "review"],
    ["review", {}, FEED, { stoppage: "none" }, 8, "review"],
    ["review", {}, {}, { lagMs: 1 }, 8, "review"],
    ["review", {}, {}, {}, 8, undefined],
    ["review", FEED, FEED, {}, 8, undefined],
    ["penalty", {}, FEED, {}, 8, undefined],
    ["review", {}, FEED, {}, 7, undefined],
  ])(
    "a %s from %j, after a goal from %j with %j in version %i, is %s",
    (kind, first, second, more, version, left) => {
      const { report, stoppage } = playing({}, version);
      report({ stoppage: kind }, first);
      expect([report({ score: [1, 0], ...more }, second), stoppage()]).toEqual(["accepted", left]);
      report({ score: [1, 0], stoppage: "none" }, {});
      expect(stoppage()).toBeUndefined();
    },
  );

  test("a sender that falls silent leaves the match stopped", () => {
    const { desk, report, pass, price } = playing();
    report({ stoppage: "penalty", validMs: 30_000 });
    pass(30_000);
    price();
    expect(desk.book.fixture(1)).toMatchObject({ liveOutOfDate: true, main: { status: "suspended" } });
  });

  test("it needs version 7", () => {
    expect(playing({}, 6).report({ stoppage: "penalty" })).toBe("book_version");
  });
});

describe("a goal that nobody has announced", () => {
  test.each([
    ["lists a large bet from two lags before its report", HOME, LARGE, LAG_MS, ["large"]],
    ["lists no earlier bet", HOME, LARGE, LAG_MS + 1, []],
    ["lists no smaller bet", HOME, LARGE - 1, 0, []],
    ["lists no bet on the other side", AWAY, LARGE, 0, []],
  ])("%s", (_, outcome, stake, laterMs, whys) => {
    const { bet, pass, goal } = playing();
    bet(outcome, stake);
    pass(laterMs);
    expect(goal()).toEqual(whys);
  });

  test("the parts of a split bet count together", () => {
    const { ask, bet, goal } = playing();
    ask(HOME, LARGE / 2);
    bet(HOME, LARGE / 2);
    expect(goal()).toEqual(["large"]);
  });

  test.each([
    [AWAY, ["large"]],
    [HOME, []],
  ])("a large cash-out of outcome %i gives %j", (outcome, whys) => {
    const { desk, bet, pass, goal } = playing({
      markets: [{ ...RESULT, pricing: { ...RESULT.pricing, margin: 1e6 } }],
    });
    bet(outcome, 3 * LARGE);
    pass(LAG_MS);
    expect(desk.answer("requestCashOut", { actor: "alice", betId: 1, price: 1, accept: "any" })).toBe(
      "waiting",
    );
    pass(LAG_MS);
    expect(goal()).toEqual(whys);
  });

  test.each([
    [8, 1_000, ["recurring"]],
    [9, 1_000, []],
    [9, 100, ["recurring"]],
  ])("small bets before four goals, among %i others of %i, give %j", (others, stake, whys) => {
    const { ask, bet, goal } = playing();
    for (let lucky = 0; lucky < 3; lucky++) {
      bet(HOME, 1_000);
      expect(goal()).toEqual([]);
    }
    for (let other = 0; other < others; other++) ask(AWAY, stake);
    bet(HOME, 1_000);
    expect(goal()).toEqual(whys);
  });

  test("a point in basketball lists nobody", () => {
    const { bet, goal } = playing({ sport: "basketball" });
    bet(HOME, LARGE);
    expect(goal()).toEqual([]);
  });

  test("the item goes with the suspect's bet, although other bets stay", () => {
    const { desk, ask, bet, goal, listed } = playing();
    ask(HOME, LARGE);
    bet(AWAY, 100);
    goal();
    expect(listed()).toMatchObject([{ side: 1, count: 2, favoured: [{ userId: "alice" }] }]);
    // A program that was written for 0.5.0 may void all that is listed.
    expect(desk.book.inbox.lateBets(unixMillis(desk.now), 9)).toEqual([]);
    desk.accept("voidBet", { betId: 1, reason });
    expect(listed()).toEqual([]);
  });

  test("letting those bets stand hides none that came after the goal", () => {
    const { desk, bet, goal, listed } = playing();
    bet(HOME, LARGE);
    const fellAt = desk.now;
    bet(HOME, 100);
    expect(goal({ goalTimes: [{ side: 1, fellAt }] })).toEqual(["large"]);
    desk.accept("passLateBets", { fixtureId: 1, until: listed()[0]!.until });
    expect(listed()).toEqual([{ fixtureId: 1, side: 1, from: fellAt + LAG_MS, until: desk.now, count: 1 }]);
  });
});

test.each<[MarketKind, number[]]>([
  [{ type: "1x2" }, [1, 1, -1]],
  [{ type: "total", line: 22 }, [1, -1]],
  [{ type: "total", line: 2 }, [0, 0]],
  [{ type: "total", line: 10, period: "firstHalf" }, [1, -1]],
])("the home side's equaliser moves %j by %j", (kind, effect) => {
  expect(
    effectOfGoal(
      kind,
      effect.length,
      [
        [0, 1],
        [1, 1],
      ],
      undefined,
    ),
  ).toEqual(effect);
});
