// The digest of a table is the sum of its rows' hashes. Adding or removing a row is O(1), and their order does not
// matter.

import type { Image } from "../columns/image.ts";
import { type Hasher, hex32 } from "./hasher.ts";

/** Sum modulo 2^64, carried in two lanes of 32 bits that do not carry into each other. */
export class DigestSum {
  low = 0;
  high = 0;

  /** @param row the finished hash of a new row */
  add(row: Pick<Hasher, "low" | "high">): void {
    this.low = (this.low + row.low) | 0;
    this.high = (this.high + row.high) | 0;
  }

  /** @param row the finished hash of a row before it is changed or removed */
  remove(row: Pick<Hasher, "low" | "high">): void {
    this.low = (this.low - row.low) | 0;
    this.high = (this.high - row.high) | 0;
  }

  plus({ low, high }: DigestSum): DigestSum {
    const sum = new DigestSum();
    sum.low = (this.low + low) | 0;
    sum.high = (this.high + high) | 0;
    return sum;
  }

  reset(): void {
    this.low = 0;
    this.high = 0;
  }

  transfer(image: Image): void {
    this.low = image.value(this.low);
    this.high = image.value(this.high);
  }

  hex(): string {
    return hex32(this.high) + hex32(this.low);
  }
}
