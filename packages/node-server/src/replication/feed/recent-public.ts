// The newest public items, oldest first. New odds of a game replace its previous ones.
import type { PublicItem } from "./event-feed.ts";

export class RecentPublic {
  readonly #max: number;
  /** The list has a gap wherever newer odds have replaced an item. */
  #items: (PublicItem | undefined)[] = [];
  /** Where the newest odds of each game are. */
  readonly #oddsAt = new Map<number, number>();
  /** Items at or below this index may be missing. */
  #floor = 0;

  /** @param max the most items to keep; at least half of them survive an overflow */
  constructor(max: number) {
    this.#max = max;
  }

  /** Forgets everything; what is added from now on has a higher index. */
  reset(index: number): void {
    this.#items = [];
    this.#oddsAt.clear();
    this.#floor = index;
  }

  push(item: PublicItem): void {
    if (this.#items.length === this.#max) this.#makeRoom();
    if (item.event.type === "oddsChanged") {
      const { gameId } = item.event;
      const before = this.#oddsAt.get(gameId);
      if (before !== undefined) this.#items[before] = undefined;
      this.#oddsAt.set(gameId, this.#items.length);
    }
    this.#items.push(item);
  }

  /** Closes the gaps, and drops the oldest items until half of the room is free. */
  #makeRoom(): void {
    const items = this.#items.filter((item) => item !== undefined);
    const dropped = Math.max(0, items.length - Math.floor(this.#max / 2));
    this.#floor = items[dropped - 1]?.index ?? this.#floor;
    const remaining = items.slice(dropped);
    this.#items = remaining;
    this.#oddsAt.clear();
    for (const [at, { event }] of remaining.entries()) {
      if (event.type === "oddsChanged") this.#oddsAt.set(event.gameId, at);
    }
  }

  /** The items after the index, oldest first; undefined if some may be missing. */
  above(from: number): PublicItem[] | undefined {
    if (from < this.#floor) return undefined;
    const items: PublicItem[] = [];
    for (let at = this.#items.length - 1; at >= 0; at -= 1) {
      const item = this.#items[at];
      if (item !== undefined && item.index <= from) break;
      if (item !== undefined) items.push(item);
    }
    return items.reverse();
  }
}
