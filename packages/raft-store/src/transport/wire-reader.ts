import { asBuffer, readU32, readU64 } from "../encoding/bytes.ts";
import type { Entry } from "../core/entry.ts";
import type { Run } from "../core/run.ts";
import { encodedRunBytes, readRun } from "../encoding/run-codec.ts";
import { logIndex, term } from "../units.ts";

/** Reads the fields of a message one after another. Anything that does not fit is a RangeError. */
export class WireReader {
  readonly #from: Buffer;
  #at = 0;

  constructor(from: Buffer) {
    this.#from = from;
  }

  u8(): number {
    const value = this.#from.readUInt8(this.#at);
    this.#at += 1;
    return value;
  }

  flag(): boolean {
    return this.oneOf([false, true]);
  }

  oneOf<T>(values: readonly T[]): T {
    const which = this.u8();
    if (which >= values.length)
      throw new RangeError(`${which} is not one of the ${values.length} allowed values`);
    return values[which] as T;
  }

  u32(): number {
    const value = readU32(this.#from, this.#at);
    this.#at += 4;
    return value;
  }

  u64(): number {
    const value = readU64(this.#from, this.#at);
    this.#at += 8;
    return value;
  }

  term = (): Entry["term"] => term(this.u64());

  index = (): Entry["index"] => logIndex(this.u64());

  bytes(): Uint8Array {
    const length = this.u32();
    if (length > this.#from.length - this.#at)
      throw new RangeError("a message ends in the middle of its data");
    const from = this.#from;
    // Creating a Buffer costs three times as much as a Uint8Array, and each entry needs a view.
    const bytes = new Uint8Array(from.buffer, from.byteOffset + this.#at, length);
    this.#at += length;
    return bytes;
  }

  text(): string {
    return asBuffer(this.bytes()).toString("utf8");
  }

  rest(): Uint8Array {
    const rest = this.#from.subarray(this.#at);
    this.#at = this.#from.length;
    return rest;
  }

  list<T>(itemBytesMin: number, item: () => T): T[] {
    const count = this.u32();
    // Checked first, so that a corrupt count cannot allocate billions of items.
    if (count * itemBytesMin > this.#from.length - this.#at)
      throw new RangeError("a list is longer than its message");
    const items: T[] = [];
    for (let i = 0; i < count; i++) items.push(item());
    return items;
  }

  run(): Run {
    const run = readRun(this.#from, this.#at);
    this.#at += encodedRunBytes(run);
    return run;
  }

  end(): void {
    if (this.#at !== this.#from.length) throw new RangeError("a message has unexpected data after its end");
  }
}
