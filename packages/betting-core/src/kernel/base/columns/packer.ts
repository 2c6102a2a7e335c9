// Turns plain data into few bytes, and back. The snapshot of a large book has these bytes, so they are part of its
// format. They depend on what was packed before, so segments and digests have the rows themselves.

import { invariant } from "../errors.ts";
import type { Image } from "./image.ts";

/** A value begins with a code. Most values are whole numbers from −1 on, and their code is all that they need. */
const UNDEFINED = 0;
const NULL = 1;
const FALSE = 2;
const TRUE = 3;
const NEGATIVE = 4;
const FLOAT = 5;
const TEXT = 6;
const WORD = 7;
const LIST = 8;
const WHOLES = 9;
const RECORD = 10;
const CODE_OF_ZERO = 12;
const WHOLE_MAX = Number.MAX_SAFE_INTEGER - CODE_OF_ZERO;
const NUMBER_BYTES_MAX = 8;

/** Users choose some texts, so all that a packer remembers has a bound. */
const WORDS_MAX = 64;
const WORD_LENGTH_MAX = 32;
const SHAPES_MAX = 4_096;

/** The names of a record's fields, in their order. A record stores only the number of its shape. */
interface Shape {
  readonly number: number;
  readonly fields: readonly Field[];
  /** The shapes that have one more field, by its name. */
  readonly longer: Map<string, Shape>;
}

/** A field remembers its first few texts. So a state or a kind takes two bytes. */
interface Field {
  readonly name: string;
  readonly words: string[];
}

/** A record without a shape is stored as the list of its entries. */
const NO_SHAPE = 0;

const float = new Float64Array(1);
const floatBytes = new Uint8Array(float.buffer);

export class Packer {
  /** `pack` leaves its result at the start of these. */
  packed = new Uint8Array(64);
  #source: Uint8Array = this.packed;
  #at = 0;
  readonly #shapes: Shape[] = [{ number: 1, fields: [], longer: new Map() }];
  /** The texts outside of any record. */
  readonly #words: string[] = [];

  /** @returns how many bytes the value takes */
  pack(value: unknown): number {
    this.#at = 0;
    this.#write(value, this.#words);
    return this.#at;
  }

  /** Makes a copy of a value that this packer has packed, with its fields in the same order. */
  unpack(bytes: Uint8Array, start: number): unknown {
    this.#source = bytes;
    this.#at = start;
    return this.#read(this.#words);
  }

  transfer(image: Image): void {
    // Each shape adds one field to an earlier one, so creating them in order gives them the same numbers.
    const own = this.#shapes.map(
      ({ fields }) => [fields.map(({ name }) => name), fields.at(-1)?.words ?? this.#words] as const,
    );
    const shapes = image.value(own);
    if (!image.isLoading) return;
    for (const [names, words] of shapes)
      (this.#shapeOf(names)!.fields.at(-1)?.words ?? this.#words).push(...words);
  }

  #write(value: unknown, words: string[]): void {
    if (typeof value === "number") this.#writeNumber(value);
    else if (typeof value === "string") this.#writeText(value, words);
    else if (typeof value === "boolean") this.#put(value ? TRUE : FALSE);
    else if (value === undefined || value === null) this.#put(value === null ? NULL : UNDEFINED);
    else if (Array.isArray(value)) this.#writeList(value, words);
    else this.#writeRecord(value as Record<string, unknown>, words);
  }

