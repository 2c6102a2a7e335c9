// The keys of archived deposits, withdrawals and cash-outs, 8 bytes each. A file of payments that is sent again after
// years must not pay twice.

import { DigestSum } from "../base/hash/digest-sum.ts";
import { countWhile } from "../base/numbers/count-while.ts";

/** Merging into a longer run would stop the book for more than a millisecond. */
const RUN_KEYS_MAX = 262_144;

/** The sorted keys of some segments. Replaced as a whole, never changed in place. */
export interface KeyRun {
  readonly from: number;
  readonly to: number;
  readonly keys: Float64Array;
}

/** 53 bits of a request's hash. With ten million old keys, one new key in a billion is refused as a conflict. */
export function shortKeyOf({ low, high }: { readonly low: number; readonly high: number }): number {
  return (high >>> 11) * 0x1_0000_0000 + (low >>> 0);
}

export class OldKeys {
  /** Oldest first. */
  readonly runs: KeyRun[] = [];
  readonly digest = new DigestSum();

  /** Adds the keys of a segment. @param keys in ascending order */
  add(segment: number, keys: Float64Array): void {
    if (keys.length === 0) return;
    this.#sum(keys);
    const last = this.runs.at(-1);
    if (last === undefined || last.keys.length + keys.length > RUN_KEYS_MAX) {
      this.runs.push({ from: segment, to: segment, keys });
    } else {
      this.runs[this.runs.length - 1] = { from: last.from, to: segment, keys: merged(last.keys, keys) };
    }
  }

  /** The run that has the key. */
  find(key: number): KeyRun | undefined {
    return this.runs.find(
      ({ keys }) => keys[countWhile(keys.length, (at) => (keys[at] as number) < key)] === key,
    );
  }

  rehash(): void {
    this.digest.reset();
    for (const { keys } of this.runs) this.#sum(keys);
  }

  /** Adds keys to the digest as they are, because they are hashes already. */
  #sum(keys: Float64Array): void {
    const { digest } = this;
    const words = new Int32Array(keys.buffer);
    for (let at = 0; at < words.length; at += 2) {
      digest.low = (digest.low + (words[at] as number)) | 0;
      digest.high = (digest.high + (words[at + 1] as number)) | 0;
    }
  }
}

function merged(long: Float64Array, short: Float64Array): Float64Array {
  const both = new Float64Array(long.length + short.length);
  let taken = 0;
  short.forEach((key, at) => {
    const smaller = countWhile(long.length, (place) => (long[place] as number) < key);
    both.set(long.subarray(taken, smaller), taken + at);
    both[smaller + at] = key;
    taken = smaller;
  });
  both.set(long.subarray(taken), taken + short.length);
  return both;
}
