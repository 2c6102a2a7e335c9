// Finds out which payouts of a statement are cash-outs, because the ledger does not distinguish them. It reads sold
// bets, newest first, as far back as the statement goes. Later sales come from the personal stream.
import type { Answer, BetListing, Page, Transaction } from "@quorumbook/client";

export interface SoldBetsPorts {
  /** One page of own bets that were sold, newest first. */
  page(cursor: string | null): Promise<Answer<Page<BetListing>>>;
  /** Receives the bets that were read, with their log index. */
  take(bets: readonly BetListing[], asOf: number): void;
}

export class SoldBets {
  readonly #ports: SoldBetsPorts;
  #cursor: string | null = null;
  /** Sold bets from this number on are known. */
  #lowest = Number.POSITIVE_INFINITY;

  constructor(ports: SoldBetsPorts) {
    this.#ports = ports;
  }

  /** Reads pages until the sold bets of these rows are covered. The next call repeats a failed read. */
  async readFor(rows: readonly Transaction[]): Promise<void> {
    const paid = rows.filter((row) => row.cause === "payout").map((row) => row.betId ?? this.#lowest);
    const wanted = Math.min(this.#lowest, ...paid);
    while (this.#lowest > wanted) {
      const answer = await this.#ports.page(this.#cursor);
      if (!answer.ok) return;
      const { items, nextCursor } = answer.value;
      this.#ports.take(items, answer.index);
      this.#cursor = nextCursor;
      this.#lowest = nextCursor === null ? 0 : (items.at(-1)?.id ?? this.#lowest);
    }
  }
}
