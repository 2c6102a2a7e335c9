// A club that plays for points. Match n starts n hours after the book, at odds of 1.54, 3.45 and 6.

import { onTestFinished } from "vitest";
import { checkBook, type PointsGame, type PointsQuery, userId } from "../../src/index.ts";
import { ArchivingDesk } from "../archive/archiving-desk.ts";
import { CLUB } from "../club/club-desk.ts";
import { type Fields, market, reason } from "../contract/desk.ts";
import { HOUR, START } from "../fixtures.ts";
import { numberedMatch } from "../multiples/multiples-desk.ts";

export const startOf = (match: number): number => START + match * HOUR;

export class PointsDesk extends ArchivingDesk {
  #matches = 0;

  constructor(points: Partial<PointsGame> | null = {}, matches = 3) {
    super({ rules: { ...CLUB, points } });
    onTestFinished(() => checkBook(this.book));
    while (this.#matches < matches) this.add();
  }

  get points() {
    return this.book.club.points;
  }

  /** Imports the next match, and opens it as the leader would. */
  add(more: Partial<Fields<"putFixture">> = {}, round = 1): number {
    const id = ++this.#matches;
    const markets = [market("1x2", [1.54, 3.45, 6])];
    this.accept("putFixture", numberedMatch(id, markets, { startsAt: startOf(id), ...more }));
    this.open(id, round);
    return id;
  }

  open(fixtureId: number, round = 1): string {
    return this.answer("openRound", { round, offers: [this.points.offerOf(fixtureId)!] });
  }

  pick(fixtureId: number, pick: Omit<Fields<"setPick">, "fixtureId">, actor = "ann"): string {
    return this.answer("setPick", { actor, fixtureId, ...pick });
  }

  joker(fixtureId: number, joker = true): string {
    return this.answer("setJoker", { actor: "ann", fixtureId, joker });
  }

  finish(fixtureId: number, facts: Partial<Fields<"recordFacts">["facts"]> = { score: [1, 0] }): void {
    this.now = Math.max(this.now, startOf(fixtureId));
    this.accept("recordFacts", { fixtureId, facts: { state: "final", ...facts }, reason });
  }

  view(fixtureId: number, season = 1) {
    return this.points.viewOf(userId("ann"), season, fixtureId, this.now)!;
  }

  buttons(fixtureId: number): string {
    return this.view(fixtureId)
      .options.map(({ winner, points }) => `${winner}: ${points}`)
      .join(", ");
  }

  /** Such as `1 ann 3.5`: rank, member and points. */
  table(season = 1, query?: PointsQuery): string[] {
    return this.points.table(season, query).map((row) => `${row.rank} ${row.userId} ${row.points}`);
  }
}
