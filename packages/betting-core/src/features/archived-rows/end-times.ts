// When each row of an archived table ended. With it, the archive finds the rows that may leave without unpacking any.

import { FixedColumn } from "../../kernel/base/columns/fixed-column.ts";
import type { Image } from "../../kernel/base/columns/image.ts";
import { PAGE_ROWS, pageOf } from "../../kernel/base/columns/page.ts";
import { eachOf, type Steps } from "../../kernel/base/steps.ts";
import type { StoredIndex } from "../../kernel/snapshot/book-image.ts";

type Ends = Iterable<readonly [id: number, endedAt: number | undefined]>;

export class EndTimes implements StoredIndex {
  readonly name: string;
  /** The time plus 1, and 0 for a row that is open or has left. */
  readonly #times = new FixedColumn(Float64Array);
  /** No time in a page is below this, and a page with 0 has none. It may be too low until the page is searched. */
  #earliest: number[] = [];
  readonly #fromRows: () => Ends;

  constructor(section: number, fromRows: () => Ends) {
    this.name = `the index of end times in list ${section}`;
    this.#fromRows = fromRows;
  }

  get(id: number): number | undefined {
    const time = this.#times.get(id);
    return time === 0 ? undefined : time - 1;
  }

  set(id: number, endedAt: number | undefined): void {
    const time = endedAt === undefined ? 0 : endedAt + 1;
    if (time === this.#times.get(id)) return;
    this.#times.set(id, time);
    while (this.#earliest.length <= pageOf(id)) this.#earliest.push(0);
    this.#earliest[pageOf(id)] = earlier(this.#earliest[pageOf(id)]!, time);
  }

  /** Returns the lowest ids that ended before that time. It frees the pages that it finds empty. */
  before(at: number, countMax: number): number[] {
    const ids: number[] = [];
    for (let page = 0; page < this.#earliest.length && ids.length < countMax; page++) {
      if (this.#earliest[page] === 0 || this.#earliest[page]! > at) continue;
      const times = this.#times.page(page)!;
      let earliest = 0;
      for (let place = 0; place < PAGE_ROWS; place++) {
        const time = times[place]!;
        earliest = earlier(earliest, time);
        if (time !== 0 && time <= at && ids.length < countMax) ids.push(page * PAGE_ROWS + place);
      }
      this.#earliest[page] = earliest;
      if (earliest === 0) this.#times.dropPage(page);
    }
    return ids;
  }

  fill(): Steps {
    return eachOf(this.#fromRows(), ([id, endedAt]) => this.set(id, endedAt));
  }

  *verify(): Steps<boolean> {
    let [wrong, unmatched] = [0, 0];
    yield* eachOf(this.#fromRows(), ([id, endedAt]) => {
      if (this.get(id) !== endedAt) wrong++;
      if (endedAt !== undefined) unmatched++;
    });
    for (const [page, earliest] of this.#earliest.entries()) {
      if (earliest === 0) continue;
      for (const time of this.#times.page(page) ?? []) if (time >= earliest) unmatched--;
      yield;
    }
    return wrong === 0 && unmatched === 0;
  }

  transfer(image: Image): void {
    this.#earliest = image.value(this.#earliest);
    this.#times.transfer(image);
  }
}

/** The smaller of two times, where 0 stands for none. */
function earlier(one: number, other: number): number {
  return one === 0 || (other !== 0 && other < one) ? other : one;
}
