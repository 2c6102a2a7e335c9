// Helpers for tests of sales, on top of any desk.

import { betId, unixMillis, userId } from "../../src/index.ts";
import type { Desk } from "../contract/desk.ts";

/** The price of Alice's bet, or the code of the refusal. */
export function quoteOf(desk: Desk, bet: number, gainMax?: number): number | string {
  const quote = desk.book.cashOutPrice(betId(bet), userId("alice"), unixMillis(desk.now), gainMax as never);
  return "code" in quote ? quote.code : quote.price;
}

/** Sells a bet at any price. @returns that price */
export function sell(desk: Desk, bet: number, actor = "alice"): number {
  return desk.accept("cashOut", { actor, betId: bet, price: 1, accept: "any" }).price;
}
