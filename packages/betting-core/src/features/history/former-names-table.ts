// The names that fixtures had before they were renamed. A bet's leaf is made when it is needed, and must always name what
// the bettor saw.

import type { Sport } from "../../markets/sport.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";

export const FORMER_NAMES: TableDeclaration = { tag: 61, section: 41, digestPart: "games" };

export interface Names {
  readonly name: string;
  readonly participants: readonly string[];
  readonly sport?: Sport;
}

export interface EncodedNames {
  /** They hold as long as the fixture has this record. */
  readonly of: Names | undefined;
  readonly bytes: Uint8Array;
  /** That of a leaf with no other game. */
  readonly hash: Uint8Array;
}

/** Leaves before the place `until` have these names of the fixture. In a raised book, the oldest leaves have none at all. */
type Row = { readonly until: number } & (
  | { readonly fixture: number; readonly names: Names }
  | { readonly fixture?: undefined }
);

export class FormerNamesTable extends RecordTable<Row> {
  /** Leaves bind names from this place on. */
  namedFrom = 0;
  /** Caches each game's names as its leaves bind them. */
  readonly encoded = new Map<number, EncodedNames>();
  /** Oldest first. */
  readonly #byFixture = new Map<number, { readonly until: number; readonly names: Names }[]>();

  startAt(place: number): void {
    this.put(this.count + 1, { until: place });
  }

  /** Keeps the old names, if the new ones differ. @param until the place of the next leaf */
  keep(fixture: number, before: Names, after: Names, until: number): void {
    const { name, participants, sport } = before;
    const areSidesSame =
      participants === after.participants ||
      JSON.stringify(participants) === JSON.stringify(after.participants);
    if (areSidesSame && name === after.name && sport === after.sport) return;
    this.put(this.count + 1, { until, fixture, names: { name, participants, ...(sport && { sport }) } });
  }

  /** Returns undefined if the fixture still has the names that it had at that place. */
  at(fixture: number, place: number): Names | undefined {
    return this.#byFixture.get(fixture)?.find(({ until }) => place < until)?.names;
  }

  override restore(id: number, row: Row): void {
    super.restore(id, row);
    if (row.fixture === undefined) this.namedFrom = row.until;
    else if (this.#byFixture.has(row.fixture)) this.#byFixture.get(row.fixture)?.push(row);
    else this.#byFixture.set(row.fixture, [row]);
  }
}
