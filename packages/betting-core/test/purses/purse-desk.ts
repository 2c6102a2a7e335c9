// Alice's money in a book whose gift of 100.00 must be staked first.

import { type AccountView, BOOK_VERSION, logIndex, unixMillis } from "../../src/index.ts";
import { command, type Desk, deskWith, type Fields, market, prices, reason } from "../contract/desk.ts";
import { ALICE, DAY, START } from "../fixtures.ts";
import { numberedMatch, payAll } from "../multiples/multiples-desk.ts";

export const WELCOME = 10_000;
export const HOLDING = { welcome: { amount: 0, stakeFirst: true }, holdSaleGains: true };

export const PENDING = { welcome: { amount: 0, stakeFirst: true }, pendingMoney: true };

export class Purse {
  readonly desk: Desk;

  /** Game n is the only market of match n, and has two outcomes at 1.90. */
  constructor(
    rules: Partial<Fields<"setRules">> = {},
    version: number = BOOK_VERSION,
    games = 4,
    desk?: Desk,
  ) {
    this.desk = desk ?? deskWith(undefined, { rules, version: version > 2 ? version : undefined } as never);
    for (let game = 1; game <= games; game++) {
      const markets = [market("bothScore", [1.9, 1.9], undefined, 10_000_000)];
      this.desk.accept("putFixture", numberedMatch(game, markets, { startsAt: START + 300 * DAY }));
    }
    if (version > 2) this.desk.accept("fundMultiples", { amount: 100_000_000, reason });
    this.desk.accept("openAccount", { actor: "alice" });
  }

  get account(): AccountView {
    return this.desk.book.account(ALICE, unixMillis(this.desk.now))!;
  }

  get free(): number {
    return this.account.withdrawable;
  }

  deposit(amount: number): void {
    this.desk.accept("deposit", { actor: "alice", amount });
  }

  withdraw(amount: number): string {
    return this.desk.answer("withdraw", { actor: "alice", amount });
  }

  bet(game: number, stake: number): number {
    return this.desk.place(game, 1, stake);
  }

  /** Moves the odds of the first outcome. */
  move(game: number, odds: number): void {
    const other = Math.max(1.01, Math.floor(100 / (1.05 - 1 / odds)) / 100);
    this.desk.accept("setPrices", { gameId: game, odds: prices(odds, other) });
  }

  /** @returns the price */
  sell(betId: number, odds: number): number {
    const { gameId } = this.desk.bet(betId);
    this.move(gameId, odds);
    const { price } = this.desk.accept("cashOut", { actor: "alice", betId, price: 1, accept: "any" });
    this.move(gameId, 1.9);
    return price;
  }

  void(betId: number): void {
    this.desk.accept("voidBet", { betId, reason, force: true });
  }

  settle(gameId: number, winner = "opt1"): void {
    this.desk.accept("closeGame", { gameId });
    this.desk.accept("settleGame", { gameId, winner });
    payAll(this.desk);
  }

  raise(version: number = BOOK_VERSION): void {
    const { book, now } = this.desk;
    book.apply(command("expire", { actor: "system" }), {
      index: logIndex(book.index + 1),
      at: unixMillis(now),
      version,
    });
  }
}
