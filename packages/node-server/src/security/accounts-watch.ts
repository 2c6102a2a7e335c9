// The node tells auth-server who the book's first customers are. auth-server can then notice that it has lost them.
// It says whether the book has ended, because the accounts then take no change either.
// It passes the guards on, and learns whether the settings of auth-server ask for passkeys.
// The leader also reports the members, so that the signing keys are rotated when one has left.
import { setTimeout as sleep } from "node:timers/promises";
import type { Book } from "@quorumbook/betting-core";
import type { PostToAuth } from "./auth-link.ts";

const CUSTOMERS_MAX = 100;
const ASK_EVERY_MS = 2_000;
/** An auth-server that starts with this node may wait for the first report. */
const QUICK_MS = 250;
const QUICK_TRIES = 20;

export interface AccountsWatchOptions {
  /** Returns the book, once this node has caught up. */
  readonly book: () => Book | undefined;
  /** Returns the ids of the members, while this node leads. */
  readonly members?: () => readonly string[] | undefined;
  /** Returns the book's standing, once this node has looked for a mark. */
  readonly standing: () => { readonly bookId: string; readonly hasEnded: boolean } | undefined;
  readonly post: PostToAuth;
  readonly onPasskeysAsked?: () => Promise<void>;
}

export class AccountsWatch {
  readonly #options: AccountsWatchOptions;
  readonly #stopping = new AbortController();
  /** So many of the first customers had no user at auth-server's last answer. */
  withoutUser = 0;
  /** Whether the accounts are in a file on the machine of auth-server. */
  isEmbedded = false;
  #reportedMembers: string | undefined;

  constructor(options: AccountsWatchOptions) {
    this.#options = options;
  }

  start(): void {
    void this.#watch();
  }

  stop(): void {
    this.#stopping.abort();
  }

  async #watch(): Promise<void> {
    const { signal } = this.#stopping;
    for (let quickTries = QUICK_TRIES; !signal.aborted; ) {
      const hasArrived = await this.report();
      if (hasArrived !== undefined) {
        quickTries = hasArrived ? 0 : quickTries - 1;
        await this.#reportMembers();
      }
      const pauseMs = quickTries > 0 ? QUICK_MS : ASK_EVERY_MS;
      await sleep(pauseMs, undefined, { signal, ref: false }).catch(() => undefined);
    }
  }

  /** Returns whether auth-server has answered, or undefined while this node has no book to report. */
  async report(): Promise<boolean | undefined> {
    const standing = this.#options.standing();
    const book = standing && this.#options.book();
    if (book !== undefined) {
      const guards = book.guards();
      return await this.#ask({
        customers: firstCustomersOf(book, CUSTOMERS_MAX),
        ...standing,
        ...(book.index > 0 && { guards }),
      });
    }
    if (standing?.hasEnded === true) await this.#ask(standing);
    return undefined;
  }

  async #reportMembers(): Promise<void> {
    const members = this.#options.members?.();
    if (members?.join() === this.#reportedMembers) return;
    const answer = members && (await this.#options.post("members", { members }).catch(() => undefined));
    this.#reportedMembers = answer === undefined ? undefined : members?.join();
  }

  /** Other requests report an auth-server that is down. One of release 0.2.0 has no such route. */
  async #ask(report: object): Promise<boolean> {
    const answer = await this.#options.post("book", report).catch(() => undefined);
    const { withoutUser, isEmbedded, asksForPasskeys } = (answer ?? {}) as Readonly<Record<string, unknown>>;
    if (typeof isEmbedded === "boolean") this.isEmbedded = isEmbedded;
    if (typeof withoutUser === "number") this.withoutUser = withoutUser;
    // After a failure, the next report asks again.
    if (asksForPasskeys === true) await this.#options.onPasskeysAsked?.().catch(() => undefined);
    return answer !== undefined;
  }
}

export function firstCustomersOf(book: Book, count: number): string[] {
  const ids: string[] = [];
  for (const id of book.index === 0 ? [] : book.userIds()) if (ids.push(id) === count) break;
  return ids;
}
