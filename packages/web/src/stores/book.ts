// The house's latest figures, for admins.
import { type ReadonlySignal, signal } from "@preact/signals";
import type { Book } from "@quorumbook/client";

/** The figures that are pushed whenever they change. */
export type HouseFigures = Pick<Book, "index" | "house" | "escrow" | "exposure">;

export class BookStore {
  readonly #book = signal<HouseFigures | null>(null);
  readonly book: ReadonlySignal<HouseFigures | null> = this.#book;
  readonly #changedAt = signal(0);
  /** The index of the newest entry that may have moved the house's money. Screens that show money are read again with it. */
  readonly changedAt: ReadonlySignal<number> = this.#changedAt;

  put(figures: HouseFigures): void {
    const before = this.#book.peek();
    if (!before || figures.index >= before.index) this.#book.value = figures;
    this.mayHaveChanged(figures.index);
  }

  mayHaveChanged(index: number): void {
    this.#changedAt.value = Math.max(index, this.#changedAt.peek());
  }

  clear(): void {
    this.#book.value = null;
  }
}
