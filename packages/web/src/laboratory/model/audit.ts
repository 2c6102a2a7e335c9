// Counts lost and doubled bets. It compares what the bettors were told with what the books contain, and knows no rule of Raft.
import type { Ticket } from "./bettors.ts";
import type { NodeProcess } from "./node-process.ts";

export class Audit {
  /** The keys of accepted bets that a book lacked, although it had applied the log beyond their entries. */
  readonly lost = new Set<number>();
  /** The keys of bets that a book held more often than their bettors wanted or were told. */
  readonly doubled = new Set<number>();

  /** A finding stays, even if the book that showed it is killed later. */
  compare(tickets: readonly Ticket[], { book, log, verdicts }: NodeProcess): void {
    const copies = new Map<number | undefined, number>();
    for (const index of book.view.placedBy) {
      const key = log[index - 1]?.order?.key;
      copies.set(key, (copies.get(key) ?? 0) + 1);
    }
    for (const ticket of tickets) {
      const { order, told } = ticket;
      const found = copies.get(order.key) ?? 0;
      if (found > (told === undefined || isAccepted(ticket) ? 1 : 0)) this.doubled.add(order.key);
      if (found === 0 && isAccepted(ticket) && verdicts.length >= (told?.index ?? 0))
        this.lost.add(order.key);
    }
  }
}

export function isAccepted({ told }: Ticket): boolean {
  return told !== undefined && told.verdict?.type !== "refused";
}
