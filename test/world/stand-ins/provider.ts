import { createServer, type IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import type { Payout } from "../../../examples/cashier/providers/plain.ts";
import { demand } from "../laws.ts";
import { Host } from "../runtime/host.ts";

/** The payment provider of the example cashier. It knows no idempotency keys, so it would pay whatever it gets twice. */
export class Provider extends Host {
  readonly url = `http://${this.address}`;
  readonly payouts: Payout[] = [];
  readonly #rows = ["reference,type,amount,currency,customer,note"];

  constructor() {
    super("provider");
    this.spawn("provider", () =>
      createServer((request, response) => {
        void this.#answer(request).then((answer) => response.end(JSON.stringify(answer)));
      }).listen(80),
    );
  }

  /** All movements so far, as CSV. */
  get statement(): string {
    return `${this.#rows.join("\n")}\n`;
  }

  /** Adds a row to the statement, and returns its reference. */
  move(type: "deposit" | "withdrawal", userId: string, amount: number, lastingId = ""): string {
    const reference = `tx_${this.#rows.length}`;
    const signed = (type === "deposit" ? amount : -amount) / 100;
    this.#rows.push([reference, type, signed.toFixed(2), "EUR", `id:${userId}`, lastingId].join());
    return reference;
  }

  async #answer(request: IncomingMessage): Promise<object> {
    if (request.method === "GET")
      return { items: this.payouts.filter(({ lastingId }) => request.url?.endsWith(`=${lastingId}`)) };
    const { lastingId, userId, amount } = (await json(request)) as Payout;
    // No customer asks for the same amount twice.
    const isFirst = !this.payouts.some((paid) => paid.userId === userId && paid.amount === amount);
    demand("paid once", isFirst, `the withdrawal ${lastingId} is paid again`);
    const reference = this.move("withdrawal", userId, amount, lastingId);
    const payout = { reference, lastingId, userId, amount, state: "sent" } as const;
    this.payouts.push(payout);
    return payout;
  }
}
