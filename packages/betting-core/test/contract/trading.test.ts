// @module-tag feature
// Quoted prices, and bets that wait in play.

import { describe, expect, it } from "vitest";
import { gameId } from "../../src/index.ts";
import { ALICE, START } from "../fixtures.ts";
import { type Desk, deskWith, GIFT, KICK_OFF, market, match, prices, reason, RESULT, TOTAL } from "./desk.ts";

describe("prices", () => {
  it("raise both versions when they change, and only renew their time when they do not", () => {
    const desk = deskWith(match([TOTAL]));
    const version = desk.game(1).version + 1;
    for (const now of [START, START + 900]) {
      desk.now = now;
      desk.accept("setPrices", { gameId: 1, odds: prices(1.8, 0), validMs: 1000 });
      expect(desk.game(1)).toMatchObject({
        version,
        priceVersion: 2,
        pricesValidUntil: now + 1000,
        outcomes: [{ odds: 18_000 }, { odds: null }],
      });
    }
    expect(desk.book.oddsHistory(gameId(1))).toHaveLength(2);
  });

  it("stop bets and cash-outs when they run out, even before the tick", () => {
    const desk = deskWith(match([TOTAL]));
    desk.accept("setPrices", { gameId: 1, odds: prices(1.9, 1.9), validMs: 1000 });
    desk.tick(START + 999);
    const betId = desk.place(1, 1, 1000);
    desk.now++;
    expect(desk.answer("placeBet", desk.slip(1, 1, 100))).toBe("betting_closed");
    expect(desk.answer("cashOut", { actor: "alice", betId, price: 1, accept: "any" })).toBe("betting_closed");
    desk.tick(desk.now);
    expect(desk.game(1)).toMatchObject({ status: "suspended", reason: "Prices are out of date" });
  });

  it("are refused in the documented order", () => {
    const desk = deskWith(
      match([
        { type: "bothScore", pricing: { prior: [5000, 5000] } },
        TOTAL,
        market("drawNoBet", [1.9, 1.9]),
      ]),
    );
    desk.accept("closeGame", { gameId: 2 });
    expect(
      desk.mending(
        "setPrices",
        { gameId: 9, odds: prices(1.905, 1.9), ifPriceVersion: 7 },
        { gameId: 1 },
        { gameId: 2 },
        { odds: prices(1.8, 2) },
        { gameId: 3 },
        { ifPriceVersion: 1 },
      ),
    ).toEqual([
      "game_not_found",
      "invalid_request",
      "invalid_odds",
      "wrong_status",
      "prices_changed",
      "accepted",
    ]);
    for (const wrong of [{ odds: prices(2) }, { validMs: 999 }, { validMs: 86_400_001 }]) {
      expect(desk.answer("setPrices", { gameId: 3, odds: prices(2, 2), ...wrong })).toBe("invalid_request");
    }
  });

  it.each([
    ["1x2", [3, 3, 3], false],
    ["1x2", [2, 4, 4], false],
    ["1x2", [2, 4, 4.01], true],
    ["1x2", [9, 9, 0], false],
    ["doubleChance", [1.5, 1.5, 1.5], false],
    ["doubleChance", [1.5, 1.5, 1.51], true],
    ["doubleChance", [2, 2.01, 0], true],
  ])("of %s at %j allow a sure win: %s", (type, odds, isSure) => {
    const warning = deskWith(match([market(type, odds)]));
    expect(warning.book.exposure(gameId(1))?.warnings).toEqual(isSure ? ["arbitrage"] : []);
    const refusing = deskWith(match([market(type, [1.1, 1.1, 1.1])]), { refuseUnsafePricing: true });
    expect(refusing.answer("setPrices", { gameId: 1, odds: prices(...odds) })).toBe(
      isSure ? "invalid_request" : "accepted",
    );
  });

  it("of a feed leave at most 200 points over the whole life of a game, no leaf and no audit row", () => {
    const desk = deskWith(match([TOTAL]));
    const sizes = () => [desk.book.history.size, desk.book.audit().items.length];
    const before = sizes();
    for (let change = 1; change <= 901; change++) {
      const odds = [10_100, 20_000 + 100 * change];
      desk.accept("setPrices", { gameId: 1, odds, validMs: 5000 });
      const points = desk.book.oddsHistory(gameId(1)) ?? [];
      expect(points.length).toBeLessThanOrEqual(200);
      expect(points.length).toBeGreaterThanOrEqual(Math.min(change + 1, 100));
      expect([points[0]?.odds, points.at(-1)?.odds]).toEqual([TOTAL.pricing.odds, odds]);
    }
    expect(sizes()).toEqual(before);
    desk.accept("setPrices", { gameId: 1, odds: prices(1.9, 1.9) });
    expect(desk.book.audit().items[0]?.action).toBe("setPrices");
  });
});

