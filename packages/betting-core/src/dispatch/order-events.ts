// Puts the events of an entry that changed many things in the promised order.

import type { BookEvent, BookEventType } from "../events.ts";

/** Games come first, with rank 0. */
const RANK: Readonly<Partial<Record<BookEventType, number>>> = {
  betPlaced: 1,
  betRefused: 1,
  betSettled: 1,
  paymentChanged: 1,
  multiplePlaced: 1,
  multipleRefused: 1,
  multipleSettled: 1,
  balanceChanged: 2,
  betsSettled: 3,
  bookChanged: 4,
};

/** Games, then bets, then the last balance of each user, then whole settlements, then the last state of the book. */
export function orderEvents(events: readonly BookEvent[]): readonly BookEvent[] {
  if (events.length <= 2) return events;
  const subjectOf = (event: BookEvent): unknown => {
    if (event.type === "balanceChanged") return event.userId;
    return event.type === "bookChanged" ? null : event;
  };
  const latest = new Map(events.map((event) => [subjectOf(event), event]));
  return [...latest.values()].sort((one, other) => (RANK[one.type] ?? 0) - (RANK[other.type] ?? 0));
}
