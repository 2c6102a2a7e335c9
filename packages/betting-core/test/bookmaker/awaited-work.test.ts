// @module-tag feature
// A serverless function is frozen as soon as its call returns, so nothing of the storage may be under way by then.
import { setImmediate as turn } from "node:timers/promises";
import { expect, test, vi } from "vitest";
import { type BookStorage, openBookmaker, openStoredBookmaker } from "../../src/index.ts";
import { ODDS } from "./desk.ts";
import { collectWarnings, type Records, storageIn } from "./logs.ts";

/** A few hundred of these make a snapshot due. */
const deposit = (at: number) => ({ customer: "ann".padEnd(120), amountCents: 1, key: `${at}`.padEnd(60) });

/** Each of its calls takes a turn of the event loop before and after its work. */
function slowStorage() {
  const records: Records = [];
  const plain = storageIn(records, { read: (after = 0) => records.filter(({ number }) => number > after) });
  const calls = { begun: 0, open: 0, locks: 0 };
  const slowly = async <Result>(work: () => Result): Promise<Awaited<Result>> => {
    calls.begun++;
    calls.open++;
    try {
      await turn();
      return await work();
    } finally {
      await turn();
      calls.open--;
    }
  };
  const storage: BookStorage = {
    read: (after) => slowly(() => plain.read(after)),
    append: (number, bytes) => slowly(() => plain.append(number, bytes)),
    replace: (number, bytes) => slowly(() => plain.replace(number, bytes)),
    lock(work) {
      calls.locks++;
      return slowly(work);
    },
  };
  return { storage, records, calls };
}

test.each([true, false])("with shared: %s, no lock or snapshot outlives a call", async (shared) => {
  const { storage, records, calls } = slowStorage();
  const book = await openStoredBookmaker({ storage, shared });
  const expectIdleAfter = async (call: Promise<unknown>): Promise<void> => {
    await call.catch(() => undefined);
    const { begun, open } = calls;
    await turn();
    expect([open, calls.begun]).toEqual([0, begun]);
  };
  for (let at = 0; at < 400; at++) await expectIdleAfter(book.deposit(deposit(at)));
  expect(records[0]!.number).toBeGreaterThan(1);
  // These store nothing.
  await expectIdleAfter(book.upgrade());
  await expectIdleAfter(book.deposit({} as never));
  await expectIdleAfter(Promise.race([book.customers(), book.upgrade()]));
});

test.each([true, false])("with shared: %s, a snapshot that fails does not fail its write", async (shared) => {
  const warnings = collectWarnings();
  const { storage } = slowStorage();
  storage.replace = () => Promise.reject(new Error("No space left"));
  const book = await openStoredBookmaker({ storage, shared });
  await Promise.all(Array.from({ length: 400 }, (_, at) => book.deposit(deposit(at))));
  expect(warnings).toEqual([expect.stringContaining("could not be compacted")]);
  expect((await (await openStoredBookmaker({ storage })).house()).customersCents).toBe(400);
});

test("after a failed write, the book reloads once for all waiting calls, and no read shows that write", async () => {
  const { storage } = slowStorage();
  const book = await openStoredBookmaker({ storage, shared: true });
  await book.deposit(deposit(0));
  const read = vi.spyOn(storage, "read");
  vi.spyOn(storage, "append").mockRejectedValue(new Error("No space left"));
  const calls = [1, 2, 3].flatMap((at) => [book.house(), book.deposit(deposit(at))]);
  const [seen, failed] = [{ value: { customersCents: 1 } }, { reason: { code: "write_failed" } }];
  expect(await Promise.allSettled(calls)).toMatchObject([seen, failed, seen, failed, seen, failed]);
  expect(read.mock.calls.filter(([after]) => after === 0)).toHaveLength(1);
});

test("a read that turns out to write takes the lock before it changes the book", async () => {
  const older = openBookmaker({ version: 4, welcomeCents: 10_000 });
  const match = older.offerMatch({ home: "Leeds", away: "Hull", odds: ODDS });
  const bet = older.bet({ customer: "ann", match, pick: "home", stakeCents: 1000 });
  const { storage, records, calls } = slowStorage();
  const book = await openStoredBookmaker({ storage, shared: true, from: await older.save(), version: 4 });
  const { locks } = calls;
  // The price of a part upgrades this book.
  const order = { customer: "ann", bet, stakeCents: 500 };
  for (let times = 0; times < 2; times++) expect(await book.salePrice(order)).toBe(older.salePrice(order));
  expect([calls.locks - locks, records.length]).toEqual([1, 2]);
});
