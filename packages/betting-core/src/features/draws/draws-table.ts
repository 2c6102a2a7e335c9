// Draws: what a game with a drawn result was opened with, and what has been revealed since.

import type { BookState } from "../../all-features/book-state.ts";
import { ObjectColumn } from "../../kernel/base/columns/object-column.ts";
import { DigestSum } from "../../kernel/base/hash/digest-sum.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { TAG } from "../../kernel/base/tags.ts";
import { Deadlines } from "../../kernel/games/deadlines.ts";
import { NONE } from "../../kernel/games/game-record.ts";
import type { StoredList } from "../../kernel/snapshot/stored-list.ts";

/** A draw's record is replaced as a whole, never changed in place. Its binary values are in hexadecimal digits. */
export interface DrawRecord {
  readonly game: number;
  /** SHA-256 of each party's seed. */
  readonly commitments: readonly string[];
  readonly revealBy: number;
  /** Each party's seed is null until it is revealed. */
  readonly seeds: readonly (string | null)[];
  /** The history when betting ended, null until then. */
  readonly closing: { readonly size: number; readonly root: string } | null;
}

export class DrawsTable {
  /** Rows are games; most have none. */
  readonly records = new ObjectColumn<DrawRecord>();
  readonly digest = new DigestSum();
  /** These are the draws whose betting has not ended. A voided one stays until the set is next walked. */
  readonly open = new Set<number>();

  readonly #commitments = new Set<string>();
  readonly #hasher: Hasher;

  constructor(hasher: Hasher) {
    this.#hasher = hasher;
  }

  get(game: number): DrawRecord | undefined {
    return this.records.get(game);
  }

  /** Whether any draw has that commitment, however long ago. */
  hasCommitment(commitment: string): boolean {
    return this.#commitments.has(commitment);
  }

  put(record: DrawRecord): void {
    const before = this.records.get(record.game);
    if (before !== undefined) this.digest.remove(this.#hash(before));
    this.restore(record);
    this.digest.add(this.#hash(record));
  }

  /** Stores a record without updating the digest. */
  restore(record: DrawRecord): void {
    this.records.set(record.game, record);
    if (record.closing === null) this.open.add(record.game);
    else this.open.delete(record.game);
    for (const commitment of record.commitments) this.#commitments.add(commitment);
  }

  /** @param games how many games the book has */
  rehash(games: number): void {
    this.digest.reset();
    for (let game = 1; game <= games; game++) {
      const record = this.records.get(game);
      if (record !== undefined) this.digest.add(this.#hash(record));
    }
  }

  #hash(record: DrawRecord): Hasher {
    return this.#hasher.start(TAG.draw).text(drawText(record)).finish();
  }
}

/** Writes the fields in a fixed order, so the text is the same on every replica and in snapshots. */
export function drawText({ game, commitments, revealBy, seeds, closing }: DrawRecord): string {
  return JSON.stringify({ game, commitments, revealBy, seeds, closing });
}

export function drawsList(state: BookState): StoredList {
  const { draws, games, revealing } = state;
  return {
    section: 8,
    digestPart: "draws",
    digest: () => draws.digest,
    freeze() {
      const rows = draws.records.freeze();
      return {
        count: games.count,
        row: (game) => (rows(game) === undefined ? undefined : drawText(rows(game)!)),
      };
    },
    restore(text) {
      const draw = JSON.parse(text) as DrawRecord;
      draws.restore(draw);
      revealing.watch(draw.game);
    },
    rehash: () => draws.rehash(games.count),
  };
}

/** Each open draw has a deadline: the time by which its seeds must be revealed. */
export function revealDeadlines({ games, draws }: Pick<BookState, "games" | "draws">): Deadlines {
  return new Deadlines((id) =>
    !games.isArchived(id) && games.get(id)?.result === null ? (draws.get(id)?.revealBy ?? NONE) : NONE,
  );
}
