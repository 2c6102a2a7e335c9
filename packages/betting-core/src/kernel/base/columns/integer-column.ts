// Rows of safe integers in copy-on-write pages, each page as narrow as what it holds.

import { CodecError } from "../errors.ts";
import type { Image } from "./image.ts";
import { type Column, type FrozenPage, PAGE_MASK, PAGE_ROWS, pageOf } from "./page.ts";

type Values = Uint16Array<ArrayBuffer> | Uint32Array<ArrayBuffer> | Float64Array<ArrayBuffer>;

/** Values are stored as offsets from `base`. The buffer starts with base and width, for snapshots. */
export interface PackedPage extends FrozenPage {
  readonly buffer: ArrayBuffer;
  readonly values: Values;
  readonly base: number;
  /** The largest offset that fits. */
  readonly room: number;
  /** The snapshot generation of the page. A snapshot may still read a page of an older one. */
  readonly generation: number;
}

const HEADER_BYTES = 16;
const ROOM = { 2: 0xffff, 4: 0xffff_ffff, 8: Number.POSITIVE_INFINITY } as const;
type Width = keyof typeof ROOM;

/**
 * For values that are small or close together: times, log indexes, row numbers, money. A page starts with two bytes a
 * row and is repacked when a value does not fit, at most four times. A row that was never set has an arbitrary value.
 */
export class IntegerColumn implements Column {
  #pages: (PackedPage | undefined)[] = [];
  #generation = 0;

  /** The value of a row that was set. */
  get(row: number): number {
    const page = this.#pages[pageOf(row)] as PackedPage;
    return page.base + (page.values[row & PAGE_MASK] as number);
  }

  set(row: number, value: number): void {
    let page = this.#pages[pageOf(row)];
    if (page === undefined || page.generation !== this.#generation) page = this.#own(row, page, value);
    const above = value - page.base;
    if (above < 0 ? page.room !== ROOM[8] : above > page.room) page = this.#repack(row, page, value);
    page.values[row & PAGE_MASK] = value - page.base;
  }

  page(page: number): FrozenPage | undefined {
    return this.#pages[page];
  }

  dropPage(page: number): void {
    this.#pages[page] = undefined;
  }

  freeze(): readonly (PackedPage | undefined)[] {
    this.#generation++;
    return this.#pages.slice();
  }

  transfer(image: Image): void {
    const shared = this.#generation++;
    image.pages(
      this.#pages,
      ({ buffer }) => new Uint8Array(buffer),
      ({ buffer }) => pageOn(buffer as ArrayBuffer, shared),
    );
  }

  restorePage(page: number, bytes: Uint8Array): void {
    const header = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
    const isWhole = bytes.length >= HEADER_BYTES;
    const base = isWhole ? header.getFloat64(0, true) : 0;
    const width = isWhole ? header.getFloat64(8, true) : 0;
    if (
      (width !== 2 && width !== 4 && width !== 8) ||
      !Number.isSafeInteger(base) ||
      bytes.length > HEADER_BYTES + PAGE_ROWS * width
    ) {
      throw new CodecError("CODEC_MALFORMED", `invalid page of width ${width} and ${bytes.length} bytes`);
    }
    const buffer = new ArrayBuffer(HEADER_BYTES + PAGE_ROWS * width);
    new Uint8Array(buffer).set(bytes);
    while (this.#pages.length < page) this.#pages.push(undefined);
    this.#pages[page] = pageOn(buffer, this.#generation);
  }

  /** Creates or copies a page before the first write to it. */
  #own(row: number, page: PackedPage | undefined, value: number): PackedPage {
    // Rows may be skipped: a list with a hole of a thousand pages would become a slow dictionary.
    while (this.#pages.length < pageOf(row)) this.#pages.push(undefined);
    const own =
      page === undefined
        ? this.#begin(this.#pages[pageOf(row) - 1], value)
        : pageOn(page.buffer.slice(0), this.#generation);
    this.#pages[pageOf(row)] = own;
    return own;
  }

  /** An empty page. If the page before needed base 0, this one starts with it too. */
  #begin(before: PackedPage | undefined, value: number): PackedPage {
    if (before?.base === 0 && value >= 0 && value <= before.room) {
      if (before.room === ROOM[2]) return emptyPage(2, 0, this.#generation);
      if (before.room === ROOM[4] && areSpread(before.values)) return emptyPage(4, 0, this.#generation);
    }
    return emptyPage(value < 0 ? 8 : 2, Math.max(0, value), this.#generation);
  }

  /** Makes the value fit: with base 0 if that is enough, else with a wider page. */
  #repack(row: number, page: PackedPage, value: number): PackedPage {
    let min = value;
    let max = value;
    for (const above of page.values) {
      min = Math.min(min, page.base + above);
      max = Math.max(max, page.base + above);
    }
    const width = page.values.BYTES_PER_ELEMENT as Width;
    let packed: PackedPage;
    if (min >= 0 && page.base !== 0 && max <= page.room) packed = emptyPage(width, 0, this.#generation);
    else if (min >= 0 && width === 2 && max <= ROOM[4]) packed = emptyPage(4, 0, this.#generation);
    else if (min >= 0 && width === 2 && max - min <= ROOM[4]) packed = emptyPage(4, min, this.#generation);
    else packed = emptyPage(8, 0, this.#generation);
    for (let at = 0; at < PAGE_ROWS; at++) {
      packed.values[at] = page.base + (page.values[at] as number) - packed.base;
    }
    this.#pages[pageOf(row)] = packed;
    return packed;
  }
}

/** Whether two bytes are too few for the values, whatever their base. */
function areSpread(values: Values): boolean {
  let min = Number.POSITIVE_INFINITY;
  let max = 0;
  for (const value of values) {
    if (value < min) min = value;
    if (value > max) max = value;
    if (max - min > ROOM[2]) return true;
  }
  return false;
}

/** An empty page. */
function emptyPage(width: Width, base: number, generation: number): PackedPage {
  const buffer = new ArrayBuffer(HEADER_BYTES + PAGE_ROWS * width);
  new Float64Array(buffer, 0, 2).set([base, width]);
  return pageOn(buffer, generation);
}

/** The page that a buffer holds. */
function pageOn(buffer: ArrayBuffer, generation: number): PackedPage {
  const header = new Float64Array(buffer, 0, 2);
  const base = header[0] as number;
  const width = header[1] as Width;
  const values =
    width === 2
      ? new Uint16Array(buffer, HEADER_BYTES)
      : width === 4
        ? new Uint32Array(buffer, HEADER_BYTES)
        : new Float64Array(buffer, HEADER_BYTES);
  return { buffer, values, base, room: ROOM[width], generation };
}
