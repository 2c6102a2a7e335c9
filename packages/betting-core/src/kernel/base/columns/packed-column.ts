// Rows of plain data, packed into slabs of bytes outside the heap. Millions of objects would reach the heap's limit, and
// the garbage collector would stop the book to trace them.
//
// The first 64 short texts of each field stay in its dictionary, and so in snapshots, even after their rows were
// deleted.

import type { Image } from "./image.ts";
import { Packer } from "./packer.ts";

/** A row that changes its length moves the later rows of its slab. So a slab is small, and never has gaps. */
const SLAB_ROWS = 128;
const IN_SLAB = SLAB_ROWS - 1;
const STARTS_BYTES = (SLAB_ROWS + 1) * Uint32Array.BYTES_PER_ELEMENT;

interface Slab {
  /** Each row begins here and ends where the next begins. A row without a value has no bytes. */
  readonly starts: Uint32Array;
  readonly bytes: Uint8Array;
  /** A snapshot may still read a slab of an older generation. */
  readonly generation: number;
}

/** Works like `ObjectColumn`, but `get` may return a copy. So compare rows by their content, never by their identity. */
export class PackedColumn<Value> {
  readonly #packer = new Packer();
  readonly #slabs: (Slab | undefined)[] = [];
  #generation = 0;
  /** A command often reads one row several times. */
  #latestRow = -1;
  #latest: Value | undefined;

  get(row: number): Value | undefined {
    if (row !== this.#latestRow) {
      this.#latest = this.#read(this.#slabs, row);
      this.#latestRow = row;
    }
    return this.#latest;
  }

  /** Whether the row has a value. This does not unpack it. */
  has(row: number): boolean {
    const starts = this.#slabs[slabOf(row)]?.starts;
    return starts !== undefined && starts[row & IN_SLAB] !== starts[(row & IN_SLAB) + 1];
  }

  /** The rows that have a value, in ascending order. */
  *rows(): Generator<number> {
    for (let slab = 0; slab < this.#slabs.length; slab++) {
      if (this.#slabs[slab] === undefined) continue;
      for (let row = slab * SLAB_ROWS; row < (slab + 1) * SLAB_ROWS; row++) if (this.has(row)) yield row;
    }
  }

  /** @param value undefined frees the row's memory */
  set(row: number, value: Value | undefined): void {
    const length = value === undefined ? 0 : this.#packer.pack(value);
    const number = slabOf(row);
    const place = row & IN_SLAB;
    // Rows may be skipped: a list with a wide hole would become a slow dictionary.
    while (this.#slabs.length <= number) this.#slabs.push(undefined);
    const old = this.#slabs[number];
    const growth = length - (old === undefined ? 0 : old.starts[place + 1]! - old.starts[place]!);
    const used = usedIn(old);
    this.#latestRow = row;
    this.#latest = value;
    if (used + growth === 0) return void (this.#slabs[number] = undefined);

    const { starts, bytes } = this.#writable(number, Math.max(used, used + growth));
    const start = starts[place]!;
    if (growth !== 0) {
      bytes.copyWithin(start + length, starts[place + 1]!, used);
      for (let later = place + 1; later <= SLAB_ROWS; later++) starts[later]! += growth;
    }
    bytes.set(this.#packer.packed.subarray(0, length), start);
    if (growth < 0 && 4 * used < bytes.length) this.#copy(number, used);
  }

  /** Reads the rows as they are now, whatever is written later. */
  freeze(): (row: number) => Value | undefined {
    this.#generation++;
    const slabs = this.#slabs.slice();
    return (row) => this.#read(slabs, row);
  }

  transfer(image: Image): void {
    const generation = this.#generation++;
    this.#packer.transfer(image);
    image.pages(
      this.#slabs,
      (slab) => new Uint8Array(slab.bytes.buffer, 0, STARTS_BYTES + usedIn(slab)),
      ({ buffer, length }) => slabOn(buffer, length - STARTS_BYTES, generation),
    );
    this.#latestRow = -1;
  }

  #read(slabs: readonly (Slab | undefined)[], row: number): Value | undefined {
    const slab = slabOf(row) < slabs.length ? slabs[slabOf(row)] : undefined;
    if (slab === undefined) return undefined;
    const start = slab.starts[row & IN_SLAB]!;
    const isEmpty = start === slab.starts[(row & IN_SLAB) + 1];
    return isEmpty ? undefined : (this.#packer.unpack(slab.bytes, start) as Value);
  }

  /** Returns the slab with room for so many bytes, and shared with no snapshot. */
  #writable(number: number, needed: number): Slab {
    const slab = this.#slabs[number];
    if (slab === undefined) {
      // It will probably need about as much as the one before it.
      const likely = Math.max(needed, number === 0 ? 0 : usedIn(this.#slabs[number - 1]));
      return this.#copy(number, likely + (likely >>> 5));
    }
    if (needed > slab.bytes.length) return this.#copy(number, needed + (needed >>> 3) + 64);
    return slab.generation === this.#generation ? slab : this.#copy(number, slab.bytes.length);
  }

  #copy(number: number, room: number): Slab {
    const old = this.#slabs[number];
    const slab = slabOn(new ArrayBuffer(STARTS_BYTES + room), room, this.#generation);
    if (old !== undefined) {
      slab.starts.set(old.starts);
      slab.bytes.set(old.bytes.subarray(0, usedIn(old)));
    }
    return (this.#slabs[number] = slab);
  }
}

function slabOn(buffer: ArrayBufferLike, room: number, generation: number): Slab {
  const starts = new Uint32Array(buffer, 0, SLAB_ROWS + 1);
  return { starts, bytes: new Uint8Array(buffer, STARTS_BYTES, room), generation };
}

function slabOf(row: number): number {
  return (row / SLAB_ROWS) >>> 0;
}

function usedIn(slab: Slab | undefined): number {
  return slab === undefined ? 0 : slab.starts[SLAB_ROWS]!;
}
