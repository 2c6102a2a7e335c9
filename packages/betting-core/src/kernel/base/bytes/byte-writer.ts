// Appends numbers and text to a growing buffer, each in exactly one way.

const INITIAL_BYTES = 192;

export class ByteWriter {
  /** The format of the command that is being written. It decides whether `added` fields have bytes. */
  format = 1;

  #bytes = new Uint8Array(INITIAL_BYTES);
  #length = 0;

  get length(): number {
    return this.#length;
  }

  /** A shared writer starts with this, because an error may have interrupted its last use. */
  clear(): this {
    this.#length = 0;
    return this;
  }

  byte(value: number): this {
    if (this.#length === this.#bytes.length) this.#grow(1);
    this.#bytes[this.#length++] = value;
    return this;
  }

  /** @param value 0 … 2^53 − 1, seven bits a byte, least significant first, no superfluous byte */
  integer(value: number): this {
    let rest = value;
    while (rest > 0x7fff_ffff) {
      this.byte((rest % 128) | 0x80);
      rest = Math.floor(rest / 128);
    }
    while (rest > 0x7f) {
      this.byte((rest & 0x7f) | 0x80);
      rest >>>= 7;
    }
    return this.byte(rest);
  }

  /** @param value as `integer`, or undefined */
  optional(value: number | undefined): this {
    return this.integer(value === undefined ? 0 : value + 1);
  }

  /** Length and UTF-16 units: any string comes back as it was, lone surrogates too; ASCII takes a byte a letter. */
  text(value: string): this {
    this.integer(value.length);
    const { length } = value;
    if (this.#length + length > this.#bytes.length) this.#grow(length);
    const ascii = copyAscii(value, this.#bytes, this.#length);
    this.#length += ascii;
    for (let at = ascii; at < length; at++) this.integer(value.charCodeAt(at));
    return this;
  }

  optionalText(value: string | undefined): this {
    return value === undefined ? this.byte(0) : this.byte(1).text(value);
  }

  append(bytes: Uint8Array): this {
    if (this.#length + bytes.length > this.#bytes.length) this.#grow(bytes.length);
    this.#bytes.set(bytes, this.#length);
    this.#length += bytes.length;
    return this;
  }

  /** Works like `take`, but makes no copy. So the bytes are valid only until the next write. */
  lend(): Uint8Array {
    const lent = this.#bytes.subarray(0, this.#length);
    this.#length = 0;
    return lent;
  }

  /** A copy of what was written; the writer is empty again. */
  take(): Uint8Array<ArrayBuffer> {
    const taken = this.#bytes.slice(0, this.#length);
    this.#length = 0;
    return taken;
  }

  #grow(needed: number): void {
    const larger = new Uint8Array(Math.max(this.#bytes.length * 2, this.#length + needed));
    larger.set(this.#bytes.subarray(0, this.#length));
    this.#bytes = larger;
  }
}

/** Copies the text up to its first character outside ASCII. @returns how many characters were copied */
export function copyAscii(text: string, bytes: Uint8Array, start: number): number {
  const { length } = text;
  for (let at = 0; at < length; at++) {
    const unit = text.charCodeAt(at);
    if (unit > 0x7f) return at;
    bytes[start + at] = unit;
  }
  return length;
}
