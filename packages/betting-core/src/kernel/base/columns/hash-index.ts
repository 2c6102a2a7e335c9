// An index from 32-bit hashes to row numbers.

import type { Steps } from "../steps.ts";

/**
 * Each shard grows by itself, so that no insertion stops the book for long. More shards would be slower: a typed array
 * takes three cache lines before its first value, and those of 256 shards stay in the cache.
 */
const SHARD_BITS = 8;
const SHARDS = 1 << SHARD_BITS;
const SHARD_HOMES_MIN = 8;
/** A shard has this many spare places after its last home. A run that fills them makes the shard grow. */
const SPILL_MAX = 64;

/**
 * A shard grows by a quarter when it is 86 % full, so a value takes 10.4 bytes on average. In a fuller shard, an insertion would
 * shift runs of 50 places. Growing is one sequential copy.
 */
const GROWTH = 5 / 4;
const USED_MAX = 0.86;
/** A bulk change prefetches the places of this many values at once. */
const BULK = 64;

/**
 * A place is two words: the lower 32 bits of the value, and a tag. The tag holds the lower 22 bits of the hash and the
 * upper 10 bits of the value. Places are sorted by hash, so a search stops at the first greater one and seldom reads a
 * row.
 */
const WORDS = 2;
const LINE_WORDS = 16;
const UPPER_BITS = 10;
const UPPER_VALUE: number = (1 << UPPER_BITS) - 1;
const UPPER_SCALE = 0x1_0000_0000;
const TAG_SHARE = (1 << UPPER_BITS) / UPPER_SCALE;

/** Checks a value whose hash matches. */
export interface Match {
  matches(value: number): boolean;
}

/** Receives a value with its hash. */
type Take = (hash: number, value: number) => void;

/**
 * Finds a value, such as a row number, by a 32-bit hash. It takes about ten bytes a value, and stores no keys. Hashes
 * can collide, so `find` asks the caller's `Match` to compare the real key.
 *
 * The upper bits of a hash choose a shard, and the lower bits choose a home in it: the place where a search begins. A
 * value whose home is taken stands in a later place. Places in use that follow each other form a run.
 *
 * - A shard is sorted by hash, and no empty place lies between a value and its home.
 * - Searches do not wrap around. The last place of a shard is always empty, and ends them.
 * - A value is 1 … 2^42 − 1, because 0 marks an empty place.
 * - The index is derived from the rows and never stored. Users must not choose the hashes: see scatter.ts.
 */
export class HashIndex {
  readonly #shards: (Uint32Array | undefined)[] = Array.from({ length: SHARDS });
  readonly #used = new Uint32Array(SHARDS);
  /** Receives prefetched values, which have no meaning. */
  ahead = 0;

  /** Fills an empty index in bulk. @param count about how many values the list has */
  *fill(count: number, list: (take: Take) => Steps): Steps {
    for (let shard = 0; shard < SHARDS; shard++) {
      this.#shards[shard] = emptyShard(homesAbove(count / SHARDS / USED_MAX, shard));
      yield;
    }
    const { take, flush } = this.#batch("insert");
    yield* list(take);
    flush();
  }

  /** Inserts or removes many values, with prefetching. The list must not search the index. */
  inBulk(change: "insert" | "remove", list: (take: Take) => void): void {
    const { take, flush } = this.#batch(change);
    list(take);
    flush();
  }

