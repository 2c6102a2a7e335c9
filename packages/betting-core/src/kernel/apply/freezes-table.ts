// What is frozen, because an entry that worked on it could not be applied. The list is empty in a healthy book, so every
// question begins with `isEmpty`.

import type { Hasher } from "../base/hash/hasher.ts";
import type { UserId } from "../base/units.ts";
import type { GameRecord } from "../games/game-record.ts";
import { RecordTable } from "../snapshot/record-table.ts";

/** A `match` is a fixture with all its markets, and a `market` is a game without a fixture. */
export type NumberedKind = "match" | "market" | "multiple" | "payment" | "feed";

/** The book's own work that belongs to no single match, bet or customer. */
export type Task = "tick" | "settlements" | "seasons" | "teams" | "history" | "keys";

/** What a freeze covers. This is an open list: a release may add to it. */
export type FrozenSubject =
  | { readonly kind: NumberedKind; readonly id: number }
  | { readonly kind: "account"; readonly userId: UserId }
  /** The import of a match that the book does not have yet. */
  | { readonly kind: "import"; readonly ref: string }
  /** The task is left undone. Nobody knows what depends on it, so bets and payouts stop. */
  | { readonly kind: "task"; readonly task: Task }
  /** The entry had no subject, so bets and payouts stop. */
  | { readonly kind: "book" }
  /** The money does not add up, so payouts stop. */
  | { readonly kind: "payouts" };

/** What the kernel reads of a freeze. The feature `freezes` writes the rows. */
export interface Frozen {
  readonly subject: FrozenSubject;
}

export function nameOf(subject: FrozenSubject): string {
  return Object.values(subject).join(" ");
}

const NONE: readonly never[] = [];
const SUBJECTS_MAX = 500;

/** It has one row, with the whole list. */
export class FreezesTable<Row extends Frozen = Frozen> extends RecordTable<readonly Row[]> {
  isEmpty = true;
  /** Too much is frozen. Bets and payouts stop, and so does whatever could add to the list again and again. */
  isFull = false;
  stopsBets = false;
  stopsPayouts = false;
  #names = new Set<string>();

  constructor(hasher: Hasher) {
    super(hasher, { tag: 130, section: 130, digestPart: "audit" });
  }

  get all(): readonly Row[] {
    return this.get(1) ?? NONE;
  }

  replace(freezes: readonly Row[]): void {
    if (freezes.length > 0) return this.put(1, freezes);
    this.remove(1);
    this.#index(NONE);
  }

  override restore(row: number, freezes: readonly Row[]): void {
    super.restore(row, freezes);
    this.#index(freezes);
  }

  has(subject: FrozenSubject): boolean {
    return !this.isEmpty && this.#names.has(nameOf(subject));
  }

  hasId(kind: NumberedKind, id: number): boolean {
    return !this.isEmpty && this.has({ kind, id });
  }

  hasTask(task: Task): boolean {
    return !this.isEmpty && this.has({ kind: "task", task });
  }

  hasGame(game: GameRecord): boolean {
    return !this.isEmpty && this.has(subjectOfGame(game));
  }

  idsOf(kind: NumberedKind): number[] {
    const ids = this.all.flatMap(({ subject }) => (subject.kind === kind ? [subject.id] : []));
    return [...new Set(ids)];
  }

  #index(freezes: readonly Row[]): void {
    const kinds = new Set(freezes.map(({ subject }) => subject.kind));
    this.#names = new Set(freezes.map(({ subject }) => nameOf(subject)));
    this.isEmpty = freezes.length === 0;
    this.isFull = this.#names.size >= SUBJECTS_MAX;
    this.stopsBets = this.isFull || kinds.has("book") || kinds.has("task");
    this.stopsPayouts = this.stopsBets || kinds.has("payouts");
  }
}

export function subjectOfGame({ trading, text }: GameRecord): FrozenSubject {
  return trading === null || trading.fixture === 0
    ? { kind: "market", id: text.id }
    : { kind: "match", id: trading.fixture };
}
