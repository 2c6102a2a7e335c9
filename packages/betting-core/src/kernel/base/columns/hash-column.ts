// Rows of SHA-256 values: eight columns of words, so that they are paged, frozen and restored like everything else.

import { HASH_WORDS, type HashWords } from "../hash/sha256.ts";
import { FixedColumn } from "./fixed-column.ts";

export class HashColumn {
  readonly words: readonly FixedColumn[] = Array.from(
    { length: HASH_WORDS },
    () => new FixedColumn(Int32Array),
  );

  /** The value of a row that was set. @param value receives it */
  get(row: number, value: HashWords = new Int32Array(HASH_WORDS)): HashWords {
    for (let word = 0; word < HASH_WORDS; word++) value[word] = this.words[word]?.get(row) ?? 0;
    return value;
  }

  set(row: number, value: HashWords): void {
    for (let word = 0; word < HASH_WORDS; word++) this.words[word]?.set(row, value[word] as number);
  }
}
