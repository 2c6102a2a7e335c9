// A payment provider that keeps honest books, on a bad line: every second message is lost, doubled or held back. It
// remembers no idempotency key of a payout, so each request for one pays.
import { once } from "node:events";
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { testFetch } from "@quorumbook/test-support";
import { Webhook } from "standardwebhooks";
import type { Payout, ProviderEvent } from "../../../examples/cashier/providers/plain.ts";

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
  readonly payouts: Payout[] = [];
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
    const fate = this.#note(fates[numberOf(order) % fates.length] as string);
    if (fate.startsWith("declined")) this.#send("deposit.failed", order, "declined");
    if (fate !== "declined")
      this.#move("deposit.arrived", "deposit", {
        ...order,
        amount: order.amount - Number(fate === "paid less"),
      });
    if (fate === "paid twice") this.#move("deposit.arrived", "deposit", order);
    if (fate === "charged back") this.#move("deposit.chargedBack", "chargeback", order);
  }

  #payOut(order: Order): Payout {
    const fates = ["sent", "refused", "sent", "returned", "sent"];
    const fate = this.#note(fates[numberOf(order) % fates.length] as string);
    const reference = `payout-${this.payouts.length + 1}`;
    this.payouts.push({ ...order, reference, state: fate === "sent" ? "sent" : "failed" });
    if (fate === "sent")
      this.statement.push({ reference, userId: order.userId, kind: "withdrawal", amount: order.amount });
    if (fate !== "refused") this.#send("payout.sent", order, reference);
    if (fate !== "sent") this.#send("payout.failed", order, reference);
    return { ...order, reference, state: "pending" };
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const order = request.method === "POST" ? ((await json(request)) as Order) : undefined;
    const fault = this.#nextFault();
    if (fault === "dropped") return void response.destroy();
    // The order counts from its arrival on. Only its answer is late.
    const answer = this.#act(request.url ?? "", order);
    if (fault === "reordered") await sleep(HELD_BACK_MS);
    if (fault === "unanswered") response.destroy();
    else response.end(JSON.stringify(answer));
  }

  #act(path: string, order: Order | undefined): object {
    if (order === undefined)
      return { items: this.payouts.filter(({ lastingId }) => path.endsWith(`=${lastingId}`)) };
    if (path === "/payouts") return this.#payOut(order);
    this.#orders.set(order.lastingId, order);
    return { url: `${this.url}/${order.lastingId}` };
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
    return await testFetch(this.#webhookUrl, { method: "POST", headers, body }).then(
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

function numberOf({ lastingId }: Order): number {
  return Number(lastingId.split("-")[1]);
}
