// @module-tag long
// Customers who try to beat the trading desk: with two accounts, with early news, or by racing the prices.

import { describe, expect, it } from "vitest";
import { type BetView, gameId, type Verdict } from "../../src/index.ts";
import { command, Desk, type Fields, KICK_OFF, market, match, prices } from "../contract/desk.ts";
import { betsOn } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";

const sale = (actor: string, betId: number) => ({ actor, betId, price: 1, accept: "any" });
/** Odds on two outcomes that keep 3 percent for the house. */
const oddsAt = (chance: number) => [chance, 1 - chance].map((each) => 100 * Math.floor(97 / each));
const richDesk = (rules = {}) =>
  new Desk({ rules: { ...rules, welcome: { amount: 1_000_000_000, stakeFirst: false } } });

describe("two accounts that sell and hedge where one match in four is a push", {
  timeout: PATIENCE_MS,
}, () => {
  const PUSH_CHANCE = 0.25;

  /** Alice bets, Bob moves the price her way, she sells, he hedges; with random steps between. */
  function play(desk: Desk, game: number, random: Random, news: () => void): void {
    const bets: BetView[] = [];
    const bet = (actor: string, position: number, stake: number) => {
      const { outcome } = desk.apply(
        command("placeBet", desk.slip(game, position, stake, { actor, accept: "any" })),
      );
      if ("bet" in outcome) bets.push(outcome.bet);
    };
    const sell = (sold?: BetView) => sold && desk.answer("cashOut", sale(sold.userId, sold.id));
    const stake = () => random.magnitude(500, 10_000);
    const push = stake();
    for (const step of [
      () => bet("alice", 1, stake()),
      () => bet("bob", 1, push),
      news,
      () => sell(bets[0]),
      () => bet("bob", 2, Math.ceil(push * (0.3 + random.fraction()))),
    ]) {
      step();
      if (random.below(6) === 0) bet(random.pick(["alice", "bob"]), 1 + random.below(2), stake());
      if (random.below(6) === 0) sell(random.pick(bets));
    }
  }

  /** The exact expected gain of each plan. News move quoted prices either way; other prices move only by bets. */
  function expectedGains(strategy: string, plans: number, more: { pushBp?: number } = {}): number[] {
    // A market maker's usual cut would hide what pushes are worth.
    const desk = richDesk(["cpmm", "lmsr"].includes(strategy) ? { saleCutBp: 50 } : {});
    const isQuoted = strategy === "quoted";
    // Ratio strategies need a margin that is safe from plain sure wins.
    const depth = strategy.startsWith("ratio")
      ? { virtualStake: 200_000, margin: 10_000 }
      : { virtualStake: 10_000, commissionBp: 100 };
    const pricing = {
      margin: 100_000,
      ...(isQuoted ? { odds: oddsAt(0.5) } : { strategy, prior: [5000, 5000], ...depth }),
      ...more,
    };
    const gainOf = (seed: number, chance: number): number => {
      const game = desk.accept(
        "putFixture",
        match([{ type: "drawNoBet", pricing }], { ref: `${seed}/${chance}` }),
      ).gameIds[0]!;
      play(
        desk,
        game,
        new Random(seed),
        () => isQuoted && desk.accept("setPrices", { gameId: game, odds: oddsAt(chance) }),
      );
      const gain = (verdict: Verdict) => 0 - desk.book.settlePreview(game, verdict)!.bookResult;
      const decided = chance * gain({ winner: "opt1" }) + (1 - chance) * gain({ winner: "opt2" });
      return PUSH_CHANCE * gain({ push: true }) + (1 - PUSH_CHANCE) * decided;
    };
    return Array.from({ length: plans }, (_, seed) =>
      isQuoted ? (gainOf(seed, 0.3) + gainOf(seed, 0.7)) / 2 : gainOf(seed, 0.5),
    );
  }

  it.each(["quoted", "ratio/pre", "ratio/post", "cpmm", "lmsr"])(
    "gain nothing on average by any plan under %s",
    (strategy) => {
      expect(Math.max(...expectedGains(strategy, budget(1000, 20_000, 100)))).toBeLessThanOrEqual(0);
    },
  );

  it.each(["cpmm", "lmsr"])("would gain under %s if prices ignored pushes", (strategy) => {
    expect(Math.max(...expectedGains(strategy, 100, { pushBp: 0 }))).toBeGreaterThan(0);
  });
});

describe("a bot that knows a goal two seconds before the desk", () => {
  /** The bot holds both sides. On its news it backs the scorer and sells the other side. Returns its expected gain. */
  function expectedGain(delayMs: number, accept: string, deskSuspends: boolean): number {
    const desk = new Desk();
    desk.accept("putFixture", match([market("handicap", [1.94, 1.94], -0.5)], { inPlay: true, delayMs }));
    desk.place(1, 1, 1000);
    const doomed = desk.place(1, 2, 1000);
    desk.kickOff();
    desk.answer("placeBet", desk.slip(1, 1, 1000, { accept }));
    desk.answer("cashOut", sale("alice", doomed));
    desk.tick(KICK_OFF + 2000);
    if (deskSuspends) desk.accept("changeFixture", { fixtureId: 1, to: "suspended" });
    desk.accept("setPrices", { gameId: 1, odds: oddsAt(0.8) });
    desk.accept("changeFixture", { fixtureId: 1, to: "open" });
    desk.tick(KICK_OFF + 5000);
    const gain = (winner: string) => 0 - desk.book.settlePreview(gameId(1), { winner })!.bookResult;
    return 0.8 * gain("opt1") + 0.2 * gain("opt2");
  }

  it.each(["exact", "better", "any"])(
    "accepting %s odds gains against a delay of one second, and not against five",
    (accept) => {
      for (const deskSuspends of [true, false]) {
        expect(expectedGain(1000, accept, deskSuspends)).toBeGreaterThan(0);
        expect(expectedGain(5000, accept, deskSuspends)).toBeLessThan(0);
      }
    },
  );
});

it.each([0, 5000])(
  "of 1000 bets that race moving prices with a delay of %i ms, none gets odds that it did not accept",
  (delayMs) => {
    const random = new Random(delayMs);
    const desk = richDesk();
    desk.accept(
      "putFixture",
      match([market("bothScore", [1.9, 1.7], undefined, 10_000_000)], { inPlay: true, delayMs }),
    );
    desk.kickOff();
    const slips = new Map<number, Fields<"placeBet">>();
    for (let stake = 1001; stake <= 2000; stake++) {
      const lock = random.pick([
        { accept: "exact" },
        { accept: "better" },
        { accept: "any", minOdds: 19_000 },
      ]);
      const slip = desk.slip(1, 1, stake, lock);
      slips.set(stake, slip);
      desk.accept("setPrices", { gameId: 1, odds: prices(random.pick([1.89, 1.9, 1.91]), 1.7) });
      desk.tick(KICK_OFF + stake * 300);
      desk.answer("placeBet", slip);
    }
    desk.tick(desk.now + delayMs);
    const bets = betsOn(desk.book, gameId(1));
    const unwanted = bets.filter(({ stake, odds }) => {
      const slip = slips.get(stake)!;
      return slip.accept === "exact" ? odds !== slip.odds : odds < (slip.minOdds ?? slip.odds);
    });
    expect(unwanted).toEqual([]);
    // Of these locks, 5 in 9 hold at one moment. A waiting bet needs two moments: 29 in 81.
    expect(bets.length / slips.size).toBeCloseTo(delayMs === 0 ? 5 / 9 : 29 / 81, 1);
  },
);
