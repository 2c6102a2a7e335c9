// The references of all confirmed payments, also of those in the archive. A provider may send an old message again after
// years, and it must not move money twice. The table keeps 64 bits of each reference, and the id of its payment.

import { HashIndex } from "../../base/columns/hash-index.ts";
import type { Hasher } from "../../base/hash/hasher.ts";
import { RecordTable } from "../../state/tables/record-table.ts";

/** Each reference has three cells: the two words of its hash, and the id. */
const CELLS = 3;
const REFERENCES_PER_ROW = 32;

export class ReferencesTable extends RecordTable<readonly number[]> {
  /** The index finds a reference's place in the table, counted from 1. */
  readonly #index = new HashIndex();
  readonly #hasher: Hasher;
  #count = 0;

  constructor(hasher: Hasher) {
    super(hasher, { tag: 45, section: 25, digestPart: "ledger" });
    this.#hasher = hasher;
  }

  /** @returns the id of the payment that has the reference, or 0 */
  find(reference: string): number {
    const { low, high } = this.#hashOf(reference);
    const found = this.#index.find(low, {
      matches: (place) => this.#cell(place, 0) === low && this.#cell(place, 1) === high,
    });
    return found === 0 ? 0 : this.#cell(found, 2);
  }

  add(reference: string, payment: number): void {
    const { low, high } = this.#hashOf(reference);
    const row = Math.floor(this.#count / REFERENCES_PER_ROW) + 1;
    this.put(row, [...(this.get(row) ?? []), low, high, payment]);
  }

  override restore(row: number, cells: readonly number[]): void {
    const known = this.get(row)?.length ?? 0;
    super.restore(row, cells);
    for (let at = known; at < cells.length; at += CELLS)
      this.#index.insert(cells[at] as number, ++this.#count);
  }

  #cell(place: number, cell: number): number {
    const cells = this.get(Math.ceil(place / REFERENCES_PER_ROW)) as readonly number[];
    return cells[((place - 1) % REFERENCES_PER_ROW) * CELLS + cell] as number;
  }

  #hashOf(reference: string): Hasher {
    return this.#hasher.start(this.declaration.tag).text(reference).finish();
  }
}
