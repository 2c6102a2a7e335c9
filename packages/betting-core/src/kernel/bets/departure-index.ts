// Finds departures by their bet. The book has one index for the games in memory, and each archived game has its own.

import type { DepartureRecord } from "./departures-table.ts";

export class DepartureIndex {
  /** This has the bets that are void or wholly sold now, each with the record that took the last of its stake. */
  readonly byBet = new Map<number, DepartureRecord>();
  /** Maps each replacement to the bet that it replaces. */
  readonly byReplacement = new Map<number, number>();
  /** Each list has all records of a bet, oldest first. */
  readonly histories = new Map<number, DepartureRecord[]>();

  /** The records of a bet must come oldest first. */
  add(record: DepartureRecord): void {
    const { bet, replacedBy, undoes, decision, posted } = record;
    const history = this.histories.get(bet);
    if (history === undefined) this.histories.set(bet, [record]);
    else history.push(record);
    if (decision !== undefined) return;
    if (undoes === undefined && (posted?.after ?? 0) === 0) this.byBet.set(bet, record);
    else this.byBet.delete(bet);
    if (replacedBy !== undefined) this.byReplacement.set(replacedBy, bet);
  }

  /** Forgets all about the record's bet. */
  forget({ bet, replacedBy = 0 }: DepartureRecord): void {
    this.byBet.delete(bet);
    this.byReplacement.delete(replacedBy);
    this.histories.delete(bet);
  }
}
