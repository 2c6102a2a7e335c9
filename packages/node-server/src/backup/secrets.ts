// The parts of a backup that can forge tokens, approvals and receipts. They exist only encrypted to the operator's key.
import { bodyOf, encrypt } from "@quorumbook/server-kit";
import type { BookKeys } from "./book-copy.ts";

const ANSWER_MS = 10_000;

export type FetchAccounts = (url: URL, options: { signal: AbortSignal }) => Promise<Response>;

export class Secrets {
  readonly #publicKeys: readonly string[];
  readonly #keys: () => BookKeys;
  readonly #accountsUrl: URL;
  readonly #fetchAccounts: FetchAccounts | undefined;

  /** @param auth any address of auth-server */
  constructor(publicKeys: readonly string[], keys: () => BookKeys, auth: URL, fetchAccounts?: FetchAccounts) {
    this.#publicKeys = publicKeys;
    this.#keys = keys;
    this.#accountsUrl = new URL("/internal/backup", auth);
    this.#fetchAccounts = fetchAccounts;
  }

  /** Returns undefined if this node has no backup key. */
  keys(): AsyncIterable<Uint8Array> | undefined {
    return this.#publicKeys.length === 0
      ? undefined
      : encrypt([Buffer.from(JSON.stringify(this.#keys()))], this.#publicKeys);
  }

  /**
   * auth-server encrypts the accounts itself. The result is undefined if it has no backup key, or is of an older
   * release.
   */
  async accounts(): Promise<ReadableStream<Uint8Array> | undefined> {
    const giveUp = new AbortController();
    const timer = setTimeout(() => giveUp.abort(), ANSWER_MS);
    const answer = await (this.#fetchAccounts ?? fetch)(this.#accountsUrl, { signal: giveUp.signal })
      .catch((cause: unknown) => {
        throw new Error("auth-server does not answer", { cause });
      })
      .finally(() => clearTimeout(timer));
    // A web server in front of auth-server may answer every path with its page, which must not count as a copy.
    const type = answer.headers.get("content-type");
    const body = bodyOf(answer);
    if (answer.status === 200 && type === "application/octet-stream" && body !== undefined) return body;
    await body?.cancel();
    if (answer.status === 204 || answer.status === 404) return undefined;
    if (answer.status === 200)
      throw new Error(
        `${this.#accountsUrl.origin} sent ${type} instead of the accounts. This node must reach auth-server itself, not a proxy`,
      );
    throw new Error(`auth-server answered ${answer.status}`);
  }
}
