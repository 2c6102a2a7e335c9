// Sums stakes and agreed payouts by account and outcome, so that a result need not read an account's bets. Only large
// games at fixed odds have these sums, and only if their bettors have many bets each. They are derived from the bets,
// so no snapshot or digest has them.

import { payoutOf } from "../base/money.ts";
import { type MinorUnits, type Odds, trusted } from "../base/units.ts";
import { strategyOf } from "../games/market-prices.ts";
import { standingStakeOf } from "../games/standing.ts";
import type { BetOrder } from "../bets/bet-order.ts";
import type { BetsTable } from "../bets/bets-table.ts";
import type { DeparturesTable } from "../bets/departures-table.ts";
import type { GameRecord } from "../games/game-record.ts";

export interface BettorSumsLimits {
  /** A game with fewer bets has no sums. */
  readonly betsMin: number;
  /** The sums are dropped if they need more numbers than this for each bet. */
  readonly numbersPerBetMax: number;
  /** New bets are added in batches of this size, which costs a third of adding them singly. */
  readonly betsPerStep: number;
  /** Each batch also adds this many older bets, until all are in. */
  readonly sweptPerStep: number;
}

const LIMITS: BettorSumsLimits = {
  betsMin: 65_536,
  // This allows four bytes a bet, or eight with spare room. With three outcomes a bettor needs 14 bets on average.
  numbersPerBetMax: 0.5,
  // This is `STRIDE` of bet-order.ts, so one batch reads one cached stretch of bets.
  betsPerStep: 32,
  // A step takes some twenty microseconds. The sums are complete when the game has grown by an eighth.
  sweptPerStep: 256,
};

/** How many accounts a game's sums have room for initially. */
const ACCOUNTS_MIN = 64;

interface Watched {
  sums: GameSums | undefined;
  /** Sums that took too much memory are tried again when the game has this many bets. */
  again: number;
}

export class BettorSums {
  /** Only tests change these limits. */
  limits: BettorSumsLimits = LIMITS;
  readonly #tables: { readonly bets: BetsTable; readonly departures: DeparturesTable };
  readonly #order: BetOrder;
  readonly #games = new Map<number, Watched>();

  constructor(bets: BetsTable, order: BetOrder, departures: DeparturesTable) {
    this.#tables = { bets, departures };
    this.#order = order;
  }

  /** Call it after each bet on a large game. Amortized O(1). */
  add(game: GameRecord, count: number): void {
    const { betsMin, betsPerStep } = this.limits;
    // During a restore the game may have a result already.
    if (count >= betsMin && count % betsPerStep === 0 && game.result === null && !strategyOf(game).pool)
      this.#step(game.text.id, game.staked.length, count);
  }

  /** Adds a bet that is back in its game, or with a sign of −1 takes out one that is about to leave. */
  count({ text }: GameRecord, bet: number, sign: 1 | -1): void {
    const sums = this.#games.get(text.id)?.sums;
    if (sums !== undefined && bet >= sums.firstBet && bet <= sums.lastBet) this.take(sums, bet, sign);
  }

  /** The game's sums, if they cover all its bets. */
  of(game: number): GameSums | undefined {
    const sums = this.#games.get(game)?.sums;
    if (sums?.from !== 1) return undefined;
    this.#addNewBets(sums, game, this.#order.countOf(game));
    return sums;
  }

  /** Stops updating the sums of a game that has a result. Its settlement keeps them. */
  forget(game: number): void {
    this.#games.delete(game);
  }

  #step(game: number, outcomes: number, count: number): void {
    const { numbersPerBetMax, sweptPerStep } = this.limits;
    let watched = this.#games.get(game);
    if (watched === undefined) {
      watched = { sums: undefined, again: count };
      this.#games.set(game, watched);
    }
    if (count < watched.again) return;
    watched.sums ??= new GameSums(outcomes, count, this.#order.betAt(game, count));
    const { sums } = watched;
    this.#addNewBets(sums, game, count);
    this.#addOldBets(sums, game, sweptPerStep);
    if (sums.numbers <= count * numbersPerBetMax) return;
    watched.sums = undefined;
    watched.again = count * 2;
  }

  #addNewBets(sums: GameSums, game: number, count: number): void {
    while (sums.to < count) {
      sums.lastBet = this.#order.betAt(game, ++sums.to);
      this.take(sums, sums.lastBet, 1);
    }
  }

  #addOldBets(sums: GameSums, game: number, betsMax: number): void {
    const end = Math.max(1, sums.from - betsMax);
    while (sums.from > end) {
      sums.firstBet = this.#order.betAt(game, --sums.from);
      this.take(sums, sums.firstBet, 1);
    }
  }

  /** Adds what stands of a bet to the sums of its game, or takes it out. @param index see `standingStakeOf` */
  take(sums: GameSums, bet: number, sign: 1 | -1, index?: number): void {
    const staked = standingStakeOf(this.#tables, bet, index);
    if (staked === 0) return;
    const { account, outcome, odds } = this.#tables.bets;
    const payout = payoutOf(trusted<MinorUnits>(staked), trusted<Odds>(odds.get(bet)));
    sums.take(account.get(bet), bet, outcome.get(bet), sign * staked, sign * payout);
  }
}

/** The sums of one game, by account. */
export class GameSums {
  /** The sums cover the game's bets from the place `from` to the place `to`, both included. */
  from: number;
  to: number;
  /** These are the ids of the bets in the places `from` and `to`. */
  firstBet: number = Number.POSITIVE_INFINITY;
  lastBet: number;
  /** An account's row: its newest bet, then for each outcome its stakes, and what they are paid if that outcome wins. */
  #rows: Float64Array;
  readonly #width: number;
  readonly #rowOf = new Map<number, number>();

  /**
   * @param bets how many bets the game has now. They are added later, newest first
   * @param newest the id of the newest of them
   */
  constructor(outcomes: number, bets: number, newest: number) {
    this.from = bets + 1;
    this.to = bets;
    this.lastBet = newest;
    this.#width = 1 + 2 * outcomes;
    this.#rows = new Float64Array(ACCOUNTS_MIN * this.#width);
  }

  /** How many numbers the rows in use take. */
  get numbers(): number {
    return this.#rowOf.size * this.#width;
  }

  take(account: number, bet: number, position: number, stake: number, payout: number): void {
    const at = this.#rowOf.get(account) ?? this.#newRow(account);
    const rows = this.#rows;
    if ((rows[at] as number) < bet) rows[at] = bet;
    const column = at + 1 + 2 * position;
    rows[column] = (rows[column] as number) + stake;
    rows[column + 1] = (rows[column + 1] as number) + payout;
  }

  /** The account's newest bet on the game, whatever became of it; 0 for none. */
  newestOf(account: number): number {
    const at = this.#rowOf.get(account);
    return at === undefined ? 0 : (this.#rows[at] as number);
  }

  stakeOn(account: number, position: number): number {
    const at = this.#rowOf.get(account);
    return at === undefined ? 0 : (this.#rows[at + 1 + 2 * position] as number);
  }

  /** What the account's bets on an outcome are paid if it wins. */
  agreedOn(account: number, position: number): number {
    const at = this.#rowOf.get(account);
    return at === undefined ? 0 : (this.#rows[at + 2 + 2 * position] as number);
  }

  #newRow(account: number): number {
    const at = this.numbers;
    if (at === this.#rows.length) {
      const larger = new Float64Array(at * 2);
      larger.set(this.#rows);
      this.#rows = larger;
    }
    this.#rowOf.set(account, at);
    return at;
  }
}
