// @module-tag feature
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { type BookStorageError, openStoredBookmaker, type StoredBookmaker } from "../../src/index.ts";
import { newCluster, type Records, storageIn } from "./logs.ts";

const ODDS = { home: 2, draw: 3.5, away: 4 };
const MONEY = { customer: "ann", amountCents: 300 };

/** `faults` says what becomes of the next appends. While `isDown`, all fail after those. */
async function newFaultyBook(shared: boolean) {
  const records: Records = [];
  const sound = storageIn(records);
  const link = { faults: [] as ("lost" | "stored")[], isDown: false };
  const reach = (): void => {
    if (link.isDown && link.faults.length === 0) throw new Error("no connection");
  };
  const storage = storageIn(records, {
    read: () => (reach(), records),
    append(number, bytes) {
      reach();
      const fault = link.faults.shift();
      const isStored = fault !== "lost" && sound.append(number, bytes);
      if (fault !== undefined) throw new Error("no response");
      return isStored;
    },
  });
  const open = () => openStoredBookmaker({ storage, shared, welcomeCents: 1000 });
  vi.useFakeTimers({ toFake: ["setTimeout", "performance"] });
  onTestFinished(() => void vi.useRealTimers());
  /** Lets the book's pauses pass. */
  const outcome = async <Result>(call: Promise<Result>) => {
    const settled = call.catch((error: BookStorageError) => error);
    await vi.advanceTimersByTimeAsync(10_000);
    return await settled;
  };
  const giveUp = async (book: StoredBookmaker) => {
    Object.assign(link, { faults: ["stored"], isDown: true });
    const error = (await outcome(book.deposit(MONEY))) as BookStorageError;
    link.isDown = false;
    return { error, next: shared ? book : await open() };
  };
  return { link, book: await open(), outcome, giveUp };
}

describe.each([true, false])("with shared: %s", (shared) => {
  test.each(["lost", "stored"] as const)(
    "each write without a key happens once if its record is %s",
    async (fault) => {
      const { link, book, outcome } = await newFaultyBook(shared);
      const once = async <Result>(call: () => Promise<Result>) => {
        link.faults = [fault];
        const result = await outcome(call());
        expect([result instanceof Error && result, link.faults]).toEqual([false, []]);
        return result as Result;
      };
      const match = await once(() => book.offerMatch({ home: "A", away: "B", odds: ODDS }));
      await once(() => book.offerMatch({ id: "derby", home: "C", away: "D", odds: ODDS }));
      await once(() => book.ask({ text: "Rain?", answers: ["Yes", "No"] }));
      await once(() => book.deposit(MONEY));
      await once(() => book.withdraw({ ...MONEY, amountCents: 100 }));
      await once(() => book.apply({ type: "deposit", actor: "ann", amount: 7 } as never));
      await once(() => book.bet({ customer: "ann", match, pick: "home", stakeCents: 100 }));
      const picks = [match.id, "derby"].map((id) => ({ match: id, pick: "home" }));
      const bet = await once(() => book.combine({ customer: "ann", picks, stakeCents: 100 }));
      const part = { customer: "ann", bet, stakeCents: 40 };
      const price = await book.salePrice(part);
      expect((await once(() => book.sell(part))).stakeLeftCents).toBe(60);
      expect((await book.matches()).map(({ id }) => id).sort()).toEqual(["derby", "match-1"]);
      expect(await book.questions()).toHaveLength(1);
      expect((await book.account("ann")).balanceCents).toBe(1007 + price);
    },
  );

  test("after it has given up, one identical call within a minute is the retry", async () => {
    const { book, giveUp } = await newFaultyBook(shared);
    const { error, next } = await giveUp(book);
    expect(error).toMatchObject({ code: "write_failed", message: expect.stringContaining(error.key!) });
    expect(await next.deposit({ ...MONEY, amountCents: 1 })).not.toHaveProperty("isRetry");
    const retried = await next.deposit({ amountCents: 300, customer: "ann" });
    expect(retried).toMatchObject({ isRetry: true, balanceCents: 1301 });
    expect((await next.deposit(MONEY)).balanceCents).toBe(1601);
  });

  test("a retry with the error's key, or a minute, ends that window", async () => {
    const { book, giveUp } = await newFaultyBook(shared);
    const { error, next } = await giveUp(book);
    expect((await next.deposit({ ...MONEY, key: error.key! })).balanceCents).toBe(1300);
    expect((await next.deposit(MONEY)).balanceCents).toBe(1600);
    const later = await giveUp(next);
    vi.advanceTimersByTime(60_000);
    expect((await later.next.deposit(MONEY)).balanceCents).toBe(2200);
  });
});

test.each(["lost", "stored"] as const)(
  "a retry may have fresh prices if the first record is %s",
  async (fault) => {
    const { link, book, outcome } = await newFaultyBook(true);
    const question = await book.ask({ text: "Rain?", answers: ["Yes", "No"], odds: "moving" });
    const order = { question, pick: "Yes", stakeCents: 900 };
    const retried = async <Result>(handler: () => Promise<Result>) => {
      Object.assign(link, { faults: [fault], isDown: true });
      expect(await outcome(handler())).toMatchObject({ code: "write_failed" });
      link.isDown = false;
      await book.bet({ ...order, customer: "bob", stakeCents: 500 });
      const result = await handler();
      expect(result).toHaveProperty("isRetry", true);
      return result;
    };
    const bet = await retried(async () =>
      book.bet({ ...order, customer: "ann", odds: (await book.quote(order)).odds! }),
    );
    expect(await book.bets("ann")).toHaveLength(1);
    const part = { customer: "ann", bet, stakeCents: 400 };
    const sold = await retried(async () => book.sell({ ...part, priceCents: await book.salePrice(part) }));
    expect(sold.stakeLeftCents).toBe(500);
  },
);

test("a replicated write whose outcome is unknown is sent again under its key", async () => {
  const { openAll, stores } = await newCluster(1);
  const [book] = await openAll();
  const submit = stores[0]!.submitWith.bind(stores[0]);
  const spy = vi.spyOn(stores[0]!, "submitWith").mockImplementationOnce((command, submitter) => {
    const lose = () => submitter.failed(Object.assign(new Error("unknown"), { retry: "same-key" }) as never);
    submit(command, { applied: lose, failed: lose });
  });
  expect((await book!.deposit(MONEY)).balanceCents).toBe(300);
  expect(spy).toHaveBeenCalledTimes(2);
});
