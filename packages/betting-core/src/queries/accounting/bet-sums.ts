// The sums of the bets whose later ledger rows a backward walk has passed, but not yet their stake. They lie outside the
// heap, in pages by id. When there are too many, the lowest ids are dropped, because the walk needs them last.

import { BET, BET_STATUSES } from "../../kernel/base/codes.ts";
import type { BetStatus } from "../../kernel/views.ts";

export interface Sums {
  readonly isOfMonth: boolean;
  /** The time of the newest row. */
  readonly at: number;
  status: BetStatus | undefined;
  openStake: number;
  paid: number;
  result: number;
}

const PAGE_BETS = 256;
/** `FLAGS` is 0 for a bet without sums. Otherwise it is 1, plus 2 for `isOfMonth`, plus 4 × (the status's code + 1). */
const [FLAGS, AT, OPEN_STAKE, PAID, RESULT, FIELDS] = [0, 1, 2, 3, 4, 5];

export class BetSums {
  /** Bets below this id have lost their sums, and get none until it is reset. */
  floor = 0;
  /** The lowest id that the month has touched and whose stake is still ahead. */
  wanted: number | undefined;
  readonly #pages = new Map<number, Float64Array>();
  readonly #pagesMax: number;

  constructor(betsMax: number) {
    this.#pagesMax = Math.ceil(betsMax / PAGE_BETS);
  }

  get(id: number): Sums | undefined {
    const [page, at] = [this.#pages.get(Math.floor(id / PAGE_BETS)), (id % PAGE_BETS) * FIELDS];
    const flags = page?.[at + FLAGS] ?? 0;
    if (page === undefined || flags === 0) return undefined;
    return {
      isOfMonth: (flags & 2) !== 0,
      at: page[at + AT]!,
      status: flags < 4 ? undefined : BET_STATUSES[(flags >> 2) - 1],
      openStake: page[at + OPEN_STAKE]!,
      paid: page[at + PAID]!,
      result: page[at + RESULT]!,
    };
  }

  set(id: number, { isOfMonth, at, status, openStake, paid, result }: Sums): void {
    const [pages, number] = [this.#pages, Math.floor(id / PAGE_BETS)];
    if (!pages.has(number)) pages.set(number, new Float64Array(PAGE_BETS * FIELDS));
    const flags = 1 + 2 * Number(isOfMonth) + (status === undefined ? 0 : 4 * (BET[status] + 1));
    pages.get(number)!.set([flags, at, openStake, paid, result], (id % PAGE_BETS) * FIELDS);
    if (pages.size <= this.#pagesMax) return;
    const lowest = Math.min(...pages.keys());
    pages.delete(lowest);
    this.floor = (lowest + 1) * PAGE_BETS;
  }

  /** Call it at each stake. Stakes come by descending id. */
  finish(id: number): void {
    if (id === this.wanted) this.wanted = undefined;
    if (id % PAGE_BETS === 0) this.#pages.delete(id / PAGE_BETS);
  }
}
