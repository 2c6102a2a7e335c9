// A program that follows the change feed as docs/guides/changes.md says.
import { isDeepStrictEqual } from "node:util";
import type { ChangesPage } from "@quorumbook/client";
import { demand } from "../laws.ts";
import { pass, within } from "../wait.ts";
import type { Site } from "./site.ts";
import { ask } from "./visits.ts";

type Item = Pick<ChangesPage["items"][number], "id" | "index" | "at" | "type"> & {
  readonly money: readonly [string, number, number] | undefined;
};

export class FeedConsumer {
  /** How many items it was told to drop. */
  dropped = 0;
  isPaused = false;
  readonly #site: Site;
  readonly #key: string;
  readonly #everSeen = new Map<string, Item>();
  #items: Item[] = [];
  #cursor: string | undefined;
  #turn = 0;

  private constructor(site: Site, key: string) {
    this.#site = site;
    this.#key = key;
  }

  /** It asks the machines in turn, until the world ends. */
  static async start(site: Site): Promise<FeedConsumer> {
    const created = await site.first.must("keys create Warehouse --scope read");
    const consumer = new FeedConsumer(site, /qbk_[\w-]+/.exec(created)![0]);
    void (async () => {
      for (; ; await pass(2)) if (!consumer.isPaused) await consumer.#readPage();
    })();
    return consumer;
  }

  /** It must have the same items as a consumer that begins now, and their amounts must add up to the book's balances. */
  async audit(): Promise<void> {
    const fresh = new FeedConsumer(this.#site, this.#key);
    for (const each of [fresh, this])
      await within(60, "the change feed is read to its end", () => each.#readToEnd(), "true feed");
    const wrong = fresh.#items.find((item, place) => !isDeepStrictEqual(item, this.#items[place]));
    demand("true feed", wrong === undefined, `the consumer lacks ${JSON.stringify(wrong)}`);
    const sums = new Map<string, number>();
    for (const { id, money } of this.#items) {
      if (money === undefined) continue;
      const [userId, amount, balance] = money;
      sums.set(userId, (sums.get(userId) ?? 0) + amount);
      demand(
        "true feed",
        sums.get(userId) === balance,
        `at ${id} it has ${sums.get(userId)}, and the book ${balance}`,
      );
    }
  }

  /** Returns false if a request brings no progress. Pages from the archive are short, so it does not pause between them. */
  async #readToEnd(): Promise<boolean> {
    for (;;) {
      const cursor = this.#cursor;
      if (await this.#readPage()) return true;
      if (this.#cursor === cursor) return false;
    }
  }

  /** Returns whether it has reached the end. */
  async #readPage(): Promise<boolean> {
    const [cursor, { machines }] = [this.#cursor, this.#site];
    const query = `limit=1000&consistency=linearizable${cursor === undefined ? "" : `&cursor=${cursor}`}`;
    const url = `${machines[this.#turn++ % machines.length]?.url}/api/admin/changes?${query}`;
    const { status, text } = await ask(url, { headers: { authorization: `Bearer ${this.#key}` } });
    if (cursor !== this.#cursor) return false;
    demand("true feed", status !== 400, `its cursor ${cursor} is refused: ${text}`);
    if (status === 409 && text.includes("cursor_outdated")) {
      const refusal = JSON.parse(text) as { fromIndex: number; cursor: string };
      const kept = this.#items.filter(({ index }) => index < refusal.fromIndex);
      this.dropped += this.#items.length - kept.length;
      [this.#items, this.#cursor] = [kept, refusal.cursor];
    }
    if (status !== 200) return false;
    const page = JSON.parse(text) as ChangesPage;
    for (const { id, index, at, type, money } of page.items) {
      const item: Item = { id, index, at, type, money: money && [money.userId, money.amount, money.balance] };
      demand("true feed", isDeepStrictEqual(this.#everSeen.get(id) ?? item, item), `${id} names two items`);
      this.#everSeen.set(id, item);
      this.#items.push(item);
    }
    this.#cursor = page.nextCursor;
    return !page.hasMore;
  }
}
