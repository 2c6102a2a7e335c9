// A book with the rule `archiveEarly`. Its segments have one row, so 16 bets in a month make it large.

import { type Fields, NO_LIMITS, reason } from "../contract/desk.ts";
import { ALICE, DAY, HOUR, START } from "../fixtures.ts";
import { Purse } from "../purses/purse-desk.ts";
import { ArchivingDesk } from "./archiving-desk.ts";

export const LARGE = 16;

/** That hour in UTC of day 1, 2, … */
export function timeOn(day: number, hour = 0): number {
  return (Math.floor(START / DAY) + day) * DAY + hour * HOUR;
}

export class Early extends Purse {
  declare readonly desk: ArchivingDesk;

  /** Alice has 1 000.00. Bob has placed so many bets on the last game. */
  constructor(rules: object = {}, bets = LARGE, games = 5) {
    const welcome = { amount: 100_000, stakeFirst: false };
    super({}, undefined, games, new ArchivingDesk({ rules: { welcome, archiveEarly: true, ...rules } }));
    this.desk.policy = { rows: 1 };
    this.goTo(1);
    for (let bet = 0; bet < bets; bet++) this.desk.place(games, 1, 100, "bob");
  }

  /** What Alice's limits leave for a bet. */
  get room(): number | undefined {
    return this.desk.book.tightestBetLimit(ALICE, this.desk.now)?.remaining;
  }

  get moreRoomAt(): number | undefined {
    return this.desk.book.moreRoomAt(ALICE, this.desk.now);
  }

  /** Stores the segments that are due at that time. Bob pays in, so that the archive keeps moving. */
  goTo(day: number, hour = 0, ms = 0): void {
    this.desk.now = timeOn(day, hour) + ms;
    this.desk.accept("deposit", { actor: "bob", amount: 1 });
    this.desk.age(0);
  }

  override settle(gameId: number, winner?: string): void {
    super.settle(gameId, winner);
    this.abandon(gameId);
  }

  /** A game leaves memory only once its match is over. This voids it, unless it has a result. */
  abandon(fixtureId: number): void {
    this.desk.accept("recordFacts", { fixtureId, facts: { state: "abandoned" }, reason });
  }

  limit(limits: Partial<Fields<"setLimits">["limits"]>): void {
    this.desk.accept("setLimits", { actor: "alice", limits: { ...NO_LIMITS, ...limits } });
  }

  isArchived(gameId: number): boolean {
    return this.desk.book.archive.gamesAtRest({ gameId }).length > 0;
  }
}
