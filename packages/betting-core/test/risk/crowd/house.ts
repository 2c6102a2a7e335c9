// An operator's book, with the leader and the cashier that keep it running.

import { type Applied, type Command, unixMillis, userId } from "../../../src/index.ts";
import { Desk, type Fields, reason } from "../../contract/desk.ts";

export type Rules = Omit<Fields<"setRules">, "reason">;

/** Those of `init --kind operator` that decide about a bet or a cash-out. */
export const RECOMMENDED: Rules = {
  payments: "cashier",
  welcome: { amount: 0, stakeFirst: true },
  refuseImplausibleOdds: true,
  pendingMoney: true,
  linkAccounts: true,
  risk: {},
  inPlay: {},
};

/** A new book has this much. */
const [BANKROLL, FUND] = [100_000_000, 20_000_000];

export class House extends Desk {
  /** Called with each entry's result. */
  onApplied: (applied: Applied) => void = () => undefined;

  constructor(rules: Rules, version?: number) {
    super({ rules, openingBankroll: BANKROLL, ...(version !== undefined && { version }) });
    this.accept("fundMultiples", { amount: FUND, reason });
  }

  override apply(sent: Command): Applied {
    const applied = super.apply(sent);
    this.onApplied(applied);
    return applied;
  }

  /** Moves the clock, and logs the ticks and the model's prices that are due by then. */
  passTo(at: number): void {
    do this.tick(at);
    while (this.book.tickDue(unixMillis(at)));
    for (const prices of this.book.modelPrices(unixMillis(at))) this.apply(prices);
  }

  /** A customer who lacks that stake pays in twice as much, and 50.00 at least. */
  fund(actor: string, stake: number): void {
    const account = this.book.account(userId(actor));
    if (account === undefined) this.accept("openAccount", { actor });
    else if (account.balance >= stake) return;
    const deposit = { kind: "deposit", amount: Math.max(5_000, 2 * stake) };
    this.accept("enterPayment", { userId: actor, ...deposit, reference: `in-${this.book.index}` });
  }

  pay(paymentId: number): void {
    this.accept("confirmPayment", { paymentId, reference: `out-${paymentId}` });
  }
}
