// A quoted market without running sums: every figure is computed again from all bets, in BigInt.

import type { GameStatus, MarketRequest, Score } from "../../src/index.ts";
import { naiveChance, naiveDecided, naivePaid } from "./naive-grades.ts";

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
  readonly soldAt?: number;
  /** The deductions since its sale. */
  readonly missed?: bigint;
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

  /** New times end a closing, but not the fixture's suspension. */
  reopen(): void {
    const { stoppedByFixture } = this;
    this.open();
    if (stoppedByFixture) Object.assign(this, { status: "suspended", stoppedByFixture });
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
    const keptBySales = (all: readonly NaiveBet[]) => this.kept(all.filter((bet) => !stands(bet)));
    if (keptBySales(bets) < min(-this.reach, keptBySales(this.bets))) return true;
    return positions.some((position) => this.slack(position, bets) < min(0n, this.slack(position)));
  }

  cap(position: number, reach = this.reach): bigint {
    const odds = BigInt(this.odds[position]!);
    const slack = this.slack(position, this.bets, reach);
    return odds === 0n || slack < 0n ? 0n : divideUp((slack + 1n) * 10_000n, odds - 10_000n) - 1n;
  }

  /** The matches of the naive book are in play, so the chance of a push is unknown wherever there can be one. */
  cashOutPrice(bet: NaiveBet): bigint | undefined {
    const possible = this.running.filter((position) => !this.isDecided(position));
    const odds = possible.map((position) => this.odds[position]!);
    if (!possible.includes(bet.position) || odds.includes(0)) return undefined;
    const [own, payout] = [this.odds[bet.position]!, this.paid(bet, "won")!];
    const fair = (payout * 96n * naiveChance(own, odds, this.places)) / 10_000_000_000n;
    const { type, line = 0, pricing } = this.kind;
    const canPush =
      pricing.pushBp! > 0 || (["drawNoBet", "total", "handicap"].includes(type) && Math.abs(line % 4) !== 2);
    const price = min(fair, (payout * 9600n) / BigInt(own), canPush ? (bet.stake * 96n) / 100n : payout);
    const bets = this.bets.with(this.bets.indexOf(bet), { ...bet, soldFor: price });
    return price > 0n && !this.exceedsMargin(bets) ? price : undefined;
  }

  /** The bet without its sale. Runners that left meanwhile void it or deduct from it. */
  unsold({ soldFor: _price, missed = 0n, ...bet }: NaiveBet): NaiveBet {
    return this.withdrawn.has(bet.position)
      ? { ...bet, voided: true }
      : { ...bet, deduction: min(90n, bet.deduction + missed) };
  }
}
