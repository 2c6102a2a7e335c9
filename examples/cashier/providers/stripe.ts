// Stripe, through its own library. A deposit is paid in Checkout, and a withdrawal is a transfer to the customer's connected
// account. Each reference is the `Source` of Stripe's balance transactions, so `quorumbook reconcile` can read that export.
// Stripe restricts gambling, and must approve your business first. See ../README.md.
import { readFile } from "node:fs/promises";
import type { IncomingHttpHeaders } from "node:http";
import type { Payment } from "quorumbook/client";
import { Stripe } from "stripe";
import type { Book, Report } from "../book.ts";
import { BadWebhook, type Provider } from "../provider.ts";

export const USAGE = `  STRIPE_KEY         Stripe's secret key (sk_…)
  WEBHOOK_SECRET     the secret that signs its webhooks (whsec_…)
  STRIPE_ACCOUNTS    a JSON file with each customer's connected account: { "1798266480123": "acct_…" }
  RETURN_URL         where Checkout sends the customer back to
  PROVIDER_URL       only for a mock of Stripe's API`;

const ANSWER_MS = 10_000;

interface Settings {
  readonly secret: string;
  readonly accountsFile: string;
  readonly returnUrl: string;
  readonly book: Pick<Book, "currency">;
}

/** A charge, a session or a transfer. It is the book's if it has the metadata that this file gives it. */
interface Marked {
  readonly id: string;
  readonly metadata: Stripe.Metadata | null;
  readonly currency: string | null;
}

export function connect(env: NodeJS.ProcessEnv, book: Settings["book"]): Provider | undefined {
  const {
    STRIPE_KEY: key,
    WEBHOOK_SECRET: secret,
    STRIPE_ACCOUNTS: accountsFile,
    RETURN_URL: returnUrl,
  } = env;
  if (!key || !secret || !accountsFile || !returnUrl) return undefined;
  const mock = env["PROVIDER_URL"] ? new URL(env["PROVIDER_URL"]) : undefined;
  const stripe = new Stripe(key, {
    timeout: ANSWER_MS,
    telemetry: false,
    ...(mock && {
      host: mock.hostname,
      port: mock.port,
      protocol: mock.protocol === "http:" ? "http" : "https",
    }),
  });
  return new StripeProvider(stripe, { secret, accountsFile, returnUrl, book });
}

class StripeProvider implements Provider {
  readonly #stripe: Stripe;
  readonly #settings: Settings;

  constructor(stripe: Stripe, settings: Settings) {
    this.#stripe = stripe;
    this.#settings = settings;
  }

