// Alice's money under the rule `reviewGains`.

import { stateOf } from "../../src/all-features/state-of.ts";
import { prices, reason } from "../contract/desk.ts";
import { PENDING, Purse } from "./purse-desk.ts";

/** What 100.00 wins at odds of 6. */
export const WIN = 50_000;

export class Reviewed extends Purse {
  constructor(rules: object = {}, games = 3) {
    super({ ...PENDING, reviewGains: true, ...rules }, undefined, games);
    this.deposit(1_000_000);
  }

  get gains() {
    return this.desk.book.gains.unapproved().customers.flatMap(({ gains }) => gains);
  }

  get waiting(): number {
    return this.account.pending?.parts.find((part) => part.reason === "approval")?.amount ?? 0;
  }

  /** The odds go up to 6 for one bet, and come back. */
  rig(game: number, stake = 10_000): number {
    this.move(game, 6);
    const bet = this.bet(game, stake);
    this.move(game, 1.9);
    return bet;
  }

  /** Cashes out at a gain of less than a tenth, after a move that is not unusual. @returns the gain */
  gainLittle(game: number, stake = 10_000): number {
    return this.sell(this.bet(game, stake), 1.65) - stake;
  }

  /** Offers a game without a match. @returns its id */
  offer(...odds: number[]): number {
    const outcomes = odds.map((_, at) => `Runner ${at + 1}`);
    const pricing = { odds: prices(...odds), margin: 10_000_000 };
    return this.desk.accept("createGame", { question: "Who?", category: "real", outcomes, pricing }).gameId;
  }

  approve(): void {
    this.desk.accept("approveGains", { userIds: ["alice"], upTo: this.desk.book.index });
  }

  correct(gameId: number, winner: string): void {
    this.desk.accept("resettleGame", { gameId, winner, reason });
  }

  setDefaultLimit(marginMax: number): void {
    this.desk.accept("setRules", { pricing: { margin: 100, marginMax }, reason });
  }

  /** From now on, an entry writes the results of so many bets. */
  setPace(bets: number): void {
    stateOf.get(this.desk.book)!.settlements.pace = () => bets;
  }
}
