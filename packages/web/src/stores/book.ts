// The house's latest figures, for admins.
import { type ReadonlySignal, signal } from "@preact/signals";
import type { Book } from "@quorumbook/client";

/** The figures that are pushed whenever they change. */
export type HouseFigures = Pick<Book, "index" | "house" | "escrow" | "exposure">;

export class BookStore {
  readonly #book = signal<HouseFigures | null>(null);
  readonly book: ReadonlySignal<HouseFigures | null> = this.#book;

  put(figures: HouseFigures): void {
    const before = this.#book.peek();
    if (!before || figures.index >= before.index) this.#book.value = figures;
  }

  clear(): void {
    this.#book.value = null;
  }
}
