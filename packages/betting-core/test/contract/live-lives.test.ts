// @module-tag long
// Random lives of a match in play: goals, goals taken back, moved starts, a silent feed, and a leader that is killed.

import { deepStrictEqual, ok } from "node:assert/strict";
import { expect, it } from "vitest";
import {
  type Applied,
  type Command,
  checkBook,
  type GameView,
  type MarketKind,
  restoreBook,
  type Score,
  unixMillis,
} from "../../src/index.ts";
import { allowsSureWin } from "../../src/markets/sure-win-together.ts";
import { HOUR } from "../fixtures.ts";
import { budget, PATIENCE_MS } from "../support/budget.ts";
import { Random } from "../support/random.ts";
import { answerOf, command, Desk, KICK_OFF, match, reason, TOTAL } from "./desk.ts";
import { STANDARD } from "./live-desk.ts";
import { naiveDecided } from "./naive-grades.ts";

const PHASES = ["firstHalf", "halfTime", "secondHalf", "ended"] as const;
/** The last market is priced by hand. */
const MARKETS = [
  ...[0, 3, 5, 9, 12, 13, 14, 17].map((at) => Object.assign({ pricing: {} }, STANDARD[at]!)),
  { ...TOTAL, line: 16 },
];

/** It keeps its own account of the score and of when each market was priced, and checks every bet against that. */
class LiveLife {
  readonly desk = new Desk();
  readonly seen = new Set<string>();
  readonly #random: Random;
  /** A second book that starts again from a snapshot whenever the leader is killed. */
  #replica = new Desk().book;
  #phase = -1;
  #score: Score = [0, 0];
  #halfTime: Score | undefined;
  #validUntil = Number.POSITIVE_INFINITY;
  /** It counts the goals, goals taken back and half-times that the book was told. */
  #moment = 0;
  /** By game: the moment for which its prices were made, or at which a trader kept them. */
  readonly #pricedAt = new Map<number, number>();
  /** By key: the moment at which a waiting bet arrived. */
  readonly #arrivedAt = new Map<string, number>();
  /** Prices on their way into the log, each with the moment for which it was made. */
  #inFlight: [Command, number][] = [];

