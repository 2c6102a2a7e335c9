// An image is memory as it is: a list of typed arrays and small JSON values. Making or loading one copies no page.
// Both sides share the pages, and copy one before they write to it.

import { CodecError } from "../errors.ts";

export type Numbers = Uint8Array | Int32Array | Uint32Array | Float64Array;
/** A string is JSON. A number becomes JSON only when it is encoded, because saving runs in one step. */
export type ImageItem = Numbers | string | number;

export interface Transferable {
  /**
   * Saves this object to the image, or loads an empty one from it. One method does both, so the two cannot disagree:
   * `this.count = image.value(this.count)`. Its calls are part of the snapshot format.
   */
  transfer(image: Image): void;
}

export class Image {
  readonly items: ImageItem[];
  readonly isLoading: boolean;
  #next = 0;

  /** @param items what to load. Without them, the image saves */
  constructor(items?: ImageItem[]) {
    this.items = items ?? [];
    this.isLoading = items !== undefined;
  }

  /** @param value must survive JSON, and must not grow with the rows */
  value<Value>(value: Value): Value {
    if (this.isLoading) return JSON.parse(this.#take(false) as string) as Value;
    this.items.push(typeof value === "number" ? value : JSON.stringify(value));
    return value;
  }

  /** @param array must begin at the start of its buffer, and never change again */
  array<Kind extends Numbers>(array: Kind): Kind {
    if (this.isLoading) return this.#take(true) as Kind;
    this.items.push(array);
    return array;
  }

  all(...parts: readonly Transferable[]): void {
    for (const part of parts) part.transfer(this);
  }

  /** Transfers a list with gaps, in place. The two functions convert pages that are not plain arrays. */
  pages<Page>(
    pages: (Page | undefined)[],
    toArray: (page: Page) => Numbers = (page) => page as Numbers,
    toPage: (array: Numbers) => Page = (array) => array as Page,
  ): void {
    const present = this.array(new Uint8Array(pages.length));
    for (let at = 0; at < present.length; at++) {
      const page = pages[at];
      if (this.isLoading) pages[at] = present[at] === 1 ? toPage(this.#take(true) as Numbers) : undefined;
      else if (page !== undefined) {
        present[at] = 1;
        this.items.push(toArray(page));
      }
    }
  }

  /** Transfers a map in place, with its order. */
  map<Value extends Transferable>(map: Map<number, Value>, create: () => Value): void {
    for (const key of this.value([...map.keys()])) {
      if (this.isLoading) map.set(key, create());
      map.get(key)!.transfer(this);
    }
  }

  #take(isArray: boolean): ImageItem {
    const item = this.items[this.#next++];
    if (item === undefined || (typeof item === "object") !== isArray)
      throw new CodecError(
        "CODEC_MALFORMED",
        `item ${this.#next} of an image is missing or has the wrong type`,
      );
    return item;
  }
}
