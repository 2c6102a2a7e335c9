// A real book with one match in play, which the model prices from the reports of a feed.

import {
  fitMatch,
  type LiveScore,
  type MarketKind,
  type MatchModel,
  type MatchMoment,
  type ModelSource,
  standardMarkets,
  unixMillis,
} from "../../../src/index.ts";
import { Desk, type Fields, KICK_OFF, match, type Plain } from "../../contract/desk.ts";

export type Rules = Omit<Fields<"setRules">, "reason">;

/** The model's prices hold for longer than this. */
const STEP_MS = 10_000;

export class MatchInPlay {
  readonly desk: Desk;
  readonly model: MatchModel;
  /** Games 1, 2, … are these markets. */
  readonly kinds: readonly MarketKind[];

  constructor(source: Plain<ModelSource>, rules: Rules, kinds?: readonly MarketKind[]) {
    this.model = fitMatch(source as ModelSource)!;
    this.kinds = kinds ?? standardMarkets(this.model);
    this.desk = new Desk({ rules: { ...rules, welcome: { amount: 1_000_000_000, stakeFirst: false } } });
    this.desk.accept(
      "putFixture",
      match([], { inPlay: true, delayMs: 30_000, model: source, standardMarkets: this.kinds }),
    );
    this.desk.tick(KICK_OFF);
  }

  report(now: MatchMoment, more: Partial<LiveScore> = {}): void {
    const phase = now.halfTime === undefined ? "firstHalf" : "secondHalf";
    this.desk.accept("setLive", {
      fixtureId: 1,
      byKey: true,
      live: { phase, validMs: 600_000, ...now, ...more },
    });
    this.pass(0);
  }

  /** Lets time pass, with the ticks and prices of a leader. */
  pass(ms: number): void {
    const { desk } = this;
    const end = desk.now + ms;
    do {
      desk.tick(Math.min(end, desk.now + STEP_MS));
      for (const prices of desk.book.modelPrices(unixMillis(desk.now))) desk.apply(prices);
    } while (desk.now < end);
  }
}
