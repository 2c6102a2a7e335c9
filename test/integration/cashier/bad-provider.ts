// A payment provider that keeps honest books, on a bad line: every second message is lost, doubled or held back.
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Webhook } from "standardwebhooks";
import type { ProviderEvent } from "../../../examples/cashier/provider.ts";

export const SECRET = `whsec_${Buffer.from("the secret of a bad provider").toString("base64")}`;
const FAULTS = ["dropped", "doubled", "reordered", "unanswered"] as const;
const RETRY_MS = 200;
const HELD_BACK_MS = 400;

type Order = Omit<ProviderEvent["data"], "reference">;

/** A line of the provider's statement. */
interface Movement {
  readonly reference: string;
  readonly userId: string;
  readonly kind: "deposit" | "withdrawal" | "chargeback";
  readonly amount: number;
}

export class BadProvider {
  readonly statement: Movement[] = [];
  /** How often each fault, and each fate of a payment, has happened. */
  readonly seen: Record<string, number> = {};
  /** The webhooks that the cashier has not answered yet, each with its last trouble. */
  readonly open = new Map<ProviderEvent, string>();
  readonly #orders = new Map<string, Order>();
  readonly #server = createServer((request, response) => {
    this.#answer(request, response).catch(() => response.destroy());
  });
  readonly #webhookUrl: string;
  #messages = 0;

  constructor(webhookUrl: string) {
    this.#webhookUrl = webhookUrl;
  }

  async listen(port: number): Promise<void> {
    await once(this.#server.listen(port, "127.0.0.1"), "listening");
  }

  get url(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.open.clear();
    this.#server.close().closeAllConnections();
  }

  ordersOf(userId: string): Order[] {
    return [...this.#orders.values()].filter((order) => order.userId === userId);
  }

  /** The customer pays on the page that `POST /deposits` has named. */
  pay(page: string): void {
    const order = this.#orders.get(new URL(page).pathname.slice(1)) as Order;
    const fates = [
      "paid",
      "declined",
      "paid less",
      "paid",
      "paid twice",
      "declined, then paid",
      "charged back",
    ];
    const fate = this.#note(fates[order.paymentId % fates.length] as string);
    if (fate.startsWith("declined")) this.#send("deposit.failed", order, "declined");
    if (fate !== "declined")
      this.#move("deposit.arrived", "deposit", {
        ...order,
        amount: order.amount - Number(fate === "paid less"),
      });
    if (fate === "paid twice") this.#move("deposit.arrived", "deposit", order);
    if (fate === "charged back") this.#move("deposit.chargedBack", "chargeback", order);
  }

  #payOut(order: Order): void {
    const fates = ["sent", "refused", "sent", "returned", "sent"];
    const fate = this.#note(fates[order.paymentId % fates.length] as string);
    if (fate === "sent") return this.#move("payout.sent", "withdrawal", order);
    if (fate === "returned") this.#send("payout.sent", order, `returned-${order.paymentId}`);
    this.#send("payout.failed", order, fate);
  }

  /** An order without a known idempotency key is a new one, and moves money again. */
  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const order = (await json(request)) as Order;
    const key = String(request.headers["idempotency-key"]);
    const fault = this.#nextFault();
    if (fault === "dropped") return void response.destroy();
    if (fault === "reordered") await sleep(HELD_BACK_MS);
    if (!this.#orders.has(key)) {
      this.#orders.set(key, order);
      if (request.url === "/payouts") this.#payOut(order);
    }
    if (fault === "unanswered") response.destroy();
    else response.end(JSON.stringify({ url: `${this.url}/${key}` }));
  }

  #move(type: ProviderEvent["type"], kind: Movement["kind"], order: Order): void {
    const reference = `psp-${this.statement.length + 1}`;
    this.statement.push({ reference, userId: order.userId, kind, amount: order.amount });
    this.#send(type, order, reference);
  }

  #send(type: ProviderEvent["type"], order: Order, reference: string): void {
    void this.#deliver({ type, data: { ...order, reference } });
  }

  async #deliver(event: ProviderEvent): Promise<void> {
    this.open.set(event, "not sent");
    while (this.open.has(event)) {
      const fault = this.#nextFault();
      if (fault === "reordered") await sleep(HELD_BACK_MS);
      const status = fault === "dropped" ? 0 : await this.post(event);
      if (status === 204 && fault === "doubled") void this.#deliver({ ...event });
      if (status === 204 && fault !== "unanswered") return void this.open.delete(event);
      if (this.open.has(event)) this.open.set(event, `status ${status}`);
      await sleep(RETRY_MS + 2 * this.open.size);
    }
  }

  /** @returns the status, or 0 without an answer */
  async post(event: ProviderEvent, secret = SECRET): Promise<number> {
    const [id, now, body] = [`${event.type}-${event.data.reference}`, new Date(), JSON.stringify(event)];
    const headers = {
      "webhook-id": id,
      "webhook-timestamp": String(Math.floor(now.getTime() / 1000)),
      "webhook-signature": new Webhook(secret).sign(id, now, body),
    };
    return await fetch(this.#webhookUrl, { method: "POST", headers, body }).then(
      ({ status }) => status,
      () => 0,
    );
  }

  #nextFault(): string | undefined {
    const number = ++this.#messages;
    return number % 2 === 0 ? this.#note(FAULTS[(number / 2) % FAULTS.length] as string) : undefined;
  }

  #note(what: string): string {
    this.seen[what] = (this.seen[what] ?? 0) + 1;
    return what;
  }
}
