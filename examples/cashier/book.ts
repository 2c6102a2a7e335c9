// The cashier's side of the book: plain HTTP. Every call is safe to repeat.
import {
  addressOf,
  fetchOverHttp1,
  type Payment,
  type RouteAnswer,
  type RouteRequest,
} from "quorumbook/client";

const ANSWER_MS = 10_000;

/** What has become of a payment at the provider. */
export type Report = RouteRequest<"POST /api/admin/payments/report">["body"];

type Currency = RouteAnswer<"GET /api/rules">["currency"];

export class Refused extends Error {
  readonly code: string;

  constructor({ code, detail }: { code: string; detail: string }) {
    super(`${code}: ${detail}`);
    this.code = code;
  }
}

export class Book {
  readonly #url: string;
  readonly #key: string;
  #currency: Currency | undefined;

  constructor(url: string, key: string) {
    this.#url = url;
    this.#key = key;
  }

  async currency(): Promise<Currency> {
    return (this.#currency ??= (await this.#call<{ currency: Currency }>("/rules")).currency);
  }

  payment(id: string): Promise<Payment> {
    return this.#call(`/admin/payments/${id}?consistency=linearizable`);
  }

  /** One page of the withdrawals that wait. */
  payouts(cursor: string | null): Promise<RouteAnswer<"GET /api/admin/payouts">> {
    return this.#call(`/admin/payouts?consistency=linearizable${cursor === null ? "" : `&cursor=${cursor}`}`);
  }

  /** Asks for leave to send a withdrawal now. */
  async claim(id: number): Promise<Payment> {
    return (await this.#call<{ payment: Payment }>(`/admin/payments/${id}/claim`, {})).payment;
  }

  async report(report: Report): Promise<Payment | null> {
    return (await this.#call<{ payment: Payment | null }>("/admin/payments/report", report)).payment;
  }

  /** @throws Refused, or another error if no answer came */
  async #call<Answer>(path: string, body?: object): Promise<Answer> {
    const response = await fetchOverHttp1(addressOf(this.#url, `/api${path}`), {
      headers: { authorization: `Bearer ${this.#key}`, "content-type": "application/json" },
      signal: AbortSignal.timeout(ANSWER_MS),
      ...(body !== undefined && { method: "POST", body: JSON.stringify(body) }),
    });
    if (!response.ok) throw new Refused((await response.json()) as { code: string; detail: string });
    return (await response.json()) as Answer;
  }
}
