// Reads what `ByteWriter` wrote, and refuses anything that it cannot have written.

import { CodecError } from "../errors.ts";

/** Browsers and Node have it, but the language's own types lack it. */
declare const TextDecoder: new () => { decode(bytes: Uint8Array): string };
const decoder = /* @__PURE__ */ new TextDecoder();

/** The longest name or key. */
const SHORT_UNITS = 128;
/** One reusable list for each length. New lists would be two thirds of the allocations for reading a bet. */
const shortLists: readonly number[][] = Array.from({ length: SHORT_UNITS + 1 }, (_, length) =>
  Array.from({ length }, () => 0),
);

export class ByteReader {
  /** The format of the command that is being read. It decides whether `added` fields have bytes. */
  format = 1;

  readonly #bytes: Uint8Array;
  #at = 0;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  get done(): boolean {
    return this.#at === this.#bytes.length;
  }

  /** The next byte, without moving on. */
  peek(): number | undefined {
    return this.#bytes[this.#at];
  }

  byte(): number {
    const value = this.#bytes[this.#at];
    if (value === undefined) throw new CodecError("CODEC_TRUNCATED", `bytes end at ${this.#at}`);
    this.#at++;
    return value;
  }

  /** @returns an integer from min to max */
  integer(max: number = Number.MAX_SAFE_INTEGER, min = 0): number {
    let value = 0;
    let scale = 1;
    for (;;) {
      const byte = this.byte();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) {
        if (byte === 0 && scale > 1) this.#malformed("a number has a superfluous byte");
        break;
      }
      scale *= 128;
      if (scale > Number.MAX_SAFE_INTEGER) this.#malformed("a number passes 2^53");
    }
    if (value > max || value < min) this.#malformed(`${value} is not from ${min} to ${max}`);
    return value;
  }

  optional(max: number = Number.MAX_SAFE_INTEGER - 1, min = 0): number | undefined {
    const value = this.integer(max + 1);
    if (value === 0) return undefined;
    if (value - 1 < min) this.#malformed(`${value - 1} is below ${min}`);
    return value - 1;
  }

  /** @param lengthMax in UTF-16 units */
  text(lengthMax: number, lengthMin = 0): string {
    const length = this.integer(lengthMax, lengthMin);
    const ascii = this.#ascii(length);
    if (ascii !== undefined) return ascii;
    let text = "";
    while (text.length < length) {
      const bytes = this.#bytes;
      const last = Math.min(bytes.length, this.#at + length - text.length);
      let end = this.#at;
      while (end < last && (bytes[end] as number) < 0x80) end++;
      if (end > this.#at) text += decoder.decode(bytes.subarray(this.#at, end));
      this.#at = end;
      if (text.length < length) text += String.fromCharCode(this.integer(0xffff));
    }
    return text;
  }

  /** All that is left, as texts of any length. */
  texts(): string[] {
    const texts: string[] = [];
    while (!this.done) texts.push(this.text(Number.MAX_SAFE_INTEGER));
    return texts;
  }

  optionalText(lengthMax: number, lengthMin = 0): string | undefined {
    return this.choice(2) === 0 ? undefined : this.text(lengthMax, lengthMin);
  }

  /** @returns a byte from 0 to count − 1 */
  choice(count: number): number {
    const value = this.byte();
    if (value >= count) this.#malformed(`choice ${value} must be below ${count}`);
    return value;
  }

  /** The next bytes, or all that are left. For a view of a short array, V8 would first move that out of its heap. */
  slice(length: number): Uint8Array {
    const bytes = this.#bytes.slice(this.#at, this.#at + length);
    this.#at += bytes.length;
    return bytes;
  }

  /** All that is left. */
  rest(): Uint8Array {
    const rest = this.#bytes.subarray(this.#at);
    this.#at = this.#bytes.length;
    return rest;
  }

  end(): void {
    if (this.#at !== this.#bytes.length)
      this.#malformed(`${this.#bytes.length - this.#at} bytes are left over`);
  }

  /** The fast path for ASCII text. For other text it returns undefined and does not advance. */
  #ascii(length: number): string | undefined {
    if (this.#at + length > this.#bytes.length) return undefined;
    const units = shortLists[length];
    if (units === undefined) return this.#longAscii(length);
    for (let at = 0; at < length; at++) {
      const unit = this.#bytes[this.#at + at] as number;
      if (unit > 0x7f) return undefined;
      units[at] = unit;
    }
    this.#at += length;
    return String.fromCharCode(...units);
  }

  /** Read as UTF-8, a byte above 127 either shortens the text or becomes the replacement character. */
  #longAscii(length: number): string | undefined {
    const text = decoder.decode(this.#bytes.subarray(this.#at, this.#at + length));
    if (text.length !== length || text.includes("\ufffd")) return undefined;
    this.#at += length;
    return text;
  }

  #malformed(message: string): never {
    throw new CodecError("CODEC_MALFORMED", `at byte ${this.#at}: ${message}`);
  }
}
