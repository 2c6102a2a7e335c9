// A cashier between the book and a payment provider. It keeps no queue: the book lists what waits, and the provider
// repeats each webhook until it is answered. So the cashier may be killed at any moment. See docs/payments.md.
// Run it: node examples/cashier/main.ts (see ../README.md)
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { Payment } from "quorumbook/client";
import { Webhook, WebhookVerificationError } from "standardwebhooks";
import { Book, type Decision } from "./book.ts";
import { Provider, type ProviderEvent } from "./provider.ts";

const USAGE = `Confirms deposits and pays withdrawals through a provider. Set these variables:
  QUORUMBOOK_KEY     a key with the scope "cashier"
  PROVIDER_URL       the provider's API
  WEBHOOK_SECRET     the secret that signs its webhooks (whsec_…)
  QUORUMBOOK_URL     default http://127.0.0.1:8080
  CASHIER_PORT       where /webhook and /pay listen on 127.0.0.1; default 8090
  CASHIER_BOOK_FILE  keeps the id of the book; default cashier.book`;
const ROUND_MS = 1_000;
const WEBHOOK_BYTES_MAX = 65_536;

const { QUORUMBOOK_KEY: key, PROVIDER_URL: providerUrl, WEBHOOK_SECRET: secret, ...env } = process.env;
if (!key || !providerUrl || !secret) {
  console.error(USAGE);
  process.exit(2);
}
const url = env["QUORUMBOOK_URL"] ?? "http://127.0.0.1:8080";
const book = await Book.open(url, key, env["CASHIER_BOOK_FILE"] ?? "cashier.book");
const provider = new Provider(providerUrl, book.id);
const webhooks = new Webhook(secret);
/** The withdrawals that were reported as waiting for a debt. Each is reported once. */
const reported = new Set<number>();

const port = Number(env["CASHIER_PORT"] ?? 8090);
createServer((request, response) => {
  answer(request, response).catch((error: unknown) => {
    console.error(`${request.url}: ${String(error)}`);
    response.writeHead(error instanceof WebhookVerificationError ? 401 : 503).end();
  });
}).listen(port, "127.0.0.1", () => console.log(`The cashier of book ${book.id} listens on port ${port}.`));

for (;;) {
  await payWithdrawals().catch((error: unknown) => console.error(`Withdrawals wait: ${String(error)}`));
  await sleep(ROUND_MS);
}

/** A withdrawal stays in the list until its webhook has come, so a lost request is sent again in the next round. */
async function payWithdrawals(cursor = ""): Promise<void> {
  // A node that lags could still list a withdrawal whose money is back in the balance.
  const query = "?state=requested&kind=withdrawal&consistency=linearizable";
  const page = await book.ask(cursor === "" ? query : `${query}&cursor=${cursor}`);
  if (page.items === undefined) throw new Error(page.detail);
  const asked = await Promise.allSettled(page.items.map(payOut));
  const failed = asked.filter(({ status }) => status === "rejected").length;
  if (failed > 0) console.error(`${failed} withdrawals did not reach the provider. They are sent again.`);
  if (page.nextCursor) await payWithdrawals(page.nextCursor);
}

/**
 * A customer in debt gets no money. His withdrawal waits, and is not failed: the provider may have taken it in an
 * earlier round, and he would then have the money twice.
 */
async function payOut(payment: Payment): Promise<void> {
  const { id, userId } = payment;
  if (!(await book.isInDebt(userId))) return await provider.payOut(payment);
  if (!reported.has(id)) console.error(`Withdrawal ${id} waits, because customer ${userId} is in debt.`);
  reported.add(id);
}

async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const paymentId = /^\/pay\?payment=(\d+)$/.exec(request.url ?? "")?.[1];
  if (request.method === "POST" && request.url === "/webhook") {
    const event = webhooks.verify(await bodyOf(request), request.headers as Record<string, string>);
    await record(event as ProviderEvent);
    response.writeHead(204).end();
  } else if (paymentId !== undefined) {
    // QUORUMBOOK_PAY_URL sends customers here.
    const payment = await book.payment(paymentId);
    if (payment?.kind !== "deposit" || payment.state !== "requested") response.writeHead(404).end();
    else response.writeHead(303, { location: await provider.startDeposit(payment) }).end();
  } else response.writeHead(404).end();
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  let body = "";
  for await (const part of request.setEncoding("utf8")) {
    body += part as string;
    if (body.length > WEBHOOK_BYTES_MAX) throw new WebhookVerificationError("the body is too long");
  }
  return body;
}

/** Tells the book what happened. @throws Error if the provider must send the event again */
async function record({ type, data }: ProviderEvent): Promise<void> {
  const { reference, bookId, paymentId, userId, amount, reason = "Refused by the provider" } = data;
  // After a restore, the payment with this id may be somebody else's.
  if (bookId !== book.id) throw new Error(`${reference} belongs to the book ${bookId}. Enter it by hand`);
  const enter = (kind: string) => book.ask("", { userId, kind, amount, reference });
  switch (type) {
    case "deposit.arrived": {
      const confirmed = await book.ask(`/${paymentId}/confirm`, { reference, amount });
      const breach = confirmed.payment?.breach;
      if (breach !== undefined) console.error(`Pay deposit ${paymentId} back: ${breach}.`);
      // The customer has paid a second time, or more than 30 days late. If that event comes again, its reference
      // belongs to the payment that was entered for it, and entering it again changes nothing.
      const isApart = confirmed.code === "payment_closed" || confirmed.code === "reference_used";
      return expectDone(isApart ? await enter("deposit") : confirmed);
    }
    case "deposit.chargedBack":
      return expectDone(await enter("chargeback"));
    // In the next two, a closed payment means that this event came twice, or that a later one overtook it.
    case "payout.sent":
      return expectDone(await book.ask(`/${paymentId}/confirm`, { reference }), "payment_closed");
    case "deposit.failed":
    case "payout.failed":
      return expectDone(await book.ask(`/${paymentId}/fail`, { reason }), "payment_closed");
  }
}

/** Any other refusal needs a person. The event stays unanswered, so the provider shows it as open. */
function expectDone({ code, detail }: Decision, harmless?: string): void {
  if (code !== undefined && code !== harmless) throw new Error(`the book refuses with ${code}: ${detail}`);
}
