// Helpers for tests of multiples, on top of any desk.

import { gameId, type MultiplePreview, type MultipleView, type Slip, userId } from "../../src/index.ts";
import {
  type Desk,
  deskWith,
  type Fields,
  type Market,
  market,
  match,
  reason,
  RESULT,
  TOTAL,
} from "../contract/desk.ts";

/** A game and an outcome from 1 on. */
export type Choice = readonly [game: number, outcome: number];
export type Order = Fields<"placeMultiple">;
/** A preview, or the code of a refusal. */
type Previewed = MultiplePreview & { readonly code?: string };

export const FUND = 10_000_000;
export const MARKETS: Market[] = [RESULT, TOTAL, market("handicap", [1.9, 2], -0.25)];

/** Match 1, 2, … of teams of its own. */
export function numberedMatch(number: number, markets = MARKETS, more = {}): Fields<"putFixture"> {
  return match(markets, {
    ref: `match-${number}`,
    participants: [`Home ${number}`, `Away ${number}`],
    ...more,
  });
}

/** Match n has the games 3n − 2 (result: 2, 3.5, 4), 3n − 1 (total 2.5: 1.9, 1.9) and 3n (handicap −0.25: 1.9, 2). */
export function fundedDesk<Made extends Desk = Desk>(
  matches = 3,
  desk = deskWith() as Made,
  fund = FUND,
): Made {
  for (let number = 1; number <= matches; number++) desk.accept("putFixture", numberedMatch(number));
  desk.accept("fundMultiples", { amount: fund, reason });
  return desk;
}

export function legOf(desk: Desk, ...picks: Choice[]): Order["legs"][number] {
  const [game, outcome] = picks[0]!;
  const odds = desk.book.game(gameId(game))?.outcomes[outcome - 1]?.odds ?? 20_000;
  return { picks: picks.map(([id, number]) => ({ gameId: id, outcome: `opt${number}` })), odds };
}

/** Alice's multiple of legs with one pick, at the odds shown. */
export function orderOf(desk: Desk, stake: number, picks: Choice[], more: Partial<Order> = {}): Order {
  return { actor: "alice", stake, accept: "exact", legs: picks.map((pick) => legOf(desk, pick)), ...more };
}

export function place(desk: Desk, stake: number, picks: Choice[], more: Partial<Order> = {}): number {
  return desk.accept("placeMultiple", orderOf(desk, stake, picks, more)).multipleId;
}

export function preview(desk: Desk, order: Omit<Order, "accept" | "stake">): Previewed {
  const answer = desk.book.multiples.preview(
    userId(order.actor ?? "alice"),
    order as unknown as Slip,
    desk.now,
  );
  return answer as Previewed;
}

export function multiple(desk: Desk, id: number): MultipleView {
  return desk.book.multiples.get(id)!;
}

/** Ticks until all results have reached their multiples. @returns how many ticks that took */
export function payAll(desk: Desk): number {
  let ticks = 0;
  for (; desk.book.multiples.totals().pending > 0; ticks++) desk.tick(desk.now);
  return ticks;
}

/** Records or corrects the final score of a match, and pays. */
export function finish(desk: Desk, fixtureId: number, home: number, away: number): void {
  desk.record({ state: "final", score: [home, away] }, { fixtureId, reason });
  payAll(desk);
}
