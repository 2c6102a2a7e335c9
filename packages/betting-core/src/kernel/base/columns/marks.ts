// An append-only bit set that counts the marks up to any number. It takes a fifth of a byte a number.

/** A page is small enough that its counts fit 16 bits. */
const PAGE_BITS = 15;
const PAGE_MASK = (1 << PAGE_BITS) - 1;
const PAGE_WORDS = 1 << (PAGE_BITS - 5);

interface Page {
  /** How many numbers are marked in all earlier pages. */
  readonly before: number;
  readonly bits: Uint32Array;
  /** For each word, how many numbers are marked in the earlier words of this page. */
  readonly counts: Uint16Array;
}

export class Marks {
  /** How many are marked. */
  count = 0;
  readonly #pages: (Page | undefined)[] = [];
  /** How many words are in use. Numbers beyond them are not marked. */
  #words = 0;
  #lastBits = new Uint32Array(0);

  /** Marks a number. @param number must be greater than all that are marked */
  add(number: number): void {
    for (; this.#words * 32 <= number; this.#words++) this.#begin();
    const bits = this.#lastBits;
    const at = (number & PAGE_MASK) >>> 5;
    bits[at] = (bits[at] as number) | (1 << (number & 31));
    this.count++;
  }

  /** Starts an empty set as if `count` numbers up to this one were marked. Only greater ones may be asked about. */
  startAfter(number: number, count: number): void {
    this.count = count;
    for (; this.#pages.length < pageNumberOf(number); this.#words += PAGE_WORDS) this.#pages.push(undefined);
  }

  /** Frees memory. From then on only greater numbers may be asked about. */
  dropUpTo(number: number): void {
    this.#pages.fill(undefined, 0, Math.min(pageNumberOf(number), this.#pages.length - 1));
  }

  has(number: number): boolean {
    if (number >= this.#words * 32) return false;
    const { bits } = this.#pageOf(number);
    return (((bits[(number & PAGE_MASK) >>> 5] as number) >>> (number & 31)) & 1) === 1;
  }

  /** The number of marks up to and including this number. */
  upTo(number: number): number {
    if (number >= this.#words * 32) return this.count;
    const { before, bits, counts } = this.#pageOf(number);
    const at = (number & PAGE_MASK) >>> 5;
    return before + (counts[at] as number) + onesIn((bits[at] as number) << (31 - (number & 31)));
  }

  #pageOf(number: number): Page {
    return this.#pages[pageNumberOf(number)] as Page;
  }

  #begin(): void {
    const at = this.#words % PAGE_WORDS;
    if (at === 0) {
      const [bits, counts] = [new Uint32Array(PAGE_WORDS), new Uint16Array(PAGE_WORDS)];
      this.#lastBits = bits;
      this.#pages.push({ before: this.count, bits, counts });
    }
    const { before, counts } = this.#pages.at(-1) as Page;
    counts[at] = this.count - before;
  }
}

function pageNumberOf(number: number): number {
  return Math.floor(number / (PAGE_MASK + 1));
}

export function onesIn(word: number): number {
  const pairs = word - ((word >>> 1) & 0x5555_5555);
  const nibbles = (pairs & 0x3333_3333) + ((pairs >>> 2) & 0x3333_3333);
  return Math.imul((nibbles + (nibbles >>> 4)) & 0x0f0f_0f0f, 0x0101_0101) >>> 24;
}
