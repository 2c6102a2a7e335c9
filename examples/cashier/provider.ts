// The provider's side. Replace the two calls and the events with those of your provider.
import { addressOf, type Payment } from "quorumbook/client";

const ANSWER_MS = 10_000;

/** What the provider's webhooks say. They may come late, twice and in any order. */
export interface ProviderEvent {
  readonly type:
    | "deposit.arrived"
    | "deposit.failed"
    | "deposit.chargedBack"
    | "payout.sent"
    | "payout.failed";
  readonly data: {
    /** The provider's own id of this movement of money. */
    readonly reference: string;
    /** The next three are those of the cashier's request. */
    readonly bookId: string;
    readonly paymentId: number;
    readonly userId: string;
    readonly amount: number;
    readonly reason?: string;
  };
}

export class Provider {
  readonly #url: string;
  readonly #bookId: string;

  constructor(url: string, bookId: string) {
    this.#url = url;
    this.#bookId = bookId;
  }

  /** @returns the page on which the customer pays */
  async startDeposit(payment: Payment): Promise<string> {
    return ((await this.#post("/deposits", payment)) as { url: string }).url;
  }

  async payOut(payment: Payment): Promise<void> {
    await this.#post("/payouts", payment);
  }

  /** The idempotency key makes the provider act once, however often the cashier asks. */
  async #post(path: string, { id: paymentId, userId, amount }: Payment): Promise<unknown> {
    const response = await fetch(addressOf(this.#url, path), {
      method: "POST",
      headers: { "content-type": "application/json", "idempotency-key": `${this.#bookId}-${paymentId}` },
      body: JSON.stringify({ bookId: this.#bookId, paymentId, userId, amount }),
      signal: AbortSignal.timeout(ANSWER_MS),
    });
    if (!response.ok) throw new Error(`the provider answers ${response.status}`);
    return await response.json();
  }
}
