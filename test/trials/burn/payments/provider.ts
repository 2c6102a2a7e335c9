// A payment provider with an honest ledger. It soon forgets an idempotency key, its transfers are slow, and its statement omits
// those that are pending.
import { once } from "node:events";
import { createServer, type IncomingMessage } from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { Webhook } from "standardwebhooks";
import { testFetch } from "@quorumbook/test-support";

export const SECRET = `whsec_${Buffer.from("the secret of the provider").toString("base64")}`;
/** This is less than a round of the cashier. */
const KEY_MS = 300;
const RETRY_MS = 500;

interface Order {
  readonly lastingId: string;
  readonly userId: string;
  readonly amount: number;
}

export interface Line extends Order {
  readonly reference: string;
  readonly kind: "deposit" | "payout";
  /** The cashier that ordered it has this name in its address of the provider. */
  readonly orderedBy: string;
  state: "pending" | "sent" | "failed";
}

export class Provider {
  readonly ledger: Line[] = [];
  /** So many webhooks have not been answered yet. */
  unanswered = 0;
  readonly #keys = new Map<string, { readonly line: Line; readonly until: number }>();
  readonly #slow: (() => void)[] = [];
  readonly #random: () => number;
  readonly #webhookUrl: string;
  readonly #server = createServer((request, response) => {
    this.#answer(request).then(
      (answer) => response.end(JSON.stringify(answer)),
      () => response.destroy(),
    );
  });

  constructor(webhookUrl: string, random: () => number) {
    this.#webhookUrl = webhookUrl;
    this.#random = random;
  }

  /** @returns its address */
  async listen(): Promise<string> {
    await once(this.#server.listen(0, "127.0.0.1"), "listening");
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  close(): void {
    this.#server.close().closeAllConnections();
  }

  /** Lets the slow transfers end. */
  endSlowOnes(): void {
    for (const end of this.#slow.splice(0)) end();
  }

  statement(): string {
    const rows = this.ledger
      .filter(({ state }) => state !== "pending")
      .map(({ reference, kind, state, amount, userId, lastingId }) =>
        [
          reference,
          kind,
          state === "sent" ? "Paid" : "Failed",
          ((kind === "payout" ? -amount : amount) / 100).toFixed(2),
          userId,
          `Order ${lastingId}`,
        ].join(),
      );
    return ["Transaction ID,Type,Status,Gross,userId (metadata),Description", ...rows].join("\r\n");
  }

  async #answer(request: IncomingMessage): Promise<object> {
    const { pathname, searchParams } = new URL(request.url ?? "", "http://provider");
    const [, orderedBy = "", what] = pathname.split("/");
    if (request.method === "GET")
      return {
        items: this.ledger.filter(
          ({ kind, lastingId, state }) =>
            kind === "payout" &&
            (lastingId === searchParams.get("lastingId") || state === searchParams.get("state")),
        ),
      };
    const order = (await json(request)) as Order;
    const key = String(request.headers["idempotency-key"]);
    const known = this.#keys.get(key);
    if (known !== undefined && performance.now() < known.until) return known.line;
    const kind = what === "payouts" ? "payout" : "deposit";
    const line: Line = {
      ...order,
      kind,
      orderedBy,
      reference: `${kind}-${this.ledger.length + 1}`,
      state: "pending",
    };
    this.ledger.push(line);
    this.#keys.set(key, { line, until: performance.now() + KEY_MS });
    const [isSlow, fails, isUnanswered] = [this.#random() < 0.3, this.#random() < 0.15, this.#random() < 0.2];
    const end = (): void => {
      line.state = fails ? "failed" : "sent";
      void this.#deliver(line);
    };
    if (isSlow) this.#slow.push(end);
    else setTimeout(end, 200 * this.#random());
    if (kind === "payout" && isUnanswered) throw new Error("the answer is lost");
    return { ...line, url: "http://provider.invalid/pay" };
  }

  async #deliver({ kind, state, reference, lastingId, userId, amount }: Line): Promise<void> {
    const type = `${kind}.${state === "sent" && kind === "deposit" ? "arrived" : state}`;
    const body = JSON.stringify({ type, data: { reference, lastingId, userId, amount } });
    this.unanswered++;
    while (this.#server.listening) {
      const now = new Date();
      const headers = {
        "webhook-id": reference,
        "webhook-timestamp": String(Math.floor(now.getTime() / 1000)),
        "webhook-signature": new Webhook(SECRET).sign(reference, now, body),
      };
      const answer = await testFetch(this.#webhookUrl, { method: "POST", headers, body }).catch(
        () => undefined,
      );
      if (answer?.status === 204) break;
      await sleep(RETRY_MS);
    }
    this.unanswered--;
  }
}
