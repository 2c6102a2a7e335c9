import { writeU32, writeU64 } from "../encoding/bytes.ts";
import { assertInvariant } from "../errors.ts";
import type { Run } from "../core/run.ts";
import { writeRun } from "../encoding/run-codec.ts";

/** Writes the fields of a message one after another, into a buffer that is large enough. */
export class WireWriter {
  readonly #into: Buffer;
  #at = 0;

  constructor(size: number) {
    this.#into = Buffer.allocUnsafe(size);
  }

  u8(value: number): void {
    this.#into[this.#at] = value;
    this.#at += 1;
  }

  flag(value: boolean): void {
    this.u8(value ? 1 : 0);
  }

  u32(value: number): void {
    writeU32(this.#into, value, this.#at);
    this.#at += 4;
  }

  u64(value: number): void {
    writeU64(this.#into, value, this.#at);
    this.#at += 8;
  }

  u64s(...values: readonly number[]): void {
    for (const value of values) this.u64(value);
  }

  bytes(value: Uint8Array): void {
    this.u32(value.length);
    this.#into.set(value, this.#at);
    this.#at += value.length;
  }

  run(run: Run): void {
    this.#at = writeRun(this.#into, this.#at, run);
  }

  done(): Uint8Array {
    assertInvariant(this.#at <= this.#into.length, "a message fits its calculated size", {
      bytes: this.#at,
      expected: this.#into.length,
    });
    return this.#into.subarray(0, this.#at);
  }
}
