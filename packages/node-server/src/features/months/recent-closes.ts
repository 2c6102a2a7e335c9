// A close takes several requests, so a node keeps the latest ones. Any other node counts its own, and gets the same.
import type { Book } from "@quorumbook/betting-core";
import { MonthBets, MonthClose } from "@quorumbook/betting-core/internal";

const KEPT_MAX = 4;
/** A close or a walk that nobody has used for this long is dropped. A later request counts again. */
const UNUSED_MS = 300_000;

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
  readonly #timers = new WeakMap<object, NodeJS.Timeout>();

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
    this.#renew(close);
    return close;
  }

  /** The walk that is nearest to the cursor, and has not passed it. */
  walkTo(close: MonthClose, cursor: number): MonthBets {
    const [walk = new MonthBets(close)] = this.#walks
      .filter((each) => each.close === close && each.row >= cursor)
      .sort((one, other) => one.row - other.row);
    this.#walks = [...this.#walks.filter((each) => each !== walk), walk].slice(-KEPT_MAX);
    this.#renew(walk);
    return walk;
  }

  drop(unused: object | undefined): void {
    this.#walks = this.#walks.filter((each) => each !== unused);
    this.#closes = this.#closes.filter(({ close }) => close !== unused);
  }

  #renew(used: object): void {
    clearTimeout(this.#timers.get(used));
    this.#timers.set(used, dropLater(new WeakRef(this), new WeakRef(used)));
  }
}

/** The references are weak, so that a timer keeps neither a finished walk nor a replaced book in memory. */
function dropLater(recent: WeakRef<RecentCloses>, used: WeakRef<object>): NodeJS.Timeout {
  return setTimeout(() => recent.deref()?.drop(used.deref()), UNUSED_MS).unref();
}
