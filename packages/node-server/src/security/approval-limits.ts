// The limit that one person may give a market. Most guards follow from it.
import type { Book, MinorUnits } from "@quorumbook/betting-core";
import { defaultLimitOf } from "@quorumbook/betting-core/internal";

interface Margins {
  readonly margin?: number;
  readonly marginMax?: number;
}

export function defaultLimit(book: Book): MinorUnits {
  return defaultLimitOf(book.rules());
}

/** The most that the house can lose on a market with this pricing. */
export function limitOf({ margin = 0, marginMax = 0 }: Margins = {}): number {
  return Math.max(margin, marginMax);
}

/** Whether the pricing has a limit that takes two admins. */
export function isRaised(book: Book, pricing: Margins | undefined): boolean {
  return limitOf(pricing) > defaultLimit(book);
}

export function hasRaisedMarket(book: Book, fixtureId: number): boolean {
  return book.highestLimit(fixtureId) > defaultLimit(book);
}