  constructor(seed: number) {
    this.#random = new Random(seed);
    const model = {
      expectedGoals: [0.5 + this.#random.below(25) / 10, 1.1] as const,
      pauseMs: this.#random.pick([0, 3000]),
    };
    this.#send(
      command("putFixture", match(MARKETS, { inPlay: true, model, delayMs: this.#random.pick([0, 2000]) })),
    );
    this.#pricedAt.set(MARKETS.length, 0);
    this.desk.now = KICK_OFF - 10_000;
  }

  async step(): Promise<void> {
    const random = this.#random;
    const { desk } = this;
    desk.now += random.pick([0, 0, 200, 1000, 2500, random.below(100) < 10 ? 40_000 : 0]);
    const roll = random.below(100);
    if (roll < 30) this.#bet();
    else if (roll < 58) this.#lead();
    else if (roll < 84) this.#report();
    else if (roll < 92) this.#trade();
    else if (roll < 97)
      this.#send(command("putFixture", match([], { startsAt: desk.now + random.pick([-HOUR, 4000, HOUR]) })));
    else await this.#killLeader();
  }

  finish(): void {
    this.desk.now += 2 * HOUR;
    const facts = { state: "final", score: this.#score, halfTime: this.#halfTime ?? this.#score };
    deepStrictEqual(answerOf(this.#send(command("recordFacts", { fixtureId: 1, facts }))), "accepted");
    checkBook(this.desk.book);
  }

  #bet(): void {
    const game = this.desk.game(1 + this.#random.below(MARKETS.length));
    const key = `bet-${this.desk.book.index}`;
    this.#arrivedAt.set(key, this.#moment);
    const slip = this.desk.slip(game.id, 1 + this.#random.below(game.outcomes.length), 100, {
      accept: "any",
      key,
    });
    const answer = answerOf(this.#send(command("placeBet", slip)));
    ok(answer !== "accepted" || this.#phase < 0, "a bet in play did not wait");
    this.seen.add(`placeBet ${answer}`);
  }

  /** The leader's prices reach the log a turn later, so a goal can overtake them. */
  #lead(): void {
    const { book, now } = this.desk;
    for (const [prices, moment] of this.#inFlight) this.#price(prices, moment);
    if (book.tickDue(unixMillis(now))) this.#send(command("expire", { actor: "system" }));
    const commands = book.modelPrices(unixMillis(now));
    deepStrictEqual(this.#replica.modelPrices(unixMillis(now)), commands);
    const offers = commands.map(({ gameId, odds }) => ({ kind: this.desk.game(gameId) as MarketKind, odds }));
    const standing = { score: this.#score, ...(this.#halfTime && { halfTime: this.#halfTime }) };
    ok(!allowsSureWin(offers, standing), "the model's prices allow a sure win");
    this.#inFlight = commands.map((each) => [each, this.#moment]);
    if (this.#random.below(100) < 60)
      for (const [prices, moment] of this.#inFlight.splice(0)) this.#price(prices, moment);
  }

  #price(prices: Command, moment: number): void {
    const answer = answerOf(this.#send(prices));
    if (answer === "accepted" && "gameId" in prices) this.#pricedAt.set(prices.gameId, moment);
    this.seen.add(`setPrices ${answer}`);
  }

  #report(): void {
    const random = this.#random;
    const before = JSON.stringify([this.#phase < 0, this.#score, this.#halfTime]);
    if (this.#phase < 0 || (this.#phase < 3 && random.below(100) < 7)) this.#phase++;
    if (this.#phase === 1) this.#halfTime = this.#score;
    const side = random.below(2);
    const goals =
      this.#score[side]! + (this.#phase % 2 === 0 ? random.pick([0, 0, 0, 0, 0, 0, 0, 1, 1, -1]) : 0);
    if (goals >= (this.#halfTime?.[side] ?? 0))
      this.#score = this.#score.with(side, goals) as unknown as Score;
    if (JSON.stringify([false, this.#score, this.#halfTime]) !== before) this.#moment++;
    const live = {
      phase: PHASES[this.#phase]!,
      minute: this.#phase === 0 ? 20 : 70,
      score: this.#score,
      ...(this.#halfTime && { halfTime: this.#halfTime }),
      validMs: 30_000,
    };
    this.#validUntil = this.desk.now + live.validMs;
    deepStrictEqual(
      answerOf(this.#send(command("setLive", { fixtureId: 1, live, byKey: true }))),
      "accepted",
    );
  }

  #trade(): void {
    const random = this.#random;
    const gameId = random.pick([1, 2, MARKETS.length]);
    const odds = this.desk.game(gameId).outcomes.map(() => 19_000);
    const sent = random.pick([
      command("setPrices", { gameId, odds }),
      command("resumeGame", { gameId, keepPrices: true }),
      command("resumeGame", { gameId }),
      command("releasePrices", { gameId }),
      command("rescheduleGame", { gameId, reason }),
      command("changeFixture", { fixtureId: 1, to: random.pick(["suspended", "open", "open"]) }),
    ]);
    const answer = answerOf(this.#send(sent));
    if (answer === "accepted" && (sent.type === "setPrices" || "keepPrices" in sent))
      this.#pricedAt.set(gameId, this.#moment);
    this.seen.add(`${sent.type} ${answer}`);
  }

  async #killLeader(): Promise<void> {
    this.#inFlight = [];
    this.desk.now += this.#random.pick([1000, 20_000]);
    this.#replica = await restoreBook(this.#replica.snapshot().encode());
  }

  #send(sent: Command): Applied {
    const { book, now } = this.desk;
    const applied = this.desk.apply(sent);
    this.#replica.apply(sent, { index: book.index, at: unixMillis(now) });
    deepStrictEqual(this.#replica.digest(), book.digest());
    for (const event of applied.events) {
      if (event.type === "betRefused") this.seen.add(`waited ${event.rejection.code}`);
      if (event.type !== "betPlaced") continue;
      this.#check(this.desk.game(event.bet.gameId), Number(event.bet.outcome.slice(3)) - 1);
      if (event.key === undefined) continue;
      deepStrictEqual(this.#arrivedAt.get(event.key), this.#moment, "a bet waited through a goal");
      this.seen.add("waited accepted");
    }
    return applied;
  }

  #check(game: GameView, position: number): void {
    deepStrictEqual(this.#pricedAt.get(game.id), this.#moment, "a bet got a price from before the last goal");
    ok(this.desk.now < this.#validUntil && this.#phase < 3, "a bet was taken without a valid live score");
    // Before half-time, only halfFull needs to know when the goals fall, and nothing decides it yet.
    if (game.type === "halfFull" && this.#halfTime === undefined) return;
    const kind = { type: game.type!, ...(game.line !== undefined && { line: game.line }) };
    ok(
      game.period === undefined || this.#halfTime === undefined,
      "a bet on the first half was taken after it",
    );
    const decided = naiveDecided(kind, this.#score, this.#halfTime ?? this.#score, game.outcomes.length);
    ok(!decided[position], "a bet was taken on a decided outcome");
  }
}

it("no bet is taken on a decided outcome, at a price from before the last goal, or while the feed is silent", {
  timeout: PATIENCE_MS,
}, async () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= budget(30, 2000, 4); seed++) {
    const life = new LiveLife(seed);
    try {
      await Array.fromAsync({ length: 200 }, () => life.step());
      life.finish();
    } catch (cause) {
      throw new Error(`Seed ${seed} failed at entry ${life.desk.book.index}`, { cause });
    }
    for (const each of life.seen) seen.add(each);
  }
  const wanted = [
    "placeBet waiting",
    "placeBet outcome_not_offered",
    "waited accepted",
    "waited betting_closed",
    "setPrices prices_changed",
    "resumeGame prices_out_of_date",
  ];
  expect(wanted.filter((each) => !seen.has(each))).toEqual([]);
});
