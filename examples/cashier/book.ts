// The cashier's side of the book: plain HTTP, always with the id of the book that the cashier began with.
import { open, readFile, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import { addressOf, type Payment } from "quorumbook/client";

const ANSWER_MS = 10_000;

/** The book has decided: it did what was asked, or it refuses with `code`. */
export interface Decision {
  readonly code?: string;
  readonly detail?: string;
  readonly balance?: number;
  readonly payment?: Payment;
  readonly items?: readonly Payment[];
  readonly nextCursor?: string | null;
}

export class Book {
  readonly id: string;
  readonly #url: string;
  readonly #key: string;

  private constructor(url: string, key: string, id: string) {
    this.#url = url;
    this.#key = key;
    this.id = id;
  }

  /** @param idFile keeps the book's id across restarts. It is the only state that the cashier has */
  static async open(url: string, key: string, idFile: string): Promise<Book> {
    const known = await readFile(idFile, "utf8").catch(() => "");
    if (known !== "") return new Book(url, key, known);
    const id = (await fetch(addressOf(url, "/api/rules"))).headers.get("book-id");
    if (id === null) throw new Error(`${url} is not a book, or it is not ready`);
    await writeFile(idFile, id, { flush: true });
    // The file's name must outlive a power cut too. Windows syncs a folder only if it is open for writing.
    const folder = await open(dirname(idFile), process.platform === "win32" ? "r+" : "r");
    await folder.sync();
    await folder.close();
    return new Book(url, key, id);
  }

  /** @returns undefined if the book has no payment with this id */
  async payment(id: string): Promise<Payment | undefined> {
    const found = await this.ask(`/${id}?consistency=linearizable`);
    return found.code === undefined ? (found as Payment) : undefined;
  }

  /** A chargeback or a corrected result can take back more than the customer has. */
  async isInDebt(userId: string): Promise<boolean> {
    const { balance, detail } = await this.#call(`/api/admin/users/${userId}?consistency=linearizable`);
    if (balance === undefined) throw new Error(detail);
    return balance < 0;
  }

  /**
   * Reads payments without a body, and writes with one. Every write of a cashier is safe to repeat.
   *
   * @throws Error if the outcome is unknown
   */
  ask(path: string, body?: object): Promise<Decision> {
    return this.#call(`/api/admin/payments${path}`, body);
  }

  async #call(path: string, body?: object): Promise<Decision> {
    const response = await fetch(addressOf(this.#url, path), {
      headers: {
        authorization: `Bearer ${this.#key}`,
        "book-id": this.id,
        "content-type": "application/json",
      },
      signal: AbortSignal.timeout(ANSWER_MS),
      ...(body !== undefined && { method: "POST", body: JSON.stringify(body) }),
    });
    const decision = (await response.json()) as Decision;
    if (decision.code === "history_changed") {
      // Payment ids repeat after a restore. Going on could confirm somebody else's payment, or pay one twice.
      console.error("The book was restored or replaced. Compare it with the provider's statement first.");
      process.exit(3);
    }
    if (response.status >= 500 || response.status === 429 || response.status === 401)
      throw new Error(`the book answers ${decision.code ?? response.status}`);
    return decision;
  }
}
