// The newest personal items of all users, in two halves. When the newer half is full, it replaces the older.
import type { Book, UserId } from "@quorumbook/betting-core";
import type { PersonalItem } from "./event-feed.ts";
import { PersonalRows } from "./personal-rows.ts";

export class RecentPersonal {
  #older: PersonalRows;
  #newer: PersonalRows;
  /** Items at or below this index may be missing. */
  #floor = 0;

  /** @param max the most rows to keep; at least half of them survive an overflow */
  constructor(max: number) {
    this.#older = new PersonalRows(Math.ceil(max / 2));
    this.#newer = new PersonalRows(Math.ceil(max / 2));
  }

  /** Forgets everything; what is added from now on has a higher index. */
  reset(index: number): void {
    this.#older.clear();
    this.#newer.clear();
    this.#floor = index;
  }

  push(item: PersonalItem): void {
    const { event } = item;
    if (event.type === "balanceChanged" && this.#newer.completeBet(event)) return;
    if (this.#newer.isFull) this.#dropOlder();
    this.#newer.push(item);
  }

  #dropOlder(): void {
    const dropped = this.#older;
    this.#floor = dropped.lastIndex ?? this.#floor;
    dropped.clear();
    this.#older = this.#newer;
    this.#newer = dropped;
  }

  /** Returns the user's items after the index, oldest first, or undefined if some may be missing. */
  above(userId: UserId, from: number, book: Pick<Book, "betAsPlaced">): PersonalItem[] | undefined {
    if (from < this.#floor) return undefined;
    return [...this.#older.above(userId, from, book), ...this.#newer.above(userId, from, book)];
  }
}
