// @module-tag long
// Random lives of one customer, with the laws of her money checked after every step.

import { expect, it } from "vitest";
import { BOOK_VERSION, restoreBook, unixMillis } from "../../src/index.ts";
import { stateOf } from "../../src/all-features/state-of.ts";
import { type Fields, market, NO_LIMITS, reason } from "../contract/desk.ts";
import { ALICE, collect, DAY, HOUR } from "../fixtures.ts";
import { numberedMatch, orderOf, payAll } from "../multiples/multiples-desk.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { Purse, WELCOME } from "./purse-desk.ts";

/** A correction takes back what was paid, so it is the one step that may reach a deposit. */
type Step = "payment" | "stake" | "correction" | "other";

class Life {
  readonly purse: Purse;
  readonly #random: Random;
  #games = 4;
  /** Deposits that no stake, withdrawal or correction can have reached. */
  unstaked = 0;
  /** Deposits less withdrawals. */
  paidIn = 0;
  hasCorrected = false;

  constructor(seed: number, version: number) {
    this.#random = new Random(seed);
    this.purse = new Purse({}, version);
    // Settlements stay pending, so that the purses must count rows that are not written yet.
    if (seed % 2 === 0) stateOf.get(this.purse.desk.book)!.settlements.pace = ({ isTick }) => Number(isTick);
  }

  /** What she has apart from her waiting bets. */
  get spendable(): number {
    return this.purse.account.balance - stateOf.get(this.purse.desk.book)!.waiting.heldBy(1);
  }

  step(): [Step, string] {
    const { purse } = this;
    const { desk } = purse;
    const random = this.#random;
    const actor = "alice";
    const gameId = this.#games - random.below(4);
    const betId = 1 + random.below(desk.book.bets({ limit: 200 }).items.length);
    const multipleId = 1 + random.below(desk.book.multiples.list({ limit: 200 }).items.length);
    const stake = random.pick([100, 2_500, 6_000, Math.max(100, this.spendable)]);
    const winner = random.pick(["opt1", "opt2"]);
    const isOpen = desk.game(gameId).status === "open";
    const part = random.pick([{}, {}, { stake: 40 }, { stake: 2_000 }]);
    const sale = { actor, price: 1, accept: "any", ...part } as const;
    const send =
      <Type extends Parameters<typeof desk.answer>[0]>(kind: Step, type: Type, fields: Fields<Type>) =>
      (): [Step, string] => [kind, `${type} ${desk.answer(type, fields)}`];
    const bet = send("stake", "placeBet", desk.slip(gameId, 1 + random.below(2), stake));
    const other = gameId === this.#games ? gameId - 1 : gameId + 1;
    const double = send(
      "stake",
      "placeMultiple",
      orderOf(desk, stake, [
        [gameId, 1],
        [other, 1],
      ]),
    );
    const sell = send("other", "requestCashOut", { ...sale, betId });
    const isDecided = desk.book.bet(betId as never)?.status !== "open";
    const hasEnded = desk.book.multiples.get(multipleId)?.status !== "open";
    const move = (): [Step, string] => {
      if (isOpen) purse.move(gameId, random.pick([1.1, 1.9, 8]));
      return ["other", "move"];
    };
    return random.pick<() => [Step, string]>([
      bet,
      bet,
      bet,
      double,
      sell,
      sell,
      sell,
      move,
      move,
      move,
      send("correction", "voidSale", { betId, reason, force: true }),
      send("other", "cashOutMultiple", { ...sale, multipleId }),
      send(isDecided ? "correction" : "other", "voidBet", { betId, reason, force: true }),
      send(hasEnded ? "correction" : "other", "voidMultiple", { multipleId, reason, force: true }),
      () => this.#pay(random.pick([500, 10_000])),
      () => this.#pay(0 - random.pick([100, purse.free])),
      () => this.#decide(gameId, winner),
      () => {
        desk.tick(desk.now + random.pick([3_000, 3_000, 9 * HOUR]));
        return ["other", "tick"];
      },
    ])();
  }

