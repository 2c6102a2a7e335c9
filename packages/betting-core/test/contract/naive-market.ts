// A quoted market without running sums: every figure is computed again from all bets, in BigInt.

import type { GameStatus, MarketRequest, Score } from "../../src/index.ts";
import { naiveDecided, naivePaid } from "./naive-grades.ts";

export interface NaiveBet {
  readonly id: number;
  readonly user: string;
  readonly position: number;
  readonly stake: bigint;
  readonly odds: bigint;
  readonly placedAt: number;
  readonly deduction: bigint;
  readonly voided?: true;
  readonly soldFor?: bigint;
}

export const sum = (amounts: readonly bigint[]): bigint => amounts.reduce((a, b) => a + b, 0n);
export const max = (...amounts: bigint[]): bigint => amounts.reduce((a, b) => (a > b ? a : b));
export const min = (...amounts: bigint[]): bigint => amounts.reduce((a, b) => (a < b ? a : b));
const divideUp = (a: bigint, b: bigint): bigint => (a + b - 1n) / b;

export const stands = (bet: NaiveBet): boolean => bet.voided === undefined && bet.soldFor === undefined;

export class NaiveMarket {
  readonly kind: MarketRequest;
  readonly fixtureId: number;
  margin: bigint;
  readonly marginMax: bigint;
  /** The free money of the house. */
  readonly #free: () => bigint;
  readonly places: number;
  readonly withdrawn = new Set<number>();
  #odds: readonly number[];
  /** The recorded half-time score of its fixture. */
  halfTime: Score | undefined;
  /** Whether it has had no prices since half-time or a non-runner. */
  isStale = false;
  bets: readonly NaiveBet[] = [];
  status: GameStatus = "open";
  grades: readonly string[] | undefined;
  /** How often it was stopped: a waiting bet must find the same number again. */
  stops = 0;
  stoppedByHand = false;
  stoppedByFixture = false;
  decidedByHand = false;

  constructor(kind: MarketRequest, fixtureId: number, free: () => bigint) {
    this.#free = free;
    this.kind = kind;
    this.fixtureId = fixtureId;
    this.#odds = kind.pricing.odds!;
    this.margin = BigInt(kind.pricing.margin!);
    this.marginMax = BigInt(kind.pricing.marginMax ?? this.margin);
    this.places = kind.type === "outright" ? kind.line! / 4 : 1 + Number(kind.type === "doubleChance");
  }

  get odds(): readonly number[] {
    return this.halfTime === undefined
      ? this.#odds
      : this.#odds.map((odds, at) => (this.isDecided(at) ? 0 : odds));
  }

  set odds(odds: readonly number[]) {
    this.#odds = odds.map((each, position) => (this.isDecided(position) ? 0 : each));
  }

  isDecided(position: number): boolean {
    const { halfTime } = this;
    return (
      halfTime !== undefined && naiveDecided(this.kind, halfTime, halfTime, this.#odds.length)[position]!
    );
  }

  get isAllDecided(): boolean {
    return this.#odds.every((_, position) => this.isDecided(position));
  }

  get running(): number[] {
    return [...this.odds.keys()].filter((position) => !this.withdrawn.has(position));
  }

  /** What the margin could become. */
  get reach(): bigint {
    return min(this.marginMax, this.margin + max(0n, this.#free()));
  }

  /** Doubles the margin until it covers the worst outcome, and the gains of sales if all stakes go back. */
  growMargin(): void {
    const { reach } = this;
    if (this.grades !== undefined) return;
    const worst = this.odds.map((_, position) => reach - this.slack(position, this.bets, reach));
    const loss = max(...worst, -this.kept(this.bets.filter((bet) => !stands(bet))));
    while (this.margin < min(loss, reach)) this.margin = min(reach, max(1n, 2n * this.margin));
  }

  stop(status: GameStatus, byHand: boolean): void {
    this.status = status;
    this.stops++;
    this.stoppedByHand ||= byHand;
  }

  open(): void {
    this.status = this.isStale || this.isAllDecided ? "suspended" : "open";
    this.stoppedByHand = this.stoppedByFixture = false;
  }

  outdate(): void {
    this.isStale = true;
    if (this.status === "open") this.stop("suspended", false);
  }

  settle(grades: readonly string[], byHand: boolean): void {
    const before = this.grades?.join();
    this.grades = grades.map((grade, position) => (this.withdrawn.has(position) ? "void" : grade));
    this.decidedByHand ||= byHand && this.grades.join() !== before;
    this.status = "settled";
  }

  /** Undefined while the bet is open. */
  paid(bet: NaiveBet, grade = this.grades?.[bet.position]): bigint | undefined {
    if (!stands(bet)) return bet.soldFor ?? bet.stake;
    return grade === undefined ? undefined : naivePaid(grade, bet.stake, bet.odds, bet.deduction);
  }

  /** Stakes less all that was paid so far. */
  kept(bets = this.bets): bigint {
    return sum(bets.map((bet) => bet.stake - (this.paid(bet) ?? 0n)));
  }

  /** What is left of the margin if this outcome wins, together with the most costly others. */
  slack(position: number, bets = this.bets, reach = this.reach): bigint {
    const promised = this.odds.map(() => 0n);
    for (const bet of bets.filter(stands)) promised[bet.position]! += this.paid(bet, "won")!;
    const others = promised.toSpliced(position, 1).sort((a, b) => Number(b - a));
    return reach + this.kept(bets) - promised[position]! - sum(others.slice(0, this.places - 1));
  }

  /** Whether these bets go further beyond the margin than the present ones: on any outcome, or by the result. */
  exceedsMargin(bets: readonly NaiveBet[], positions = this.running): boolean {
    if (this.grades !== undefined) {
      const beyond = max(-this.marginMax, this.kept() - this.#free());
      return this.kept(bets) < min(-this.margin, this.kept(), beyond);
    }
    return positions.some((position) => this.slack(position, bets) < min(0n, this.slack(position)));
  }

  cap(position: number, moreStakes = 0n, reach = this.reach): bigint {
    const odds = BigInt(this.odds[position]!);
    const slack = this.slack(position, this.bets, reach) + moreStakes;
    return odds === 0n || slack < 0n ? 0n : divideUp((slack + 1n) * 10_000n, odds - 10_000n) - 1n;
  }

  cashOutPrice(bet: NaiveBet): bigint | undefined {
    if (this.isDecided(bet.position)) return undefined;
    const payout = this.paid(bet, "won")!;
    let hedge = 0n;
    for (const position of this.running.filter((other) => other !== bet.position)) {
      if (this.odds[position] === 0) return undefined;
      const stake = divideUp(payout * 10_000n, BigInt(this.odds[position]!));
      if (stake > this.cap(position, hedge)) return undefined;
      hedge += stake;
    }
    const cut = divideUp(max(0n, payout - hedge - bet.stake) * BigInt(this.kind.pricing.pushBp!), 10_000n);
    const price = payout - hedge - cut;
    const gainedBySales = price - bet.stake - this.kept(this.bets.filter((other) => !stands(other)));
    return this.places === 1 && price > 0n && gainedBySales <= this.reach ? price : undefined;
  }
}
