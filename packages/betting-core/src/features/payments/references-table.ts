// The references of all confirmed payments, also of those in the archive. A provider may send an old message again after
// years, and it must not move money twice. The table keeps 64 bits of each reference, and the id of its payment.

import { type Layout, text, WORD_MAX } from "../../kernel/base/bytes/layout.ts";
import { HashIndex } from "../../kernel/base/columns/hash-index.ts";
import type { Hasher } from "../../kernel/base/hash/hasher.ts";
import { invalid } from "../../kernel/base/rejected.ts";
import type { Rejection } from "../../kernel/base/rejections.ts";
import { SINCE } from "../../kernel/base/versions.ts";
import { isIntegerIn } from "../../kernel/pricing/parameters.ts";
import { RecordTable, type TableDeclaration } from "../../kernel/snapshot/record-table.ts";

/** Each reference has three cells: the two words of its hash, and the id. */
const CELLS = 3;
const REFERENCES_PER_ROW = 32;
/** Stripe's ids may be this long. */
const REFERENCE_MAX = 255;
const SHORT_REFERENCE_MAX = 64;

export const REFERENCES: TableDeclaration = { tag: 45, section: 25, digestPart: "ledger", isPacked: true };
/** A second table has the lasting ids and references of the payments that were entered again after a restore. */
export const RECOVERED: TableDeclaration = { tag: 101, section: 81, digestPart: "ledger" };

/** A character may have two units. An older node reads no more than a word. */
export const providerReference: Layout<string> = {
  ...text(2 * REFERENCE_MAX),
  needs: (reference) => (reference.length > WORD_MAX ? SINCE.longReferences : 1),
};

export function referenceFault(version: number, path: string, reference: string): Rejection | undefined {
  const most = version >= SINCE.longReferences ? REFERENCE_MAX : SHORT_REFERENCE_MAX;
  return isIntegerIn(Array.from(reference).length, 1, most)
    ? undefined
    : invalid(path, `must have 1 to ${most} characters`);
}

export class ReferencesTable extends RecordTable<readonly number[]> {
  /** The index finds a reference's place in the table, counted from 1. */
  readonly #index = new HashIndex();
  readonly #hasher: Hasher;
  #count = 0;

  constructor(hasher: Hasher, declaration: TableDeclaration) {
    super(hasher, declaration);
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