  async startDeposit(payment: Payment): Promise<string> {
    const { returnUrl } = this.#settings;
    const marks = marksOf(payment);
    const price = {
      currency: await this.#currency(),
      unit_amount: payment.amount,
      product_data: { name: "Deposit" },
    };
    const { url } = await this.#stripe.checkout.sessions.create(
      {
        mode: "payment",
        line_items: [{ price_data: price, quantity: 1 }],
        metadata: marks.metadata,
        // The charge gets these from its payment intent.
        payment_intent_data: marks,
        success_url: returnUrl,
        cancel_url: returnUrl,
      },
      { idempotencyKey: marks.metadata.lastingId },
    );
    if (url === null) throw new Error(`the session of deposit ${payment.id} has no page`);
    return url;
  }

  /** Stripe repeats its first answer under one key for a day, also a refusal for lack of funds. */
  async payOut(payment: Payment): Promise<Report> {
    const { accountsFile } = this.#settings;
    const destination = (JSON.parse(await readFile(accountsFile, "utf8")) as Record<string, unknown>)[
      payment.userId
    ];
    if (typeof destination !== "string")
      throw new Error(`${accountsFile} has no connected account for this customer`);
    const marks = marksOf(payment);
    const { lastingId } = marks.metadata;
    const transfer = await this.#stripe.transfers.create(
      {
        ...marks,
        amount: payment.amount,
        currency: await this.#currency(),
        destination,
        transfer_group: lastingId,
      },
      { idempotencyKey: lastingId },
    );
    return await this.#transferReport(transfer);
  }

  /** A list has a transfer at once. A search by metadata may lag, and the withdrawal would then be paid twice. */
  async findPayout(payment: Payment): Promise<Report | undefined> {
    const { data } = await this.#stripe.transfers.list({
      transfer_group: marksOf(payment).metadata.lastingId,
    });
    return data[0] && (await this.#transferReport(data[0]));
  }

  /** A transfer is complete at once. */
  async pendingPayouts(): Promise<Report[]> {
    return [];
  }

  async readWebhook(body: string, headers: IncomingHttpHeaders): Promise<Report[]> {
    const { type, data } = this.#verify(body, headers);
    // oxlint-disable-next-line typescript/switch-exhaustiveness-check -- Stripe has hundreds of other events.
    switch (type) {
      case "charge.succeeded":
      case "charge.captured":
        return await this.#reportsOf(data.object, []);
      // A direct debit has bounced. The book must hear of it under the charge's id, in case a person has credited that.
      case "charge.failed": {
        const { id: reference, amount } = data.object;
        if (!isOurs(data.object) || !isDirectDebit(data.object)) return [];
        return [
          { ...(await this.#ownerOf(data.object)), kind: "deposit", status: "failed", reference, amount },
        ];
      }
      // A declined card ends nothing, because the customer can try another in the same session.
      case "checkout.session.expired":
      case "checkout.session.async_payment_failed": {
        const { id: reference, amount_total: amount } = data.object;
        if (!isOurs(data.object) || amount === null) return [];
        const reason = "The payment was not completed";
        return [
          {
            ...(await this.#ownerOf(data.object)),
            kind: "deposit",
            status: "failed",
            reference,
            amount,
            reason,
          },
        ];
      }
      case "refund.created":
      case "refund.updated":
      case "refund.failed": {
        // An event can be older than the refund's failure. A pending refund has left the house's balance already.
        const { id: reference, amount, status, charge } = await this.#stripe.refunds.retrieve(data.object.id);
        if (charge === null || status === "requires_action") return [];
        const hasFailed = status === "failed" || status === "canceled";
        return await this.#reportsOf(charge, [
          { kind: "chargeback", status: hasFailed ? "failed" : "done", reference, amount },
        ]);
      }
      case "charge.dispute.funds_withdrawn":
      case "charge.dispute.funds_reinstated":
        return await this.#disputeReports(data.object);
      case "transfer.created":
      case "transfer.reversed":
        return isOurs(data.object) ? [await this.#transferReport(data.object)] : [];
      default:
        return [];
    }
  }

  #verify(body: string, headers: IncomingHttpHeaders): Stripe.Event {
    try {
      return this.#stripe.webhooks.constructEvent(
        body,
        headers["stripe-signature"] ?? "",
        this.#settings.secret,
      );
    } catch (error) {
      throw error instanceof Stripe.errors.StripeSignatureVerificationError
        ? new BadWebhook(error.message)
        : error;
    }
  }

  /** The deposit comes first, so that nothing is taken back before it has arrived. */
  async #reportsOf(
    chargeOrId: Stripe.Charge | string,
    later: readonly Pick<Report, "kind" | "status" | "reference" | "amount">[],
  ): Promise<Report[]> {
    const charge =
      typeof chargeOrId === "string" ? await this.#stripe.charges.retrieve(chargeOrId) : chargeOrId;
    if (!isOurs(charge) || !charge.captured || charge.status !== "succeeded") return [];
    const owner = await this.#ownerOf(charge);
    const deposit = {
      kind: "deposit",
      status: "done",
      reference: charge.id,
      amount: charge.amount_captured,
    } as const;
    return [deposit, ...later].map((movement) => ({ ...owner, ...movement }));
  }

  /** Stripe may take or return less than the disputed amount, for example if a part of the charge was refunded. */
  async #disputeReports(dispute: Stripe.Dispute): Promise<Report[]> {
    const { id, charge, currency, balance_transactions: moves } = dispute;
    // Money that left a balance in another currency does not tell what the customer got.
    const taken = moves.find((move) => move.amount < 0 && move.currency === currency);
    const returned = moves.filter((move) => move.amount > 0);
    const reports = await this.#reportsOf(charge, [
      { kind: "chargeback", status: "done", reference: id, amount: taken ? -taken.amount : dispute.amount },
      ...returned.map(
        (move) => ({ kind: "deposit", status: "done", reference: move.id, amount: move.amount }) as const,
      ),
    ]);
    const foreign = returned.find((move) => move.currency !== currency);
    if (reports.length > 0 && foreign !== undefined)
      throw new Error(`${foreign.id} returns money of ${id} in ${foreign.currency}, which needs a person`);
    return reports;
  }

  async #transferReport(transfer: Stripe.Transfer): Promise<Report> {
    const { id: reference, amount, amount_reversed: back, reversed } = transfer;
    if (back > 0 && !reversed) throw new Error(`a part of ${reference} was reversed, which needs a person`);
    return {
      ...(await this.#ownerOf(transfer)),
      kind: "withdrawal",
      status: reversed ? "failed" : "done",
      reference,
      amount,
    };
  }

  async #ownerOf({ id, metadata, currency }: Marked): Promise<{ lastingId: string; userId: string }> {
    if (currency !== (await this.#currency()))
      throw new Error(`${id} is in ${currency}, which needs a person`);
    return { lastingId: metadata?.["lastingId"] ?? "", userId: metadata?.["userId"] ?? "" };
  }

  /** Stripe has rules of its own for the units of currencies without cents. */
  async #currency(): Promise<string> {
    const { code, exponent } = await this.#settings.book.currency();
    const usual = new Intl.NumberFormat("en", { style: "currency", currency: code }).resolvedOptions();
    if (code === "XXX" || exponent !== 2 || usual.maximumFractionDigits !== 2)
      throw new Error(
        `this file needs a real currency with two decimals, and the book has ${code} with ${exponent}`,
      );
    return code.toLowerCase();
  }
}

/** The description has both ids too, because an export may lack the metadata. */
function marksOf({ lastingId = "", userId }: Payment) {
  return { metadata: { lastingId, userId }, description: `${lastingId} id:${userId}` };
}

/** Other methods, such as P24, have such ids too. After their failure, the customer can try again in the same session. */
function isDirectDebit({ id, payment_method_details: method }: Stripe.Charge): boolean {
  return method ? /_debit$|_bank_account$/.test(method.type) : id.startsWith("py_");
}

/** The same Stripe account may take other payments. */
function isOurs({ metadata }: Marked): boolean {
  return metadata?.["lastingId"] !== undefined;
}
