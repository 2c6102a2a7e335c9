// Staff disable an account whose password has leaked, so whoever pays its withdrawal must know. Only auth-server does.
import type { HoldCause, PaymentView } from "@quorumbook/betting-core";
import { causeOfHolder, payoutHoldsOf } from "@quorumbook/betting-core/internal";
import { disabledAmong } from "../../security/listed-users.ts";
import type { SiteServices } from "../../services/site-services.ts";
import { cashierPaymentAnswer } from "./answers.ts";
import { isWaitingWithdrawal } from "./payout-hold.ts";
import type { PaymentAnswer } from "./schemas.ts";

/** Payouts go on while auth-server is away. After a failure, requests do not wait for it during this time. */
const PAUSE_MS = 5_000;
const KNOWN_MAX = 10_000;

export class DisabledPayees {
  readonly #services: Pick<SiteServices, "machine" | "postToAuth" | "protections">;
  /** What auth-server has said last about each of them. */
  readonly #known = new Set<string>();
  #failedAt = -Infinity;

  constructor(services: Pick<SiteServices, "machine" | "postToAuth" | "protections">) {
    this.#services = services;
  }

  has(userId: string): boolean {
    return this.#known.has(userId);
  }

  /** The hold that a withdrawal is under, or is about to be put under. */
  holdOf({ id, userId, claim, holds: standing }: PaymentView): HoldCause | undefined {
    if (standing !== undefined) return standing[0]?.cause;
    const holds = payoutHoldsOf(this.#services.machine.book);
    if ((claim?.by ?? "restore") === "restore") return holds.due(id, this.has(userId));
    return claim?.reference === undefined ? causeOfHolder(holds.holder(id)) : undefined;
  }

  /** A payment as a cashier sees it. */
  readonly answer = (payment: PaymentView): PaymentAnswer => {
    const answer = cashierPaymentAnswer(payment);
    if (!isWaitingWithdrawal(payment)) return answer;
    const heldFor = this.holdOf(payment);
    const waitsFor = this.#services.protections.whyHeld(payment);
    const holder =
      payment.claim?.by === "person" && payoutHoldsOf(this.#services.machine.book).holder(payment.id);
    return {
      ...answer,
      ...(this.has(payment.userId) && { customerDisabled: true }),
      ...(heldFor !== undefined && { heldFor }),
      ...(waitsFor !== undefined && { waitsFor }),
      ...(holder && causeOfHolder(holder) === undefined && { claimedBy: holder }),
    };
  };

  /** Asks about the owners of the waiting withdrawals, and then continues. Without any, it stays synchronous. */
  after<Result>(
    payments: readonly (PaymentView | undefined)[],
    proceed: () => Result | Promise<Result>,
  ): Result | Promise<Result> {
    const payees = new Set(
      payments.flatMap((each) => (each && isWaitingWithdrawal(each) ? each.userId : [])),
    );
    if (payees.size === 0 || performance.now() - this.#failedAt < PAUSE_MS) return proceed();
    return this.#ask([...payees]).then(proceed);
  }

  async isDisabled(userId: string): Promise<boolean> {
    if (performance.now() - this.#failedAt >= PAUSE_MS) await this.#ask([userId]);
    return this.has(userId);
  }

  async #ask(payees: readonly string[]): Promise<void> {
    try {
      const disabled = new Set<string>(await disabledAmong(this.#services.postToAuth, payees));
      if (this.#known.size > KNOWN_MAX) this.#known.clear();
      for (const userId of payees)
        if (disabled.has(userId)) this.#known.add(userId);
        else this.#known.delete(userId);
    } catch {
      this.#failedAt = performance.now();
    }
  }
}
