// A made-up provider with the smallest interface that will do, and with Standard Webhooks. Copy this file for your own.
import type { IncomingHttpHeaders } from "node:http";
import { addressOf, fetchOverHttp1, type Payment } from "quorumbook/client";
import { Webhook, WebhookVerificationError } from "standardwebhooks";
import type { Report } from "../book.ts";
import { BadWebhook, type Provider } from "../provider.ts";

export const USAGE = `  PROVIDER_URL       the provider's API
  WEBHOOK_SECRET     the secret that signs its webhooks (whsec_…)`;

const ANSWER_MS = 10_000;

/** One movement of money, as the provider describes it. */
interface Movement {
  /** The provider's own id. */
  readonly reference: string;
  /** The next two are those of the cashier's request. */
  readonly lastingId: string;
  readonly userId: string;
  readonly amount: number;
  readonly reason?: string;
}

export interface Payout extends Movement {
  readonly state: "pending" | "sent" | "failed";
}

const EVENTS = {
  "deposit.arrived": { kind: "deposit", status: "done" },
  "deposit.failed": { kind: "deposit", status: "failed" },
  "deposit.chargedBack": { kind: "chargeback", status: "done" },
  "payout.pending": { kind: "withdrawal", status: "pending" },
  "payout.sent": { kind: "withdrawal", status: "done" },
  "payout.failed": { kind: "withdrawal", status: "failed" },
} as const;

export interface ProviderEvent {
  readonly type: keyof typeof EVENTS;
  readonly data: Movement;
}

export function connect({
  PROVIDER_URL: url,
  WEBHOOK_SECRET: secret,
}: NodeJS.ProcessEnv): Provider | undefined {
  return url && secret ? new PlainProvider(url, secret) : undefined;
}

class PlainProvider implements Provider {
  readonly #url: string;
  readonly #webhooks: Webhook;

  constructor(url: string, secret: string) {
    this.#url = url;
    this.#webhooks = new Webhook(secret);
  }

  async startDeposit(payment: Payment): Promise<string> {
    return (await this.#call<{ url: string }>("/deposits", payment)).url;
  }

  async payOut(payment: Payment): Promise<Report> {
    return payoutReport(await this.#call("/payouts", payment));
  }

  async findPayout({ lastingId }: Payment): Promise<Report | undefined> {
    const { items } = await this.#call<{ items: Payout[] }>(`/payouts?lastingId=${lastingId}`);
    return items.map(payoutReport).find((payout) => payout.lastingId === lastingId);
  }

  async pendingPayouts(): Promise<Report[]> {
    return (await this.#call<{ items: Payout[] }>("/payouts?state=pending")).items.map(payoutReport);
  }

  async readWebhook(body: string, headers: IncomingHttpHeaders): Promise<Report[]> {
    try {
      return [reportOf(this.#webhooks.verify(body, headers as Record<string, string>) as ProviderEvent)];
    } catch (error) {
      throw error instanceof WebhookVerificationError ? new BadWebhook(error.message) : error;
    }
  }

  /** The idempotency key covers a request that is still on its way. Providers forget it after a day. */
  async #call<Answer>(path: string, payment?: Payment): Promise<Answer> {
    const { lastingId = "", userId, amount } = payment ?? {};
    const response = await fetchOverHttp1(addressOf(this.#url, path), {
      signal: AbortSignal.timeout(ANSWER_MS),
      ...(payment && {
        method: "POST",
        headers: { "content-type": "application/json", "idempotency-key": lastingId },
        body: JSON.stringify({ lastingId, userId, amount }),
      }),
    });
    if (!response.ok) throw new Error(`the provider answers ${response.status}`);
    return (await response.json()) as Answer;
  }
}

function payoutReport(payout: Payout): Report {
  return reportOf({ type: `payout.${payout.state}`, data: payout });
}

function reportOf({ type, data: { reference, lastingId, userId, amount, reason } }: ProviderEvent): Report {
  return { ...EVENTS[type], reference, lastingId, userId, amount, ...(reason !== undefined && { reason }) };
}