  #writeNumber(value: number): void {
    if (!isWhole(value)) {
      float[0] = value;
      this.#put(FLOAT);
      for (const byte of floatBytes) this.#put(byte);
    } else if (value >= -1) this.#put(value + CODE_OF_ZERO);
    else this.#put(NEGATIVE).#put(0 - value);
  }

  #writeText(text: string, words: string[]): void {
    let word = words.indexOf(text);
    if (word < 0 && words.length < WORDS_MAX && text.length <= WORD_LENGTH_MAX) word = words.push(text) - 1;
    if (word >= 0) return void this.#put(WORD).#put(word);
    this.#put(TEXT).#put(text.length);
    for (let at = 0; at < text.length; at++) this.#put(text.charCodeAt(at));
  }

  #writeList(items: readonly unknown[], words: string[]): void {
    if (typeof items.at(0) === "number" && this.#writeWholes(items)) return;
    this.#put(LIST).#put(items.length);
    for (const item of items) this.#write(item, words);
  }

  /** A multiple is such a list, so it has a loop of its own. @returns false, with nothing written, for any other list */
  #writeWholes(items: readonly unknown[]): boolean {
    const bytes = this.#roomFor(2 + items.length);
    let at = putWhole(bytes, putWhole(bytes, this.#at, WHOLES), items.length);
    for (let place = 0; place < items.length; place++) {
      const item = items[place];
      if (typeof item !== "number" || !isWhole(item) || item < -1) return false;
      at = putWhole(bytes, at, item + 1);
    }
    this.#at = at;
    return true;
  }

  #writeRecord(record: Record<string, unknown>, words: string[]): void {
    invariant(typeof record === "object" && !(Symbol.iterator in record), "only plain data can be packed");
    const shape = this.#shapeOf(Object.keys(record));
    this.#put(RECORD).#put(shape?.number ?? NO_SHAPE);
    if (shape === undefined) this.#writeList(Object.entries(record), words);
    else for (const field of shape.fields) this.#write(record[field.name], field.words);
  }

  #shapeOf(names: readonly string[]): Shape | undefined {
    const shapes = this.#shapes;
    let shape = shapes[0]!;
    for (const name of names) {
      let longer = shape.longer.get(name);
      if (longer === undefined) {
        // An assignment to `__proto__` would make no field.
        if (shapes.length === SHAPES_MAX || name === "__proto__") return undefined;
        longer = {
          number: shapes.length + 1,
          fields: [...shape.fields, { name, words: [] }],
          longer: new Map(),
        };
        shape.longer.set(name, longer);
        shapes.push(longer);
      }
      shape = longer;
    }
    return shape;
  }

  #put(whole: number): this {
    this.#at = putWhole(this.#roomFor(1), this.#at, whole);
    return this;
  }

  #roomFor(numbers: number): Uint8Array {
    const old = this.packed;
    const needed = this.#at + numbers * NUMBER_BYTES_MAX;
    if (needed > old.length) (this.packed = new Uint8Array(2 * needed)).set(old);
    return this.packed;
  }

  #read(words: readonly string[]): unknown {
    const code = this.#take();
    return code > RECORD ? code - CODE_OF_ZERO : this.#readOther(code, words);
  }

  #readOther(code: number, words: readonly string[]): unknown {
    switch (code) {
      case RECORD:
        return this.#readRecord(words);
      case LIST:
        return this.#readList(words);
      case WHOLES:
        return this.#readWholes();
      case WORD:
        return words[this.#take()];
      case TEXT:
        return this.#readText();
      case NEGATIVE:
        return 0 - this.#take();
      case FLOAT:
        for (let at = 0; at < floatBytes.length; at++) floatBytes[at] = this.#take();
        return float[0];
      case UNDEFINED:
        return undefined;
      default:
        return code === NULL ? null : code === TRUE;
    }
  }

  #readRecord(words: readonly string[]): unknown {
    const shape = this.#take();
    if (shape === NO_SHAPE) return Object.fromEntries(this.#read(words) as [string, unknown][]);
    const record: Record<string, unknown> = {};
    for (const field of this.#shapes[shape - 1]!.fields) record[field.name] = this.#read(field.words);
    return record;
  }

  #readList(words: readonly string[]): unknown[] {
    const items: unknown[] = [];
    for (let left = this.#take(); left > 0; left--) items.push(this.#read(words));
    return items;
  }

  #readWholes(): number[] {
    const items = Array<number>(this.#take());
    for (let place = 0; place < items.length; place++) items[place] = this.#take() - 1;
    return items;
  }

  #readText(): string {
    let text = "";
    for (let left = this.#take(); left > 0; left--) text += String.fromCharCode(this.#take());
    return text;
  }

  #take(): number {
    const bytes = this.#source;
    let at = this.#at;
    let byte = bytes[at++]!;
    let whole = byte & 0x7f;
    for (let scale = 0x80; byte > 0x7f; scale *= 0x80) {
      byte = bytes[at++]!;
      whole += (byte & 0x7f) * scale;
    }
    this.#at = at;
    return whole;
  }
}

function isWhole(value: number): boolean {
  return Math.floor(value) === value && Math.abs(value) <= WHOLE_MAX && !Object.is(value, -0);
}

/** Writes seven bits a byte, the lowest first. @returns where the number ends */
function putWhole(bytes: Uint8Array, start: number, whole: number): number {
  let at = start;
  let large = whole;
  for (; large > 0x7fff_ffff; large = Math.floor(large / 0x80)) bytes[at++] = large | 0x80;
  let rest = large | 0;
  for (; rest > 0x7f; rest >>= 7) bytes[at++] = rest | 0x80;
  bytes[at] = rest;
  return at + 1;
}
