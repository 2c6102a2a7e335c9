// A cashier between the book and a payment provider. It keeps no state and has no queue: the book lists what waits and what was handed
// over, and the provider repeats each webhook until it is answered. So the cashier may be killed at any moment, and the book may
// be restored under it. See docs/guides/payments.md.
// Run it: node examples/cashier/main.ts (see ../README.md)
import { createServer, type IncomingMessage, type ServerResponse } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import type { Payment } from "quorumbook/client";
import { Book, Refused } from "./book.ts";
import { BadWebhook, type Provider, type ProviderFile } from "./provider.ts";

/** Only the chosen provider's library must be installed. */
const PROVIDERS: Readonly<Record<string, () => Promise<ProviderFile>>> = {
  plain: () => import("./providers/plain.ts"),
  stripe: () => import("./providers/stripe.ts"),
};

const USAGE = `Confirms deposits and pays withdrawals through a provider. Set these variables:
  QUORUMBOOK_KEY     a key with the scope "cashier"
  QUORUMBOOK_URL     default http://127.0.0.1:8080
  CASHIER_PORT       where /webhook and /pay listen on 127.0.0.1; default 8090.
                     With the same QUORUMBOOK_CASHIER_PORT, the book serves them at https://DOMAIN/cashier/
  CASHIER_PROVIDER   ${Object.keys(PROVIDERS).join(" or ")}; default plain`;
const ROUND_MS = 1_000;
/** Webhooks bring the news. In case one is lost, the cashier asks about a pending payout this often. */
const ASK_EVERY_MS = 600_000;
/** An older withdrawal may have been sent by a cashier that knew no claims, under a key that the provider has forgotten. */
const FRESH_MS = 3_600_000;
/** A withdrawal that the provider keeps failing is tried less and less often, up to this pause. */
const PAUSE_MAX_MS = 60_000;
const WEBHOOK_BYTES_MAX = 65_536;

const { env } = process;
const book = new Book(env["QUORUMBOOK_URL"] ?? "http://127.0.0.1:8080", env["QUORUMBOOK_KEY"] ?? "");
const provider = await connect();
/** The provider has these withdrawals. The set only saves calls, and is emptied now and then. */
const handedOver = new Set<string | undefined>();
/** A trouble that lasts is printed once in that time. */
const printed = new Set<string>();
const failures = new Map<string | undefined, { count: number; pauseUntil: number }>();
setInterval(() => [handedOver, printed, failures].forEach((memory) => memory.clear()), ASK_EVERY_MS);
/** The pending payouts were reported to the book that was restored at this time. */
let reportedAfter: string | null = null;

const port = Number(env["CASHIER_PORT"] ?? 8090);
createServer((request, response) => {
  answer(request, response).catch((error: unknown) => {
    const isUnknown = error instanceof Refused && error.code === "payment_not_found";
    if (!isUnknown) complain("A request fails", error);
    response.writeHead(error instanceof BadWebhook ? 401 : isUnknown ? 404 : 503).end();
  });
}).listen(port, "127.0.0.1", () => console.log(`The cashier listens on port ${port}.`));

for (;;) {
  await payWithdrawals(null).catch((error: unknown) => complain("Withdrawals wait", error));
  await sleep(ROUND_MS);
}

async function connect(): Promise<Provider> {
  const file = await PROVIDERS[env["CASHIER_PROVIDER"] ?? "plain"]?.();
  const connected = env["QUORUMBOOK_KEY"] && file?.connect(env, book);
  if (connected) return connected;
  console.error(`${USAGE}\n${file?.USAGE ?? ""}`);
  return process.exit(2);
}

async function payWithdrawals(cursor: string | null): Promise<void> {
  const { items, nextCursor, hold, restoredAt } = await book.payouts(cursor);
  if (hold !== null) throw new Error(hold);
  if (restoredAt !== reportedAfter) await reportPending();
  reportedAfter = restoredAt;
  const own = items.filter(({ claim, lastingId }) => claim?.by !== "person" && !handedOver.has(lastingId));
  await Promise.all(own.map(tryPayOut));
  if (nextCursor !== null) await payWithdrawals(nextCursor);
}

/** A restore may have lost a payout that no statement has yet. Its customer could then withdraw the same money again. */
async function reportPending(): Promise<void> {
  for (const payout of await provider.pendingPayouts()) {
    await book.report(payout).catch((error: unknown) => {
      if (!(error instanceof Refused && error.code === "payment_differs")) throw error;
      complain(`Payout ${payout.reference} needs a person`, error);
    });
  }
}

async function tryPayOut(payment: Payment): Promise<void> {
  const { count, pauseUntil } = failures.get(payment.lastingId) ?? { count: 0, pauseUntil: 0 };
  if (performance.now() < pauseUntil) return;
  await payOut(payment).catch((error: unknown) => {
    complain(`Withdrawal ${payment.id} of customer ${payment.userId} waits`, error);
    if (error instanceof Refused) return;
    const pause = Math.min(count * ROUND_MS, PAUSE_MAX_MS);
    failures.set(payment.lastingId, { count: count + 1, pauseUntil: performance.now() + pause });
  });
}

/** Sends only what the provider lacks, and only with the book's leave. */
async function payOut(payment: Payment): Promise<void> {
  const isNew = payment.claim === undefined && Date.now() - Date.parse(payment.requestedAt) < FRESH_MS;
  let payout = isNew ? undefined : await provider.findPayout(payment);
  if (payout === undefined) {
    const claimed = await book.claim(payment.id);
    // After a restore, this number may be that of another payment.
    if (claimed.lastingId !== payment.lastingId) return;
    payout = await provider.payOut(claimed);
  }
  handedOver.add(payment.lastingId);
  await book.report(payout);
}

async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const paymentId = /^\/pay\?payment=(\d+)$/.exec(request.url ?? "")?.[1];
  if (request.method === "POST" && request.url === "/webhook") {
    for (const report of await provider.readWebhook(await bodyOf(request), request.headers)) {
      // A refusal needs a person. The event stays unanswered, so the provider shows it as open.
      const payment = await book.report(report);
      if (payment?.underReview) console.error(`Payment ${payment.id} waits for a person in the inbox.`);
      if (payment?.breach !== undefined) console.error(`Pay deposit ${payment.id} back: ${payment.breach}.`);
    }
    response.writeHead(204).end();
  } else if (paymentId !== undefined) {
    // QUORUMBOOK_PAY_URL sends customers here.
    const payment = await book.payment(paymentId);
    if (payment.lastingId === undefined) throw new Error("this cashier needs a book of version 4");
    if (payment.kind !== "deposit" || payment.state !== "requested") response.writeHead(404).end();
    else response.writeHead(303, { location: await provider.startDeposit(payment) }).end();
  } else response.writeHead(404).end();
}

async function bodyOf(request: IncomingMessage): Promise<string> {
  let body = "";
  for await (const part of request.setEncoding("utf8")) {
    body += part as string;
    if (body.length > WEBHOOK_BYTES_MAX) throw new BadWebhook("the body is too long");
  }
  return body;
}

function complain(what: string, error: unknown): void {
  const line = `${what}: ${(error as Error).message}`;
  if (!printed.has(line)) console.error(line);
  printed.add(line);
}