describe("a bet in play", () => {
  const DECIDE_AT = KICK_OFF + 5000;

  function waitingBet() {
    const desk = deskWith(match([RESULT], { inPlay: true, delayMs: 5000 }));
    desk.kickOff();
    const slip = desk.slip(1, 1, 1000, { key: "k", accept: "better" });
    expect(desk.answer("placeBet", slip)).toBe("waiting");
    return { desk, slip };
  }

  it("holds no money, keeps its time, and is placed once at the odds of its decision", () => {
    const { desk, slip } = waitingBet();
    desk.accept("putFixture", match([], { delayMs: 1000 }));
    desk.accept("setPrices", { gameId: 1, odds: prices(2.1, 3.3, 3.8) });
    desk.tick(DECIDE_AT - 1);
    expect(desk.mending("placeBet", slip, { stake: 5 })).toEqual(["waiting", "idempotency_conflict"]);
    expect(desk.book.waitingBets(ALICE)).toMatchObject([{ decideAt: DECIDE_AT, key: "k" }]);
    expect([desk.gain(), desk.game(1).totalStaked]).toEqual([0, 0]);
    expect(desk.tick(DECIDE_AT)).toContainEqual(expect.objectContaining({ type: "betPlaced", key: "k" }));
    expect(desk.accept("placeBet", slip).bet).toMatchObject({ id: 1, odds: 21_000, placedAt: DECIDE_AT });
    expect([desk.gain(), desk.book.waitingBets(ALICE)]).toEqual([-1000, []]);
  });

  it("is refused at once if it fails a test", () => {
    const { desk } = waitingBet();
    expect(desk.answer("placeBet", desk.slip(1, 1, GIFT))).toBe("stake_above_cap");
  });

  it.each<[string, string, (desk: Desk) => unknown]>([
    [
      "shorter odds",
      "odds_changed",
      (desk) => desk.accept("setPrices", { gameId: 1, odds: prices(1.5, 4, 6) }),
    ],
    [
      "new terms",
      "stake_above_cap",
      (desk) => desk.accept("setTerms", { userId: "alice", stakeMax: 999, reason }),
    ],
    ["the result", "betting_closed", (desk) => desk.record({ state: "final", score: [1, 0] })],
    [
      "a suspension that has ended",
      "betting_closed",
      (desk) => desk.mending("changeFixture", { fixtureId: 1, to: "suspended" }, { to: "open" }),
    ],
  ])("is refused after %s with %s, and so is its repeat", (_, code, meanwhile) => {
    const { desk, slip } = waitingBet();
    meanwhile(desk);
    const refused = desk.tick(DECIDE_AT).find((event) => event.type === "betRefused");
    expect(refused).toMatchObject({ key: "k", rejection: { code } });
    expect(desk.refusal("placeBet", slip)).toEqual(refused?.rejection);
    expect(desk.book.totals().bets).toBe(0);
  });

  it("does not wait for an older bet with a longer delay", () => {
    const { desk } = waitingBet();
    desk.accept("putFixture", match([], { delayMs: 1000 }));
    desk.answer("placeBet", desk.slip(1, 1, 7));
    desk.tick(KICK_OFF + 1000);
    expect(desk.gain()).toBe(-7);
  });

  it("is one of at most 256 that a tick decides, oldest first", () => {
    const { desk } = waitingBet();
    desk.accept("putFixture", match([], { delayMs: 1000 }));
    for (let stake = 2; stake <= 300; stake++)
      desk.answer("placeBet", desk.slip(1, 1, stake, { actor: `user-${stake}` }));
    desk.tick(DECIDE_AT);
    expect([desk.book.totals().bets, desk.bet(1).stake, desk.bet(256).stake]).toEqual([256, 1000, 256]);
    desk.tick(DECIDE_AT);
    expect(desk.book.totals().bets).toBe(300);
  });
});

it("a tick stops at most 512 markets, and those that are left take no bets meanwhile", () => {
  const desk = deskWith();
  for (let id = 1; id <= 600; id++) {
    desk.accept(
      "putFixture",
      match([market("bothScore", [1.9, 1.9])], {
        ref: `m${id}`,
        startsAt: id > 300 ? KICK_OFF + 1 : KICK_OFF,
      }),
    );
    desk.accept("setPrices", { gameId: id, odds: prices(1.9, 1.9), validMs: 1000 });
  }
  expect(desk.tick(KICK_OFF)).toHaveLength(512);
  expect(desk.answer("placeBet", desk.slip(600, 1, 100))).toBe("betting_closed");
  expect(desk.tick(KICK_OFF)).toHaveLength(88);
});
