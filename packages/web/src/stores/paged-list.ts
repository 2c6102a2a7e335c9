// A list that is read page by page, newest first, without duplicates or gaps.
import { type ReadonlySignal, signal } from "@preact/signals";
import type { Answer, Page, Problem } from "@quorumbook/client";

export class PagedList<Item> {
  readonly #read: (cursor: string | null) => Promise<Answer<Page<Item>>>;
  readonly #keyOf: (item: Item) => string | number;
  readonly #items = signal<readonly Item[]>([]);
  readonly #cursor = signal<string | null>(null);
  readonly #isLoaded = signal(false);
  readonly #isLoadingMore = signal(false);
  readonly #trouble = signal<Problem | null>(null);
  readonly items: ReadonlySignal<readonly Item[]> = this.#items;
  /** Where the next page begins; null at the end. */
  readonly cursor: ReadonlySignal<string | null> = this.#cursor;
  /** False until the first answer: an empty list then means "not known yet". */
  readonly isLoaded: ReadonlySignal<boolean> = this.#isLoaded;
  readonly isLoadingMore: ReadonlySignal<boolean> = this.#isLoadingMore;
  /** Why the last read failed. */
  readonly trouble: ReadonlySignal<Problem | null> = this.#trouble;

  constructor(
    read: (cursor: string | null) => Promise<Answer<Page<Item>>>,
    keyOf: (item: Item) => string | number,
  ) {
    this.#read = read;
    this.#keyOf = keyOf;
  }

  /** Reads the newest page: initially, and when there is something newer. One at a time. */
  async readNewest(): Promise<void> {
    const page = this.#pageOf(await this.#read(null));
    if (page === null) return;
    const keys = new Set(page.items.map(this.#keyOf));
    const known = this.#items.peek();
    const older = known.filter((item) => !keys.has(this.#keyOf(item)));
    const isJoined = older.length < known.length;
    this.#items.value = isJoined ? [...page.items, ...older] : page.items;
    // More items arrived than one page holds, so the list starts over.
    if (!isJoined) this.#cursor.value = page.nextCursor;
  }

  /** Reads the page after the last one. */
  async readMore(): Promise<void> {
    const from = this.#cursor.peek();
    if (from === null || this.#isLoadingMore.peek()) return;
    this.#isLoadingMore.value = true;
    const answer = await this.#read(from);
    this.#isLoadingMore.value = false;
    // The list started over during the request, so this page does not follow it.
    if (this.#cursor.peek() !== from) return;
    const page = this.#pageOf(answer);
    if (page === null) return;
    this.#items.value = [...this.#items.peek(), ...page.items];
    this.#cursor.value = page.nextCursor;
  }

  #pageOf(answer: Answer<Page<Item>>): Page<Item> | null {
    this.#isLoaded.value = true;
    this.#trouble.value = answer.ok ? null : answer.problem;
    return answer.ok ? answer.value : null;
  }
}
