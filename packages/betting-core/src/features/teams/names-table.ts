// The names of teams, or of competitions. A row is one name. An alias is a row that points to another, so joining and
// parting change no fixture, and each undoes the other.
// A fixture stores only its participants' names, so raising a book rewrites none either.

import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";
import { fullKey, type NameKey } from "../../markets/name-keys.ts";
import type { Sport } from "../../markets/sport.ts";

export interface NameRecord {
  readonly id: number;
  readonly sport: Sport;
  readonly name: string;
  /** See `NameKey`. */
  readonly key: string;
  readonly group: string;
  /** The name is an alias of this row, which is never an alias itself. */
  readonly sameAs?: number;
  /** The name means this team only in that competition. */
  readonly onlyIn?: number;
  readonly shortName?: string;
  readonly colours?: readonly string[];
  /** Elo points that somebody has given the team. They count its matches up to `at`. */
  readonly rating?: { readonly points: number; readonly at: number };
}

export const TEAMS: TableDeclaration = { tag: 90, section: 70, digestPart: "games" };
export const COMPETITIONS: TableDeclaration = { tag: 91, section: 71, digestPart: "games" };
/** Its one row says up to which fixture all names are in the two tables. */
export const NAMED_FIXTURES: TableDeclaration = { tag: 92, section: 72, digestPart: "games" };

export const ALIASES_MAX = 32;
/** Beyond so many rows, new names get no team, and count as plain names. */
const NAMES_MAX = 1_000_000;

export class NamesTable extends RecordTable<NameRecord> {
  /** This grows with every change. No row is ever removed. */
  revision = 0;
  /** Both lists are in the order of ids, so that they do not depend on the order of changes. */
  readonly #byKey = new Map<string, number[]>();
  readonly #aliases = new Map<number, number[]>();

  /** All rows with this name: one for every competition, and those that were parted from it. */
  named(sport: Sport, name: NameKey): NameRecord[] {
    return this.#rows(this.#byKey.get(fullKey(sport, name)));
  }

  /** The row that has this name wherever no other does. It is older than those that were parted from it. */
  find(sport: Sport, name: NameKey): NameRecord | undefined {
    return this.named(sport, name)[0];
  }

  /** The row that stands for the team or competition of this id. */
  mainOf(id: number | undefined): NameRecord | undefined {
    const row = this.get(id ?? 0);
    return row?.sameAs === undefined ? row : this.get(row.sameAs);
  }

  aliasesOf({ id }: NameRecord): NameRecord[] {
    return this.#rows(this.#aliases.get(id));
  }

  hasRoomFor(rows: number): boolean {
    return this.count + rows <= NAMES_MAX;
  }

  /** @returns undefined if the table is full */
  add(row: Omit<NameRecord, "id">): NameRecord | undefined {
    if (!this.hasRoomFor(1)) return undefined;
    const record = { id: this.count + 1, ...row };
    this.put(record.id, record);
    return record;
  }

  override restore(id: number, row: NameRecord): void {
    const before = this.get(id);
    if (before === undefined) insert(this.#byKey, fullKey(row.sport, row), id);
    if (before?.sameAs !== undefined) {
      const others = this.#aliases.get(before.sameAs)?.filter((alias) => alias !== id);
      this.#aliases.set(before.sameAs, others ?? []);
    }
    if (row.sameAs !== undefined) insert(this.#aliases, row.sameAs, id);
    super.restore(id, row);
    this.revision++;
  }

  #rows(ids: readonly number[] = []): NameRecord[] {
    return ids.map((id) => this.get(id) as NameRecord);
  }
}

function insert<Key>(lists: Map<Key, number[]>, key: Key, id: number): void {
  lists.set(
    key,
    [...(lists.get(key) ?? []), id].sort((one, other) => one - other),
  );
}