  #pay(amount: number): [Step, string] {
    const type = amount > 0 ? "deposit" : "withdraw";
    const debt = Math.max(0, 0 - this.spendable);
    const answer = this.purse.desk.answer(type, { actor: "alice", amount: Math.max(1, Math.abs(amount)) });
    if (answer === "accepted") {
      this.paidIn += amount || -1;
      this.unstaked = Math.max(0, this.unstaked + (amount || -1) - debt);
    }
    return ["payment", `${type} ${answer}`];
  }

  #decide(gameId: number, winner: string): [Step, string] {
    const { desk } = this.purse;
    const isFirst = desk.game(gameId).status === "open";
    desk.answer("closeGame", { gameId });
    if (!isFirst) desk.answer("resettleGame", { gameId, winner, reason });
    else if (this.#random.below(3) === 0) desk.accept("voidGame", { gameId });
    else desk.accept("settleGame", { gameId, winner });
    payAll(desk);
    const live = this.#random.below(2) === 0 && { startsAt: desk.now, inPlay: true, delayMs: 2_000 };
    const markets = [market("bothScore", [1.9, 1.9], undefined, 10_000_000)];
    desk.accept(
      "putFixture",
      numberedMatch(++this.#games, markets, live || { startsAt: desk.now + 300 * DAY }),
    );
    return isFirst ? ["other", "result"] : ["correction", "correction"];
  }

  /** The most that may have left: what she paid in, what results paid or freed, and the gains of sales that are not held. */
  mayLeave(isHeld: (at: number, games: number[]) => boolean, soldAt: Map<string, number>): number {
    const { book, now } = this.purse.desk;
    const singles = book
      .bets({ limit: 200 })
      .items.map((bet) => ({ ...bet, name: `bet ${bet.id}`, games: [bet.gameId] }));
    const multiples = book.multiples.list({ limit: 200 }).items.map((each) => ({
      ...each,
      name: `multiple ${each.id}`,
      stake: each.cost,
      games: each.legs.map(({ picks }) => picks[0]!.gameId),
    }));
    let [paid, risked] = [0, 0];
    for (const { name, status, stake, payout, games } of [...singles, ...multiples]) {
      if (status === "won" || status === "lost") [paid, risked] = [paid + payout!, risked + stake];
      if (status !== "cashedOut") {
        soldAt.delete(name);
        continue;
      }
      if (!soldAt.has(name)) soldAt.set(name, now);
      if (!isHeld(soldAt.get(name)!, games)) paid += Math.max(0, payout! - stake);
    }
    return this.paidIn + paid + Math.min(WELCOME, risked);
  }
}

it("after any life a deposit that was not staked can be withdrawn, and neither the gift nor a held gain can", {
  timeout: PATIENCE_MS,
}, async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= budget(160, 20_000); seed++) {
    const raisedAt = seed % 3 === 0 ? 15 : 0;
    const life = new Life(seed, raisedAt > 0 ? 3 : BOOK_VERSION);
    const { purse } = life;
    const { desk } = purse;
    const holds = raisedAt === 0 && seed % 4 < 2;
    if (holds) desk.accept("setRules", { holdSaleGains: true, reason });
    const isHeld = (at: number, games: number[]) =>
      holds &&
      desk.now < at + DAY &&
      games.some((id) => !["settled", "voided"].includes(desk.game(id).status));
    const soldAt = new Map<string, number>();
    for (let count = 1; count <= 60; count++) {
      const [free, spendable] = [purse.free, life.spendable];
      const [kind, name] = life.step();
      const where = `seed ${seed}, step ${count}: ${name}`;
      seen.add(name);
      if (kind === "correction") life.hasCorrected ||= life.spendable < spendable || purse.free < free;
      // A stake takes the deposits last.
      life.unstaked = Math.max(0, Math.min(life.unstaked, life.spendable));
      if (kind === "correction") life.unstaked = Math.min(life.unstaked, purse.free);
      if (count === raisedAt) purse.raise();
      if (count >= raisedAt) expect(purse.free, where).toBeGreaterThanOrEqual(life.unstaked);
      if (count > raisedAt && kind === "other") expect(purse.free, where).toBeGreaterThanOrEqual(free);
      const most = life.mayLeave(isHeld, soldAt);
      if (!life.hasCorrected) expect(purse.free, where).toBeLessThanOrEqual(most);
      if (purse.account.heldGains) seen.add("held");
    }
    const restored = await restoreBook(await collect(desk.book.snapshot().encode()));
    expect(restored.account(ALICE, unixMillis(desk.now))).toEqual(purse.account);
    desk.accept("setLimits", {
      actor: "alice",
      limits: { ...NO_LIMITS, excludedUntil: desk.now + 900 * DAY },
    });
    if (life.unstaked > 0) expect(purse.withdraw(life.unstaked)).toBe("accepted");
  }
  const wanted = [
    "placeBet waiting",
    "requestCashOut waiting",
    "cashOutMultiple accepted",
    "voidMultiple accepted",
    "voidBet accepted",
    "voidSale accepted",
    "correction",
    "held",
  ];
  expect(wanted.filter((name) => !seen.has(name))).toEqual([]);
});
