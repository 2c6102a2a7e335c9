// The limit that one person may give a market. Most guards follow from it.
import { type Book, DEFAULT_MARGIN_MAX, type MinorUnits, minorUnits } from "@quorumbook/betting-core";

interface Margins {
  readonly margin?: number;
  readonly marginMax?: number;
}

/** The default limit of the rules. Rules that name none, such as those of older books, have that of a new book. */
export function defaultLimit(book: Book): MinorUnits {
  const { margin, marginMax = Math.max(margin, DEFAULT_MARGIN_MAX) } = book.rules().pricing;
  return minorUnits(marginMax);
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
