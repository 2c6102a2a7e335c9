// A close takes several requests, so a node keeps the latest ones. Any other node counts its own, and gets the same.
import type { Book } from "@quorumbook/betting-core";
import { MonthBets, MonthClose } from "@quorumbook/betting-core/internal";

const KEPT_MAX = 4;

type Month = Parameters<typeof MonthClose.begin>[1];

interface Kept {
  readonly name: string;
  readonly index: number | undefined;
  readonly close: MonthClose;
}

/** Both lists have what was used last at their end. */
export class RecentCloses {
  readonly #book: Book;
  #closes: Kept[] = [];
  #walks: MonthBets[] = [];

  constructor(book: Book) {
    this.#book = book;
  }

  /** Returns undefined while the close must wait. One without an index is counted again, because its month may have grown. */
  closeOf(month: Month, isOver: boolean): MonthClose | undefined {
    const { from, until, index } = month;
    const name = [from, until, isOver, this.#book.archive.forgotten].join();
    const fits = ({ close, ...kept }: Kept): boolean =>
      kept.name === name && index === (kept.index ?? (close.isCounted ? close.index : undefined));
    const found = this.#closes.findLast(fits);
    const close = found?.close ?? MonthClose.begin(this.#book, month);
    if (close === undefined) return undefined;
    this.#closes = [...this.#closes.filter((each) => each !== found), { name, index, close }].slice(
      -KEPT_MAX,
    );
    return close;
  }

  /** The walk that is nearest to the cursor, and has not passed it. */
  walkTo(close: MonthClose, cursor: number): MonthBets {
    const [walk = new MonthBets(close)] = this.#walks
      .filter((each) => each.close === close && each.row >= cursor)
      .sort((one, other) => one.row - other.row);
    this.#walks = [...this.#walks.filter((each) => each !== walk), walk].slice(-KEPT_MAX);
    return walk;
  }

  drop(walk: MonthBets): void {
    this.#walks = this.#walks.filter((each) => each !== walk);
  }
}
