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

/** Rows have their places in the order of their arrival, from 0, and are never removed. */
export class KeyedRows {
  size = 0;
  #columns: Values[];
  /** A hash table with linear probing. A slot has its row's place plus 1, or 0 if it is free. */
  #slots = new Uint32Array(2 * ROWS_MIN);
  /** A snapshot may still read the columns. */
  #isShared = false;

  /** @param fields how many a row has, with its key */
  constructor(fields: number) {
    this.#columns = Array.from({ length: fields }, () => new Int16Array(ROWS_MIN));
  }

  /** Returns the place of the key's row, or −1. */
  find(key: number): number {
    return this.#slots[this.#slotOf(key)]! - 1;
  }

  /** Adds a row of zeros for a key that has none, and returns its place. */
  append(key: number): number {
    const place = this.size;
    if (place === this.#columns[KEY]!.length) this.#copy(place + (place >>> 2) + ROWS_MIN);
    if (4 * place >= 3 * this.#slots.length) this.#growSlots();
    this.set(place, KEY, key);
    this.#slots[this.#slotOf(key)] = ++this.size;
    return place;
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
    for (let at = 0; at < cells.length; at += fields) {
      const place = this.append(cells[at]!);
      for (let field = 1; field < fields; field++) this.set(place, field, cells[at + field]!);
    }
  }

  /** The slot that has the key, or the free one where it belongs. */
  #slotOf(key: number): number {
    const slots = this.#slots;
    const keys = this.#columns[KEY]!;
    const mask = slots.length - 1;
    let slot = Math.imul(key, 0x9e3779b1) >>> Math.clz32(mask);
    while (slots[slot] !== 0 && keys[slots[slot]! - 1] !== key) slot = (slot + 1) & mask;
    return slot;
  }

  #growSlots(): void {
    this.#slots = new Uint32Array(2 * this.#slots.length);
    for (let place = 0; place < this.size; place++)
      this.#slots[this.#slotOf(this.get(place, KEY))] = place + 1;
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
