// The part of Stripe's API that the example cashier uses, on loopback. Requests, objects and signatures follow Stripe's API
// reference, and the compiler holds the objects to the types of its library.
import { createHmac } from "node:crypto";
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { text } from "node:stream/consumers";
import { testFetch } from "@quorumbook/test-support";
import type { Stripe } from "stripe";

export const STRIPE_KEY = "sk_test_mock";
export const WEBHOOK_SECRET = "whsec_mock";

type Answer = readonly [status: number, body: object];
type Made<Type, Fields extends keyof Type> = Pick<Type, Fields> & { id: string };
type Session = Made<Stripe.Checkout.Session, "object" | "url" | "amount_total" | "currency" | "metadata">;
type Charge = Made<
  Stripe.Charge,
  "object" | "amount_captured" | "captured" | "status" | "currency" | "metadata"
>;
type Refund = Made<Stripe.Refund, "object" | "amount" | "charge" | "status">;
type Transfer = Made<
  Stripe.Transfer,
  | "object"
  | "amount"
  | "amount_reversed"
  | "reversed"
  | "currency"
  | "destination"
  | "metadata"
  | "transfer_group"
>;

const refusal = (status: number, message: string): Answer => [
  status,
  { error: { type: "invalid_request_error", message } },
];

export class StripeMock {
  readonly transfers: Transfer[] = [];
  /** It takes the next transfer, and answers with an error that is not to be repeated. */
  losesAnswer = false;
  readonly #objects = new Map<string, object>();
  readonly #sessions = new Map<string, { session: Session; form: URLSearchParams }>();
  readonly #keys = new Map<string, Answer>();
  /** The rows of the balance transactions. */
  readonly #balance: string[] = [];
  readonly #webhookUrl: string;
  readonly #server = createServer((request, response) => {
    void this.#answer(request).then(([status, body]) =>
      response
        .writeHead(status, { "content-type": "application/json", "stripe-should-retry": "false" })
        .end(JSON.stringify(body)),
    );
  });

  constructor(webhookUrl: string) {
    this.#webhookUrl = webhookUrl;
  }

  /** @returns its address */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  session(page: string): Session {
    return this.#sessions.get(page)!.session;
  }

  /** The customer pays on this page of Checkout. */
  pay(page: string): Charge {
    const { session, form } = this.#sessions.get(page)!;
    const charge = this.#keep<Charge>("ch", {
      object: "charge",
      amount_captured: session.amount_total!,
      captured: true,
      status: "succeeded",
      currency: session.currency!,
      metadata: hashOf(form, "payment_intent_data[metadata]"),
    });
    this.#book("charge", charge.id, charge.amount_captured, form.get("payment_intent_data[description]"));
    return charge;
  }

  refund({ id: charge }: Charge, amount: number, status = "succeeded"): Refund {
    const refund = this.#keep<Refund>("re", { object: "refund", amount, charge, status });
    if (status !== "failed") this.#book("refund", refund.id, -amount, `REFUND FOR CHARGE ${charge}`);
    return refund;
  }

  /** @returns the dispute when its funds are withdrawn, and a way to win it or a part of it */
  dispute({ id: charge }: Charge, amount: number) {
    const { id } = this.#keep("du", {});
    const moves = [this.#book("adjustment", id, -amount, `Chargeback withdrawal for ${charge}`)];
    const withdrawn = { id, object: "dispute", amount, currency: "eur", charge, balance_transactions: moves };
    const win = (returned = amount, currency = "eur") => ({
      ...withdrawn,
      balance_transactions: [
        ...moves,
        { ...this.#book("adjustment", id, returned, `Chargeback reversal for ${charge}`), currency },
      ],
    });
    return { withdrawn, win };
  }

  /** The export of the balance transactions, without metadata. */
  statement(): string {
    return ["id,Type,Source,Amount,Fee,Currency,Description", ...this.#balance].join("\n");
  }

  /** @returns the status of the cashier's answer */
  async send(
    type: Stripe.Event["type"],
    object: object,
    { secret = WEBHOOK_SECRET, ageSeconds = 0 } = {},
  ): Promise<number> {
    const body = JSON.stringify({ id: "evt_1", object: "event", type, data: { object } }, undefined, 2);
    const time = Math.floor(Date.now() / 1000) - ageSeconds;
    const signature = createHmac("sha256", secret).update(`${time}.${body}`).digest("hex");
    const headers = { "stripe-signature": `t=${time},v1=${signature}` };
    return (await testFetch(this.#webhookUrl, { method: "POST", headers, body })).status;
  }

  async #answer(request: IncomingMessage): Promise<Answer> {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://127.0.0.1");
    if (request.headers.authorization !== `Bearer ${STRIPE_KEY}`)
      return refusal(401, "Invalid API Key provided");
    if (request.method === "GET") return this.#get(pathname, searchParams);
    const form = new URLSearchParams(await text(request));
    if (pathname === "/v1/transfers") return this.#transfer(form);
    if (pathname !== "/v1/checkout/sessions") return refusal(404, "Unrecognized request URL");
    const key = String(request.headers["idempotency-key"]);
    if (!this.#keys.has(key)) this.#keys.set(key, this.#checkout(form));
    return this.#keys.get(key)!;
  }

  #get(path: string, query: URLSearchParams): Answer {
    if (path === "/v1/transfers") {
      const group = query.get("transfer_group");
      const data = this.transfers.filter((transfer) => group === null || transfer.transfer_group === group);
      return [200, { object: "list", url: path, has_more: false, data: data.toReversed() }];
    }
    const found = this.#objects.get(
      /^\/v1\/(?:charges\/(ch_\w+)|refunds\/(re_\w+))$/.exec(path)?.findLast(Boolean) ?? "",
    );
    return found === undefined ? refusal(404, "No such object") : [200, found];
  }

  #checkout(form: URLSearchParams): Answer {
    const price = "line_items[0][price_data]";
    const needed = [
      "mode",
      "success_url",
      "line_items[0][quantity]",
      `${price}[currency]`,
      `${price}[product_data][name]`,
    ];
    const missing = needed.find((name) => !form.has(name));
    if (missing !== undefined) return refusal(400, `Missing required param: ${missing}.`);
    const url = `http://127.0.0.1/checkout/${this.#sessions.size}`;
    const session = this.#keep<Session>(`cs_test_${"a".repeat(55)}`, {
      object: "checkout.session",
      url,
      amount_total: Number(form.get(`${price}[unit_amount]`)) * Number(form.get("line_items[0][quantity]")),
      currency: form.get(`${price}[currency]`),
      metadata: hashOf(form, "metadata"),
    });
    this.#sessions.set(url, { session, form });
    return [200, session];
  }

  /** It remembers no idempotency key, as after a day. So each request pays. */
  #transfer(form: URLSearchParams): Answer {
    const missing = ["amount", "currency", "destination"].find((name) => !form.has(name));
    if (missing !== undefined) return refusal(400, `Missing required param: ${missing}.`);
    const transfer = this.#keep<Transfer>("tr", {
      object: "transfer",
      amount: Number(form.get("amount")),
      amount_reversed: 0,
      reversed: false,
      currency: form.get("currency")!,
      destination: form.get("destination"),
      metadata: hashOf(form, "metadata"),
      transfer_group: form.get("transfer_group"),
    });
    this.transfers.push(transfer);
    this.#book("transfer", transfer.id, -transfer.amount, form.get("description"));
    if (!this.losesAnswer) return [200, transfer];
    this.losesAnswer = false;
    return [500, { error: { type: "api_error", message: "An unknown error occurred" } }];
  }

  #keep<Type extends { id: string }>(prefix: string, fields: Omit<Type, "id">): Type {
    const made = { id: `${prefix}_${this.#objects.size + 10}`, ...fields } as Type;
    this.#objects.set(made.id, made);
    return made;
  }

  #book(type: string, source: string, amount: number, description: string | null) {
    const id = `txn_${this.#balance.length}`;
    this.#balance.push([id, type, source, (amount / 100).toFixed(2), "0.25", "eur", description].join());
    return { id, object: "balance_transaction", amount, currency: "eur" };
  }
}

/** A form writes a hash as `name[key]=value`. */
function hashOf(form: URLSearchParams, name: string): Stripe.Metadata {
  const own = [...form].filter(([key]) => key.startsWith(`${name}[`));
  return Object.fromEntries(own.map(([key, value]) => [key.slice(name.length + 1, -1), value]));
}
