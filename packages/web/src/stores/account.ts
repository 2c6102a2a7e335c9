// The signed-in user's money. Balances arrive over several ways in no certain order; `seq` says which one is newest.
import { type ReadonlySignal, signal } from "@preact/signals";

export interface Money {
  readonly balance: number;
  /** Sum of the stakes of open bets. */
  readonly openStake: number;
}

export class AccountStore {
  readonly #money = signal<Money | null>(null);
  /** Null until the first balance arrived, and for guests. */
  readonly money: ReadonlySignal<Money | null> = this.#money;
  #balanceSeq = -1;
  /** Answers to writes have only the balance, so the open stake may have an older seq. */
  #openStakeSeq = -1;
  /** A lost bet lowers the open stake and moves no money, so `seq` stays. Then the log index decides. */
  #openStakeIndex = 0;

  /** Stores a balance if it is newer than the current one. @param asOf its log index */
  apply(change: { balance: number; seq: number; openStake?: number }, asOf = 0): void {
    const before = this.#money.peek() ?? { balance: 0, openStake: 0 };
    let { balance, openStake } = before;
    if (change.seq > this.#balanceSeq) {
      this.#balanceSeq = change.seq;
      balance = change.balance;
    }
    const isLater = change.seq === this.#openStakeSeq && asOf > this.#openStakeIndex;
    if (change.openStake !== undefined && (change.seq > this.#openStakeSeq || isLater)) {
      this.#openStakeIndex = asOf;
      this.#openStakeSeq = change.seq;
      openStake = change.openStake;
    }
    if (this.#money.peek() && balance === before.balance && openStake === before.openStake) return;
    this.#money.value = { balance, openStake };
  }

  /** Another user, or none. */
  clear(): void {
    this.#balanceSeq = -1;
    this.#openStakeSeq = -1;
    this.#money.value = null;
  }
}
