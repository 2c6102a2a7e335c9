// A match in play, and the leader that prices it.

import { expect } from "vitest";
import { fitMatch, type Score, standardMarkets, unixMillis } from "../../src/index.ts";
import { type Desk, deskWith, type Fields, KICK_OFF, type Market, match } from "./desk.ts";

export const MODEL = { expectedGoals: [1.7, 1.1] } as const;
export const STANDARD = standardMarkets(fitMatch(MODEL)!);

type Live = NonNullable<Fields<"setLive">["live"]>;

/** A desk whose fixture 1 has just started. */
export function inPlay(markets: Market[], more: Partial<Fields<"putFixture">> = {}): Desk {
  const desk = deskWith(match(markets, { inPlay: true, ...more }));
  if (more.model === undefined) desk.kickOff();
  else desk.tick(KICK_OFF);
  return desk;
}

export function firstHalf(score: Score, more: Partial<Live> = {}): Fields<"setLive"> {
  return { fixtureId: 1, live: { phase: "firstHalf", minute: 10, score, ...more } };
}

export function secondHalf(score: Score, halfTime: Score, more: Partial<Live> = {}): Fields<"setLive"> {
  return { fixtureId: 1, live: { phase: "secondHalf", minute: 70, score, halfTime, ...more } };
}

/** Lets time pass, and does what the leader would. @returns how many markets the model has priced */
export function lead(desk: Desk, ms = 0): number {
  desk.tick(desk.now + ms);
  const commands = desk.book.modelPrices(unixMillis(desk.now));
  for (const command of commands) expect(desk.apply(command).outcome.status).toBe("accepted");
  return commands.length;
}

/** The odds of a market as decimals. */
export function oddsOf(desk: Desk, game: number): (number | null)[] {
  return desk.game(game).outcomes.map(({ odds }) => odds && odds / 10_000);
}
