// A fast 64-bit hash in two 32-bit lanes, each a multiply and an xor-shift a word, ended by the final mix of
// MurmurHash3 (public domain, Austin Appleby). It finds replicas that differ and damaged bytes; it is no defence
// against someone who wants a collision.

/**
 * There are two ways to hash. The fast one puts numbers into `values` and calls `numbers`. The other calls `start`,
 * then `word`, `integer` or `text` for each value, and `finish`. The result is then in `low` and `high`. One object
 * serves for all hashes, so hashing never allocates.
 */
export class Hasher {
  low = 0;
  high = 0;
  /**
   * Callers set the fields of a row here, and hash them in one call. V8 boxes no number that is stored into a typed
   * array, as it would the arguments of many calls.
   */
  readonly values = new Float64Array(VALUES_MAX);
  readonly #words = new Int32Array(this.values.buffer);

  /**
   * @param tag   keeps rows of different tables apart
   * @param count how many of `values` to hash; they are safe integers, and none is −0
   */
  numbers(tag: number, count: number): this {
    const words = this.#words;
    const end = count * 2;
    let low = tag;
    let high = tag ^ 0x9e3779b9;
    for (let at = 0; at < end; at++) {
      const value = words[at] as number;
      low = Math.imul(low ^ value, 0x85ebca6b);
      low ^= low >>> 15;
      // The lanes see the word differently and the second one sees the first, so that they do not collide together.
      high = Math.imul((high + value) ^ low, 0xc2b2ae35);
      high ^= high >>> 13;
    }
    this.low = low;
    this.high = high;
    return this.finish();
  }

  /** Hashes a row's number and words, with the same result as `start`, `integer` and `word`. */
  row(tag: number, number: number, words: Int32Array, from: number, count: number): this {
    let { low, high } = this.start(tag).integer(number);
    for (let at = from; at < from + count; at++) {
      const value = words[at] as number;
      low = Math.imul(low ^ value, 0x85ebca6b);
      low ^= low >>> 15;
      high = Math.imul((high + value) ^ low, 0xc2b2ae35);
      high ^= high >>> 13;
    }
    this.low = low;
    this.high = high;
    return this.finish();
  }

  /** @param tag keeps rows of different tables apart */
  start(tag: number): this {
    this.low = tag;
    this.high = tag ^ 0x9e3779b9;
    return this;
  }

  /** @param value taken modulo 2^32 */
  word(value: number): this {
    let low = Math.imul(this.low ^ value, 0x85ebca6b);
    low ^= low >>> 15;
    this.low = low;
    const high = Math.imul((this.high + value) ^ low, 0xc2b2ae35);
    this.high = high ^ (high >>> 13);
    return this;
  }

  /** @param value a safe integer, also negative */
  integer(value: number): this {
    return this.word(value | 0).word(Math.floor(value / 0x1_0000_0000));
  }

  /**
   * Hashes the length and then the characters: four in a word if they are Latin-1, as keys and most ids are, else two.
   */
  text(value: string): this {
    const length = value.length;
    this.word(length);
    // The lanes stay in registers: a call of `word` for each would store and load them again.
    let { low, high } = this;
    let at = 0;
    for (; at + 3 < length; at += 4) {
      const one = value.charCodeAt(at);
      const two = value.charCodeAt(at + 1);
      const three = value.charCodeAt(at + 2);
      const four = value.charCodeAt(at + 3);
      let word = one | (two << 8) | (three << 16) | (four << 24);
      if ((one | two | three | four) >= 0x100) {
        this.low = low;
        this.high = high;
        ({ low, high } = this.word(one | (two << 16)));
        word = three | (four << 16);
      }
      low = Math.imul(low ^ word, 0x85ebca6b);
      low ^= low >>> 15;
      high = Math.imul((high + word) ^ low, 0xc2b2ae35);
      high ^= high >>> 13;
    }
    this.low = low;
    this.high = high;
    for (; at < length; at++) this.word(value.charCodeAt(at));
    return this;
  }

  bytes(value: Uint8Array): this {
    const length = value.length;
    this.word(length);
    const view = new DataView(value.buffer, value.byteOffset, length);
    let { low, high } = this;
    let at = 0;
    for (; at + 3 < length; at += 4) {
      const word = view.getInt32(at, true);
      low = Math.imul(low ^ word, 0x85ebca6b);
      low ^= low >>> 15;
      high = Math.imul((high + word) ^ low, 0xc2b2ae35);
      high ^= high >>> 13;
    }
    this.low = low;
    this.high = high;
    let rest = 0;
    for (let shift = 0; at < length; at++, shift += 8) rest |= (value[at] as number) << shift;
    return this.word(rest);
  }

  finish(): this {
    const low = finalMix(this.low);
    this.high = finalMix((this.high + low) | 0);
    this.low = (low + this.high) | 0;
    return this;
  }

  /** Sixteen hexadecimal digits. */
  hex(): string {
    return hex32(this.high) + hex32(this.low);
  }
}

/** Most fields of any row. */
const VALUES_MAX = 16;

export function hex32(value: number): string {
  return (value >>> 0).toString(16).padStart(8, "0");
}

function finalMix(value: number): number {
  let mixed = value ^ (value >>> 16);
  mixed = Math.imul(mixed, 0x85ebca6b);
  mixed ^= mixed >>> 13;
  mixed = Math.imul(mixed, 0xc2b2ae35);
  return mixed ^ (mixed >>> 16);
}
