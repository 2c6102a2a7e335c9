// Rows of signed integers that are found by a key. Each column is as narrow as what it holds, so a row of four sums takes
// about 25 bytes with its index, and gives the garbage collector nothing to visit.

import { atOnce, eachRow, type Steps } from "../steps.ts";
import { HashIndex } from "./hash-index.ts";

type Values = Int16Array | Int32Array | Float64Array;
/** A column for each field. */
type Page = Values[];
type Index = Uint16Array | HashIndex;

/** The rows at one moment. */
export interface FrozenKeyedRows {
  readonly size: number;
  /** Up to `count` rows from that place on, one after another: each with its key, and then its other fields. */
  cells(first: number, count: number): number[];
}

/** The field that has a row's key. */
export const KEY = 0;
const ROWS_MIN = 8;
/** Growing, widening or copying for a snapshot touches one page. */
const PAGE_BITS = 14;
const PAGE = 1 << PAGE_BITS;
const IN_PAGE = PAGE - 1;

/** Rows have their places in the order of their arrival, from 0. Only the last one can be removed. */
export class KeyedRows {
  size = 0;
  readonly #fields: number;
  readonly #pages: Page[] = [];
  /** Pages that a snapshot may still read. */
  readonly #shared: boolean[] = [];
  /**
   * Maps a key to its row's place plus 1. Most lists are short, and have a table with linear probing, where 0 marks a free
   * slot. One that outgrows its first page gets an index that grows in small steps. Restored rows have none yet.
   */
  #index: Index | undefined;
  #soughtKey = 0;
  readonly #sought = { matches: (found: number): boolean => this.get(found - 1, KEY) === this.#soughtKey };

  /** @param fields how many a row has, with its key */
  constructor(fields: number) {
    this.#fields = fields;
  }

  /** Returns the place of the key's row, or −1. */
  find(key: number): number {
    const index = this.#index ?? atOnce(this.index());
    this.#soughtKey = key;
    if (index instanceof HashIndex) return index.find(hashOf(key), this.#sought) - 1;
    return index[this.#slotOf(index, key)]! - 1;
  }

  /** Adds a row of zeros for a key that has none, and returns its place. */
  append(key: number): number {
    const place = this.#addRow();
    this.set(place, KEY, key);
    const index = this.#index;
    if (index instanceof HashIndex) index.insert(hashOf(key), place + 1);
    else if (index === undefined || place === PAGE || isCrowded(place, index.length)) this.#index = undefined;
    else index[this.#slotOf(index, key)] = place + 1;
    return place;
  }

  removeLast(): void {
    const place = --this.size;
    const [index, key] = [this.#index, this.get(place, KEY)];
    if (index instanceof HashIndex) index.remove(hashOf(key), place + 1);
    // No other row's search passes the slot of the last one, so that slot can simply be freed.
    else if (index !== undefined) index[this.#slotOf(index, key)] = 0;
    for (let field = 0; field < this.#fields; field++) this.set(place, field, 0);
  }

  get(place: number, field: number): number {
    return this.#pages[place >>> PAGE_BITS]![field]![place & IN_PAGE]!;
  }

  set(place: number, field: number, value: number): void {
    const page = place >>> PAGE_BITS;
    const at = place & IN_PAGE;
    if (this.#shared[page] === true) this.#copy(page, this.#pages[page]![KEY]!.length);
    const column = this.#pages[page]![field]!;
    column[at] = value;
    if (column[at] === value) return;
    const wider = (value | 0) === value ? new Int32Array(column) : new Float64Array(column);
    wider[at] = value;
    this.#pages[page]![field] = wider;
  }

  add(place: number, field: number, change: number): void {
    if (change !== 0) this.set(place, field, this.get(place, field) + change);
  }

  freeze(): FrozenKeyedRows {
    this.#shared.fill(true);
    const [pages, size] = [this.#pages.slice(), this.size];
    return {
      size,
      cells(first, count) {
        const cells: number[] = [];
        for (let place = first; place < Math.min(size, first + count); place++)
          for (const column of pages[place >>> PAGE_BITS]!) cells.push(column[place & IN_PAGE]!);
        return cells;
      },
    };
  }

  /** Appends rows as `cells` gave them. */
  restore(cells: readonly number[]): void {
    for (let at = 0; at < cells.length; at += this.#fields) {
      const place = this.#addRow();
      for (let field = 0; field < this.#fields; field++) this.set(place, field, cells[at + field]!);
    }
    this.#index = undefined;
  }

  /** Builds the index if there is none. Otherwise the next search has to, in one step. */
  *index(): Steps<Index> {
    if (this.#index !== undefined) return this.#index;
    const { size } = this;
    if (size > PAGE) {
      const index = new HashIndex();
      yield* index.fill(size, (take) => eachRow(1, size, (row) => take(hashOf(this.get(row - 1, KEY)), row)));
      return (this.#index = index);
    }
    let length = 2 * ROWS_MIN;
    while (isCrowded(size, length)) length *= 2;
    const slots = new Uint16Array(length);
    for (let place = 0; place < size; place++)
      slots[this.#slotOf(slots, this.#pages[0]![KEY]![place]!)] = place + 1;
    return (this.#index = slots);
  }

  #addRow(): number {
    const place = this.size++;
    const page = place >>> PAGE_BITS;
    if (page === this.#pages.length)
      this.#pages.push(Array.from({ length: this.#fields }, () => new Int16Array(0)));
    if ((place & IN_PAGE) === this.#pages[page]![KEY]!.length)
      this.#copy(page, Math.min(PAGE, (place & IN_PAGE) + (place >>> 2) + ROWS_MIN));
    return place;
  }

  /** The slot that has the key, or the free one where it belongs. */
  #slotOf(slots: Uint16Array, key: number): number {
    const mask = slots.length - 1;
    let slot = hashOf(key) >>> Math.clz32(mask);
    while (slots[slot] !== 0 && this.#pages[0]![KEY]![slots[slot]! - 1] !== key) slot = (slot + 1) & mask;
    return slot;
  }

  #copy(page: number, rows: number): void {
    this.#pages[page] = this.#pages[page]!.map((column) => {
      const copy = new (column.constructor as new (length: number) => Values)(rows);
      copy.set(column);
      return copy;
    });
    this.#shared[page] = false;
  }
}

/** A product mixes only its upper bits well, and `HashIndex` also uses the lower ones. */
function hashOf(key: number): number {
  const product = Math.imul(key, 0x9e3779b1);
  return product ^ (product >>> 16);
}

function isCrowded(rows: number, slots: number): boolean {
  return 4 * rows >= 3 * slots;
}
