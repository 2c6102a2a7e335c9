// Rows of signed integers that are found by a key. Each column is as narrow as what it holds, so a row of four sums takes
// about 25 bytes with its index, and gives the garbage collector nothing to visit.

type Values = Int16Array | Int32Array | Float64Array;

/** The rows at one moment. */
export interface FrozenKeyedRows {
  readonly size: number;
  /** Up to `count` rows from that place on, one after another: each with its key, and then its other fields. */
  cells(first: number, count: number): number[];
}

/** The field that has a row's key. */
export const KEY = 0;
const ROWS_MIN = 8;

/** Rows have their places in the order of their arrival, from 0. Only the last one can be removed. */
export class KeyedRows {
  size = 0;
  #columns: Values[];
  /** A hash table with linear probing. A slot has its row's place plus 1, or 0 if it is free. */
  #slots = new Uint32Array(2 * ROWS_MIN);
  /** Restored rows are not in the hash table yet. */
  #isIndexed = true;
  /** A snapshot may still read the columns. */
  #isShared = false;

  /** @param fields how many a row has, with its key */
  constructor(fields: number) {
    this.#columns = Array.from({ length: fields }, () => new Int16Array(ROWS_MIN));
  }

  /** Returns the place of the key's row, or −1. */
  find(key: number): number {
    this.index();
    return this.#slots[this.#slotOf(key)]! - 1;
  }

  /** Adds a row of zeros for a key that has none, and returns its place. */
  append(key: number): number {
    const place = this.size;
    this.#reserve(1);
    if (!this.#isIndexed || isCrowded(place, this.#slots.length)) this.#fillSlots();
    this.set(place, KEY, key);
    this.#slots[this.#slotOf(key)] = ++this.size;
    return place;
  }

  /** No other row's search passes the slot of the last one, so that slot can simply be freed. */
  removeLast(): void {
    this.index();
    const place = --this.size;
    this.#slots[this.#slotOf(this.get(place, KEY))] = 0;
    for (let field = 0; field < this.#columns.length; field++) this.set(place, field, 0);
  }

  get(place: number, field: number): number {
    return this.#columns[field]![place]!;
  }

  set(place: number, field: number, value: number): void {
    if (this.#isShared) this.#copy(this.#columns[KEY]!.length);
    const column = this.#columns[field]!;
    column[place] = value;
    if (column[place] === value) return;
    const wider = (value | 0) === value ? new Int32Array(column) : new Float64Array(column);
    wider[place] = value;
    this.#columns[field] = wider;
  }

  add(place: number, field: number, change: number): void {
    if (change !== 0) this.set(place, field, this.get(place, field) + change);
  }

  freeze(): FrozenKeyedRows {
    this.#isShared = true;
    const [columns, size] = [this.#columns, this.size];
    return {
      size,
      cells(first, count) {
        const cells: number[] = [];
        for (let place = first; place < Math.min(size, first + count); place++)
          for (const column of columns) cells.push(column[place]!);
        return cells;
      },
    };
  }

  /** Appends rows as `cells` gave them. */
  restore(cells: readonly number[]): void {
    const fields = this.#columns.length;
    const count = cells.length / fields;
    this.#reserve(count);
    for (let field = 0; field < fields; field++)
      for (let row = 0; row < count; row++) this.set(this.size + row, field, cells[row * fields + field]!);
    this.size += count;
    this.#isIndexed = false;
  }

  /** Enters all restored rows into the hash table. Otherwise the first search has to. */
  index(): void {
    if (!this.#isIndexed) this.#fillSlots();
  }

  /** The slot that has the key, or the free one where it belongs. */
  #slotOf(key: number): number {
    const slots = this.#slots;
    const keys = this.#columns[KEY]!;
    const mask = slots.length - 1;
    let slot = homeOf(key, mask);
    while (slots[slot] !== 0 && keys[slots[slot]! - 1] !== key) slot = (slot + 1) & mask;
    return slot;
  }

  #fillSlots(): void {
    let length = this.#slots.length;
    while (isCrowded(this.size, length)) length *= 2;
    const slots = new Uint32Array(length);
    const keys = this.#columns[KEY]!;
    const mask = length - 1;
    for (let place = 0; place < this.size; place++) {
      let slot = homeOf(keys[place]!, mask);
      while (slots[slot] !== 0) slot = (slot + 1) & mask;
      slots[slot] = place + 1;
    }
    this.#slots = slots;
    this.#isIndexed = true;
  }

  #reserve(more: number): void {
    const { size } = this;
    if (size + more > this.#columns[KEY]!.length) this.#copy(size + (size >>> 2) + Math.max(more, ROWS_MIN));
  }

  #copy(rows: number): void {
    this.#columns = this.#columns.map((column) => {
      const copy = new (column.constructor as new (length: number) => Values)(rows);
      copy.set(column);
      return copy;
    });
    this.#isShared = false;
  }
}

function homeOf(key: number, mask: number): number {
  return Math.imul(key, 0x9e3779b1) >>> Math.clz32(mask);
}

function isCrowded(rows: number, slots: number): boolean {
  return 4 * rows >= 3 * slots;
}