  #batch(change: "insert" | "remove"): { readonly take: Take; readonly flush: () => void } {
    const [hashes, values] = [new Int32Array(BULK), new Float64Array(BULK)];
    let waiting = 0;
    const flush = (): void => {
      this.touch(hashes, waiting);
      for (let at = 0; at < waiting; at++) {
        if (change === "insert") this.insert(hashes[at] as number, values[at] as number);
        else this.remove(hashes[at] as number, values[at] as number);
      }
      waiting = 0;
    };
    const take: Take = (hash, value) => {
      hashes[waiting] = hash;
      values[waiting] = value;
      if (++waiting === BULK) flush();
    };
    return { take, flush };
  }

  /** @returns the value that matches, or 0 */
  find(hash: number, sought: Match): number {
    const places = this.#shards[shardOf(hash)];
    if (places === undefined) return 0;
    const tag = tagOf(hash, 0);
    for (let place = homeOf(tag, homesOf(places)); ; place += WORDS) {
      const found = places[place + 1] as number;
      if (found < tag) {
        if (isEmpty(places, place)) return 0;
        continue;
      }
      const upper = found - tag;
      const value = (places[place] as number) + upper * UPPER_SCALE;
      if (upper > UPPER_VALUE || value === 0) return 0;
      if (sought.matches(value)) return value;
    }
  }

  /** Prefetches the places of hashes. */
  touch(hashes: Int32Array, count: number): void {
    const shards = this.#shards;
    let read = 0;
    for (let at = 0; at < count; at++) {
      const hash = hashes[at] as number;
      const places = shards[shardOf(hash)];
      if (places === undefined) continue;
      const home = homeOf(tagOf(hash, 0), homesOf(places));
      // An insertion shifts the rest of its run, which often reaches into the next cache lines.
      read ^=
        (places[home] as number) ^ (places[home + LINE_WORDS] ?? 0) ^ (places[home + 2 * LINE_WORDS] ?? 0);
    }
    // The value is stored so that the engine does not optimize the reads away.
    this.ahead = read;
  }

  /** @param value 1 … 2^42 − 1, not yet in the index; 0 is an empty place */
  insert(hash: number, value: number): void {
    const shard = shardOf(hash);
    const places = (this.#shards[shard] ??= emptyShard(SHARD_HOMES_MIN));
    const used = (this.#used[shard] as number) + 1;
    this.#used[shard] = used;
    const end = put(places, value, tagOf(hash, value));
    // The last place must stay empty, because it ends every search.
    if (end === places.length || used > homesOf(places) * USED_MAX)
      this.#shards[shard] = grown(places, shard);
  }

  /** Takes the value out; those that it displaced move back, so that no tombstones pile up. */
  remove(hash: number, value: number): void {
    const shard = shardOf(hash);
    const places = this.#shards[shard];
    if (places === undefined) return;
    const homes = homesOf(places);
    const tag = tagOf(hash, value);
    let place = homeOf(tag, homes);
    while (places[place] !== value >>> 0 || places[place + 1] !== tag) {
      if (isEmpty(places, place)) return;
      place += WORDS;
    }
    let end = place + WORDS;
    while (!isEmpty(places, end) && homeOf(places[end + 1] as number, homes) < end) end += WORDS;
    places.copyWithin(place, place + WORDS, end);
    places.fill(0, end - WORDS, end);
    this.#used[shard] = (this.#used[shard] as number) - 1;
  }
}

function emptyShard(homes: number): Uint32Array {
  return new Uint32Array((homes + Math.min(homes, SPILL_MAX)) * WORDS);
}

function homesOf(places: Uint32Array): number {
  const count = places.length >>> 1;
  return Math.max(count - SPILL_MAX, count >>> 1);
}

/** The shard's next size. Each has its own steps, so that the shards do not all grow at the same time. */
function homesAbove(homes: number, shard: number): number {
  let size = SHARD_HOMES_MIN * (1 + ((GROWTH - 1) * shard) / SHARDS);
  while (Math.floor(size) <= homes) size *= GROWTH;
  return Math.floor(size);
}

/** Copies the entries into a larger shard whose last place stays empty. */
function grown(places: Uint32Array, shard: number): Uint32Array {
  for (let homes = homesOf(places); ;) {
    homes = homesAbove(homes, shard);
    const larger = emptyShard(homes);
    let next = 0;
    for (let place = 0; place < places.length; place += WORDS) {
      if (isEmpty(places, place)) continue;
      const tag = places[place + 1] as number;
      next = Math.max(next, homeOf(tag, homes));
      larger[next] = places[place] as number;
      larger[next + 1] = tag;
      next += WORDS;
    }
    if (next < larger.length) return larger;
  }
}

/** Inserts in the order of the tags, and shifts the rest of the run by one place. @returns where the run now ends */
function put(places: Uint32Array, value: number, tag: number): number {
  let place = homeOf(tag, homesOf(places));
  while (!isEmpty(places, place) && (places[place + 1] as number) <= tag) place += WORDS;
  for (let low = value | 0, high = tag | 0; (low | high) !== 0; place += WORDS) {
    const nextLow = (places[place] as number) | 0;
    const nextHigh = (places[place + 1] as number) | 0;
    places[place] = low;
    places[place + 1] = high;
    low = nextLow;
    high = nextHigh;
  }
  return place;
}

function isEmpty(places: Uint32Array, place: number): boolean {
  return places[place] === 0 && ((places[place + 1] as number) & UPPER_VALUE) === 0;
}

/** The upper bits choose the shard, the lower ones the place in it. */
function shardOf(hash: number): number {
  return hash >>> (32 - SHARD_BITS);
}

function tagOf(hash: number, value: number): number {
  return ((hash << UPPER_BITS) | (value / UPPER_SCALE)) >>> 0;
}

/** Scales the hash to the number of homes, so that a shard can have any length. */
function homeOf(tag: number, homes: number): number {
  return (((tag >>> UPPER_BITS) * (homes * TAG_SHARE)) | 0) * WORDS;
}
