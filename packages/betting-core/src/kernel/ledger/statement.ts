// An account's ledger, newest first, including rows that are not written yet.

import { type ComingRow, comingRows } from "../settlement/coming-rows.ts";
import type { PendingSettlement } from "../settlement/pending-settlements.ts";
import { placeOfRow } from "../settlement/settlement.ts";
import { accountNow } from "../settlement/unwritten-rows.ts";
import type { KernelState } from "../state.ts";

/** A statement is valid only until the next entry is applied. */
export class Statement {
  /** The account's newest row, written or reserved; 0 if it has none. */
  readonly newest: number;
  readonly #state: KernelState;
  readonly #account: number;
  /**
   * Each pending settlement's rows for this account, as a walk that continues from the first row that was asked for.
   */
  readonly #running = new Map<PendingSettlement, Generator<ComingRow>>();
  readonly #found = new Map<number, ComingRow>();

  constructor(state: KernelState, account: number) {
    this.#state = state;
    this.#account = account;
    this.newest = accountNow(state, account).seq;
  }

  /** The final form of an unwritten row or a summary row. */
  coming(row: number): ComingRow | undefined {
    const { settlements } = this.#state;
    const settlement = settlements.ofRow(row);
    if (settlement === undefined || this.#isWhole(settlement, row)) return undefined;
    const rows = this.#running.get(settlement) ?? this.#begin(settlement, row);
    for (let found = this.#found.get(row); ; found = this.#found.get(row)) {
      if (found !== undefined) return found;
      const { value, done } = rows.next();
      if (done === true || value.owed.row < row) return undefined;
      this.#found.set(value.owed.row, value);
    }
  }

  /** The account's row before one of its rows; 0 for none. */
  before(row: number): number {
    return this.coming(row)?.previous ?? this.#state.ledger.previous.get(row);
  }

  /** Whether it is a row of this account. */
  isOwn(row: number): boolean {
    const { ledger } = this.#state;
    return (
      row <= this.newest && (ledger.account.get(row) === this.#account || this.coming(row) !== undefined)
    );
  }

  /** Whether the row is written and is not a summary row. */
  #isWhole({ credited }: PendingSettlement, row: number): boolean {
    return this.#state.ledger.has(row) && credited.get(this.#account) !== row;
  }

  #begin(settlement: PendingSettlement, row: number): Generator<ComingRow> {
    const upTo = this.#state.order.betAt(settlement.game, placeOfRow(settlement, row));
    const rows = comingRows(this.#state, this.#account, settlement, upTo);
    this.#running.set(settlement, rows);
    return rows;
  }
}
