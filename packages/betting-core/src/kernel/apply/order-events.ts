// Puts the events of an entry that changed many things in the promised order.

import type { AnyEvent, BalanceChanged } from "../events.ts";
import type { KernelState } from "../state.ts";

/** Games come first, with rank 0. */
const RANK: Readonly<Partial<Record<string, number>>> = {
  betPlaced: 1,
  betSettled: 1,
  balanceChanged: 2,
  betsSettled: 3,
  bookChanged: 4,
};

/** Games, then bets, then the last balance of each user, then whole settlements, then the last state of the book. */
export function orderedEvents({ events, features }: KernelState): readonly AnyEvent[] {
  if (events.length <= 2) return events;
  const subjectOf = (event: AnyEvent): unknown => {
    if (event.type === "balanceChanged") return (event as BalanceChanged).userId;
    return event.type === "bookChanged" ? null : event;
  };
  const rankOf = ({ type }: AnyEvent): number =>
    RANK[type] ?? (features.personalEvents.includes(type) ? 1 : 0);
  // Most entries have one event of each rank, and have made them in this order.
  if (events.every((event, at) => at === 0 || rankOf(events[at - 1]!) < rankOf(event))) return events;
  const latest = new Map<unknown, AnyEvent>();
  for (const event of events) latest.set(subjectOf(event), event);
  const ranks: AnyEvent[][] = [[], [], [], [], []];
  for (const event of latest.values()) ranks[rankOf(event)]!.push(event);
  return ranks.reduce((all, rank) => all.concat(rank));
}
