// The parts of a backup that can forge tokens, approvals and receipts. They exist only encrypted to the operator's key.
import { type AccountsPosition, bodyOf, directCaller, encrypt } from "@quorumbook/server-kit";
import type { BookKeys } from "./book-copy.ts";

/** auth-server reads all accounts before it knows whether they have changed. */
const ANSWER_MS = 60_000;
/** Changes come at once, and the next try may reach another auth-server. */
const CHANGES_MS = 10_000;
const ENCRYPTED = "application/octet-stream";

export type FetchAccounts = (
  url: URL,
  options: { signal: AbortSignal; headers: Record<string, string> },
) => Promise<Response>;

/** The tag changes with the accounts. */
export interface AccountsCopy {
  readonly data: ReadableStream<Uint8Array>;
  readonly tag: string | undefined;
  /** The copy has auth-server's journal up to this batch. */
  readonly upTo?: number | undefined;
  /** The endings of the keys that it is encrypted to. */
  readonly keys?: readonly string[] | undefined;
}

export interface AccountChanges {
  readonly data: Uint8Array;
  readonly upTo: number;
  /** A whole copy from before this batch lacks changes that the journal could not name. */
  readonly wholeFrom: number;
}

interface ChangesWanted extends Expected {
  /** The caller has the changes up to this batch. Without it, the caller gets all that the journal has. */
  readonly after: number | undefined;
  /** Whether changes that decide nothing may wait. */
  readonly isPatient: boolean;
}

const WITHOUT_CHANGES: Readonly<Record<number, "none" | "can_wait" | "lost">> = {
  202: "can_wait",
  304: "none",
  410: "lost",
};

interface AccountsWanted extends Expected {
  /** The caller has the accounts with this tag. */
  readonly unless?: string | undefined;
}

export interface Expected {
  /** auth-server refuses if its database was reverted to before this position. */
  readonly position?: AccountsPosition | undefined;
  /** auth-server refuses if it has lost the accounts of the book with this first customer. */
  readonly firstCustomer?: string | undefined;
}

export class Secrets {
  /** The keys were replaced, and this node has not stored them since. */
  areKeysUnsent = false;
  readonly publicKeys: readonly string[];
  readonly #keys: () => BookKeys;
  readonly #accountsUrl: URL;
  readonly #fetchAccounts: FetchAccounts | undefined;

  /** @param auth any address of auth-server */
  constructor(publicKeys: readonly string[], keys: () => BookKeys, auth: URL, fetchAccounts?: FetchAccounts) {
    this.publicKeys = publicKeys;
    this.#keys = keys;
    this.#accountsUrl = new URL("/internal/backup", auth);
    this.#fetchAccounts = fetchAccounts;
  }

  /** What `keys` encrypts. */
  get keysText(): string {
    return JSON.stringify(this.#keys());
  }

  /** Returns undefined if this node has no backup key. */
  keys(): AsyncIterable<Uint8Array> | undefined {
    return this.publicKeys.length === 0 ? undefined : encrypt([Buffer.from(this.keysText)], this.publicKeys);
  }

  /** auth-server encrypts the accounts itself. The result is undefined if it has no backup key. */
  async accounts({ unless, ...expected }: AccountsWanted = {}): Promise<AccountsCopy | "same" | undefined> {
    const giveUp = new AbortController();
    const timer = setTimeout(() => giveUp.abort(), ANSWER_MS);
    const headers = unless === undefined ? {} : { "if-none-match": unless };
    const answer = await this.#ask(this.#accountsUrl, giveUp.signal, expected, headers).finally(() =>
      clearTimeout(timer),
    );
    // A web server in front of auth-server may answer every path with its page, which must not count as a copy.
    const type = answer.headers.get("content-type");
    const body = bodyOf(answer);
    if (answer.status === 200 && type === ENCRYPTED && body !== undefined)
      return {
        data: body,
        tag: answer.headers.get("etag") ?? undefined,
        upTo: batchIn(answer, "up-to"),
        keys: answer.headers.get("accounts-keys")?.split(","),
      };
    await body?.cancel();
    if (answer.status === 304) return "same";
    if (answer.status === 204) return undefined;
    if (answer.status === 200)
      throw new Error(
        `${this.#accountsUrl.origin} sent ${type} instead of the accounts. This node must reach auth-server itself, not a proxy`,
      );
    throw refusalOf(answer);
  }

  /** @returns "lost" if the journal does not reach back so far, and undefined if auth-server has no backup key or another server responds */
  async accountChanges({
    after,
    isPatient,
    ...expected
  }: ChangesWanted): Promise<AccountChanges | "none" | "can_wait" | "lost" | undefined> {
    const url = new URL("backup/changes", this.#accountsUrl);
    if (after !== undefined) url.searchParams.set("after", String(after));
    if (isPatient) url.searchParams.set("patient", "1");
    const answer = await this.#ask(url, AbortSignal.timeout(CHANGES_MS), expected);
    const data = new Uint8Array(await answer.arrayBuffer());
    const [upTo, wholeFrom = 0] = [batchIn(answer, "up-to"), batchIn(answer, "whole-from")];
    if (answer.status === 200 && upTo !== undefined) return { data, upTo, wholeFrom };
    if (answer.status === 200 || answer.status === 204) return undefined;
    const word = WITHOUT_CHANGES[answer.status];
    if (word === undefined) throw refusalOf(answer);
    return word;
  }

  async #ask(
    url: URL,
    signal: AbortSignal,
    { firstCustomer, position }: Expected,
    more = {},
  ): Promise<Response> {
    const headers = {
      ...more,
      ...(firstCustomer !== undefined && { "book-first-customer": firstCustomer }),
      ...(position && { "book-accounts-position": JSON.stringify(position) }),
    };
    return await (this.#fetchAccounts ?? directCaller.send)(url, { signal, headers }).catch(
      (cause: unknown) => {
        throw new Error("auth-server does not respond", { cause });
      },
    );
  }
}

function batchIn({ headers }: Response, name: "up-to" | "whole-from"): number | undefined {
  const text = headers.get(`accounts-${name}`) ?? "";
  return /^\d{1,15}$/.test(text) ? Number(text) : undefined;
}

function refusalOf({ status }: Response): Error {
  return new Error(
    status === 409
      ? "auth-server has lost the accounts of this book, or their newest changes, so the backup keeps its last copy"
      : `auth-server answered ${status}`,
  );
}
