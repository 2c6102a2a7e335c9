// The sports that a fixture can have.

import { type Layout, oneOf } from "../base/bytes/layout.ts";

/** All sports. Commands store a sport by its position: append, never reorder. */
export const SPORTS = [
  "football",
  "basketball",
  "americanFootball",
  "iceHockey",
  "tennis",
  "racing",
  "other",
] as const;

/** The sport of a fixture. This is an open list: a release may add to it. */
export type Sport = (typeof SPORTS)[number];

export const sportLayout: Layout<Sport> = oneOf(SPORTS, {
  football: 3,
  basketball: 3,
  americanFootball: 3,
  iceHockey: 3,
  tennis: 3,
  racing: 3,
  other: 3,
});

/** Without a named sport, a fixture of two sides is a football match. */
export function sportOf(fixture: {
  readonly sport?: Sport;
  readonly participants: readonly string[];
}): Sport {
  return fixture.sport ?? (fixture.participants.length === 2 ? "football" : "other");
}
