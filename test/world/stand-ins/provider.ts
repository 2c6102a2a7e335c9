import { createServer, type IncomingMessage } from "node:http";
import { json } from "node:stream/consumers";
import type { Payout } from "../../../examples/cashier/providers/plain.ts";
import { count } from "../counters.ts";
import { demand } from "../laws.ts";
import { Host } from "../runtime/host.ts";
import { world } from "../runtime/world.ts";

/** The payment provider of the example cashier. It knows no idempotency keys, so it would pay whatever it gets twice. */
export class Provider extends Host {
  readonly url = `http://${this.address}`;
  readonly payouts: Payout[] = [];
  readonly #rows = ["reference,type,amount,currency,customer,note"];
  /** When each withdrawal was asked for, by its amount. */
  readonly #askedAt = new Map<number, number>();
  readonly #holds = new Set<{ readonly since: number; readonly reason: string }>();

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

  /** Names a withdrawal that is about to be asked for. No two have the same amount. */
  nextAmount(): number {
    const amount = 1_000 + this.#askedAt.size;
    this.#askedAt.set(amount, world.now);
    if (this.#holds.size > 0) count("a withdrawal is asked for while payouts must wait");
    return amount;
  }

  /** Until the returned function is called, nothing may be paid that is asked for from now on. The cashier may have claimed the rest. */
  expectNoPayouts(reason: string): () => void {
    const hold = { since: world.now, reason };
    this.#holds.add(hold);
    return () => void this.#holds.delete(hold);
  }

  /** The operator has taken the risk. */
  liftHolds(): void {
    this.#holds.clear();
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
    for (const { since, reason } of this.#holds)
      demand(
        "held payouts",
        (this.#askedAt.get(amount) ?? 0) < since,
        `${lastingId} is paid while ${reason}`,
      );
    const isFirst = !this.payouts.some((paid) => paid.userId === userId && paid.amount === amount);
    demand("paid once", isFirst, `the withdrawal ${lastingId} is paid again`);
    const reference = this.move("withdrawal", userId, amount, lastingId);
    const payout = { reference, lastingId, userId, amount, state: "sent" } as const;
    this.payouts.push(payout);
    return payout;
  }
}
