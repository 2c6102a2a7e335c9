// The node tells auth-server who the book's first customers are. auth-server can then notice that it has lost them.
// It says whether the book has ended or is behind its backup, because the accounts then take no change either.
// It passes the guards on, and learns whether the settings of auth-server ask for passkeys.
// The leader also reports the members, so that the signing keys are rotated when one has left.
import type { Book } from "@quorumbook/betting-core";
import { loginIdsOf } from "@quorumbook/betting-core/internal";
import type { Job } from "@quorumbook/server-kit";
import type { AccountsComparison } from "./accounts-witness.ts";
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
  readonly lacksLeader?: () => boolean;
  /** Returns undefined until the cluster has compared itself with its backup. */
  readonly isBehindBackup?: () => boolean | undefined;
  readonly beginComparison?: () => AccountsComparison | undefined;
  readonly post: PostToAuth;
  readonly onPasskeysAsked?: () => Promise<void>;
}

export class AccountsWatch {
  readonly #options: AccountsWatchOptions;
  /** So many of the first customers had no user at auth-server's last answer. */
  withoutUser = 0;
  /** Whether the accounts are in a file on the machine of auth-server. */
  isEmbedded = false;
  /** Whether an auth-server lacks the book's address, so the leader must fetch its questions about persons. */
  hasQuestions = false;
  #reportedMembers: string | undefined;
  #quickTries = QUICK_TRIES;
  readonly job: Job = {
    name: "book-report",
    purpose: "report the book to auth-server",
    subject: "accounts",
    everyMs: ASK_EVERY_MS,
    busyMs: QUICK_MS,
    quietMs: 30_000,
    run: () => this.#reportAll(),
  };

  constructor(options: AccountsWatchOptions) {
    this.#options = options;
  }

  /** Returns whether the first report is still to come. */
  async #reportAll(): Promise<boolean> {
    try {
      if (!(await this.report())) return this.#quickTries > 0;
    } catch (error) {
      if (--this.#quickTries > 0) return true;
      throw error;
    }
    this.#quickTries = 0;
    await this.#reportMembers();
    return false;
  }

  /** Returns false while this node has no book to report. @throws CallError */
  async report(): Promise<boolean> {
    const standing = this.#options.standing();
    const book = standing && this.#options.book();
    const isBehindBackup = this.#options.isBehindBackup?.();
    if (book !== undefined) {
      const guards = { ...book.guards(), hasRealMoney: book.hadCashier() };
      const comparison = standing?.hasEnded === true ? undefined : this.#options.beginComparison?.();
      await this.#ask(
        {
          customers: firstCustomersOf(book, CUSTOMERS_MAX),
          ...standing,
          ...(isBehindBackup !== undefined && { isBehindBackup }),
          ...(this.#options.lacksLeader?.() === true && { lacksLeader: true }),
          ...(book.index > 0 && { guards }),
        },
        comparison,
      );
    } else if (standing?.hasEnded === true) await this.#ask(standing);
    else if (standing !== undefined && isBehindBackup === true)
      await this.#ask({ ...standing, isBehindBackup });
    return book !== undefined;
  }

  async #reportMembers(): Promise<void> {
    const members = this.#options.members?.();
    if (members?.join() === this.#reportedMembers) return;
    if (members !== undefined) await this.#options.post("members", { members });
    this.#reportedMembers = members?.join();
  }

  async #ask(report: object, comparison?: AccountsComparison): Promise<void> {
    const answer = await this.#options.post("book", {
      ...report,
      ...(comparison && { accounts: comparison.request }),
    });
    const { withoutUser, isEmbedded, asksForPasskeys, hasQuestions, accounts } = (answer ?? {}) as Readonly<
      Record<string, unknown>
    >;
    if (typeof isEmbedded === "boolean") this.isEmbedded = isEmbedded;
    if (hasQuestions === true) this.hasQuestions = true;
    if (typeof withoutUser === "number") this.withoutUser = withoutUser;
    // After a failure, the next report asks again.
    await comparison?.conclude(accounts ?? {}).catch(() => undefined);
    if (asksForPasskeys === true) await this.#options.onPasskeysAsked?.().catch(() => undefined);
  }
}

export function firstCustomersOf(book: Book, count: number): string[] {
  const ids: string[] = [];
  for (const id of book.index === 0 ? [] : loginIdsOf(book)) if (ids.push(id) === count) break;
  return ids;
}
