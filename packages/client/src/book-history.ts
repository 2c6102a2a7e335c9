// Which book a client talks to, and how much of its log the client has seen.
// After a restore, all indexes, versions and ids that the client remembers are wrong.

/** Asks a majority for the book's newest index. Resolves to undefined if there is no answer. */
type ReadNewestIndex = () => Promise<number | undefined>;

export class BookHistory {
  readonly #readNewestIndex: ReadNewestIndex;
  readonly #listeners = new Set<() => void>();
  #bookId: string | undefined;
  #seenIndex = 0;
  #changes = 0;
  #checking: Promise<void> | undefined;

  constructor(readNewestIndex: ReadNewestIndex) {
    this.#readNewestIndex = readNewestIndex;
  }

  /** Undefined until a node has named its book. */
  get bookId(): string | undefined {
    return this.#bookId;
  }

  get seenIndex(): number {
    return this.#seenIndex;
  }

  /** How often the history has changed. */
  get changes(): number {
    return this.#changes;
  }

  /** Calls `listener` whenever the book was restored or replaced. Returns a function that removes the listener. */
  onChanged(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  sawIndex(index: number): void {
    if (Number.isSafeInteger(index) && index > this.#seenIndex) this.#seenIndex = index;
  }

  sawBook(bookId: string): void {
    const before = this.#bookId ?? bookId;
    this.#bookId = bookId;
    if (before !== bookId) this.#startOver();
  }

  /**
   * Call this when a node has less than the client has seen. Usually that node is only late. But a book that was
   * recovered from a lost majority keeps its id and loses entries, and only a majority can tell the two apart.
   */
  check(): Promise<void> {
    this.#checking ??= this.#compare().finally(() => {
      this.#checking = undefined;
    });
    return this.#checking;
  }

  async #compare(): Promise<void> {
    if (this.#bookId === undefined) return;
    const [seen, changes] = [this.#seenIndex, this.#changes];
    const newest = (await this.#readNewestIndex()) ?? seen;
    if (newest < seen && changes === this.#changes) this.#startOver();
  }

  #startOver(): void {
    this.#seenIndex = 0;
    this.#changes += 1;
    for (const listener of this.#listeners) listener();
  }
}
