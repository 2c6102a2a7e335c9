// What the cashier needs from a payment provider. Each file in `providers/` gives it for one of them.
import type { IncomingHttpHeaders } from "node:http";
import type { Payment } from "quorumbook/client";
import type { Book, Report } from "./book.ts";

export interface Provider {
  /** @returns the page on which the customer pays */
  startDeposit(payment: Payment): Promise<string>;
  /** Sends a withdrawal. Let the provider print its `lastingId` and `userId` in the statement. */
  payOut(payment: Payment): Promise<Report>;
  /** It must find pending payouts too, and throw if it cannot tell. An empty answer makes the cashier pay. */
  findPayout(payment: Payment): Promise<Report | undefined>;
  /** All payouts that have neither arrived nor failed. It must throw if it cannot tell. */
  pendingPayouts(): Promise<Report[]>;
  /**
   * Checks a webhook's signature, and says what it means for the book. Webhooks may come late, twice and in any order.
   *
   * @throws BadWebhook
   */
  readWebhook(body: string, headers: IncomingHttpHeaders): Promise<Report[]>;
}

/** What a provider's file exports. */
export interface ProviderFile {
  /** Its variables, as lines of the cashier's usage. */
  readonly USAGE: string;
  /** @returns undefined if a variable is missing */
  connect(env: NodeJS.ProcessEnv, book: Pick<Book, "currency">): Provider | undefined;
}

/** The provider has not sent this request. */
export class BadWebhook extends Error {}
