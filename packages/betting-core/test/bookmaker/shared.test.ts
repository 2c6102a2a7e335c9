// @module-tag long
// Each rule of a shared book by itself. shared-storage.test.ts mixes them at random.
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { setTimeout as sleep } from "node:timers/promises";
import { newFolder } from "@quorumbook/test-support";
import { expect, onTestFinished, test, vi } from "vitest";
import { BYTES_MAX } from "../../src/bookmaker/record-sizes.ts";
import {
  type BookStorage,
  checkBookStorage,
  openStoredBookmaker,
  Refusal,
  type StoredBookmaker,
} from "../../src/index.ts";
import { collectWarnings, type Records, storageIn } from "./logs.ts";

const deposit = (customer: string) => ({ customer, amountCents: 5000, key: "first" });
const withCode = (code: string): unknown => expect.objectContaining({ code });

type Functions = Omit<BookStorage, "read" | "append"> & {
  read: BookStorage["read"];
  append: BookStorage["append"];
};

/** `changes` replaces methods of the first instance's storage, also later. */
async function pair() {
  const records: Records = [];
  const plain: Functions = storageIn(records, {
    read: (after = 0) => records.filter(({ number }) => number > after),
  });
  const changes = { ...plain };
  const [one, other] = await Promise.all(
    [changes, plain].map((storage) => openStoredBookmaker({ storage, shared: true })),
  );
  const heard: string[] = [];
  one!.subscribe((event) => event.type === "balance" && heard.push(event.account.customer));
  return { one: one!, other: other!, records, plain, changes, heard };
}

function lowerRecordLimit(bytes = 30_000): void {
  const { record } = BYTES_MAX;
  BYTES_MAX.record = bytes;
  onTestFinished(() => void (BYTES_MAX.record = record));
}

const outgrowSnapshot = (book: StoredBookmaker) =>
  Promise.all(Array.from({ length: 600 }, (_, at) => book.deposit(deposit(`${at}`.padEnd(120)))));

/** The first read is that of the write, and the second that of its snapshot. */
function beforeSnapshot(storage: BookStorage, step: () => unknown): void {
  const read = storage.read.bind(storage);
  let reads = 0;
  storage.read = async (after) => {
    if (++reads === 2) await step();
    return read(after);
  };
}

test("two instances that open an empty storage at once get one book, and each sees the other's writes", async () => {
  const { one, other, records, heard } = await pair();
  expect(records).toHaveLength(1);
  await other.deposit(deposit("ann"));
  expect((await one.deposit(deposit("ann"))).balanceCents).toBe(5000);
  await one.deposit(deposit("bob"));
  expect([await other.customers(), heard]).toEqual([
    ["ann", "bob"],
    ["ann", "bob"],
  ]);
});

test("a call reads only from its last record on, and with shared: false it reads and locks nothing", async () => {
  const { one, other, plain, changes } = await pair();
  const read = (changes.read = vi.fn<BookStorage["read"]>(plain.read));
  await other.deposit(deposit("ann"));
  await one.house();
  await one.house();
  expect(read.mock.calls.splice(0)).toEqual([[0], [1]]);
  const lock = vi.fn<NonNullable<BookStorage["lock"]>>();
  await (await openStoredBookmaker({ storage: { ...changes, lock }, shared: false })).deposit(deposit("bob"));
  expect([read.mock.calls, lock.mock.calls]).toEqual([[[]], []]);
});

test("a read does not fetch a snapshot that it has already", async () => {
  const { one, other, records, plain, changes } = await pair();
  await outgrowSnapshot(other);
  await other.close();
  await one.house();
  const read = (changes.read = vi.fn<BookStorage["read"]>(plain.read));
  await one.house();
  expect(read.mock.calls).toEqual([[records[0]!.number]]);
});

test.each([0, 1, 2])(
  "after a restore and %i writes of the other instance, an instance follows the storage",
  async (writes) => {
    const warnings = collectWarnings();
    const { one, other, records, heard } = await pair();
    await other.deposit(deposit("ann"));
    const backup = [...records];
    await one.deposit(deposit("lost"));
    records.splice(0, records.length, ...backup);
    const names = ["bob", "cat"].slice(0, writes);
    for (const name of names) await other.deposit(deposit(name));
    expect(await one.customers()).toEqual(["ann", ...names]);
    expect(warnings).toEqual([expect.stringContaining("has lost writes")]);
    await other.deposit(deposit("dan"));
    await one.season();
    expect(heard).toEqual(["ann", "lost", "dan"]);
  },
);

test.each(["small", "large", "in parts"])(
  "after a restore, no write builds on a lost record that is %s, although its number is in use again",
  async (size) => {
    collectWarnings();
    if (size === "in parts") lowerRecordLimit(10_000);
    const { one, other, records, plain } = await pair();
    const write = (book: StoredBookmaker, name: string) =>
      Promise.all(
        Array.from({ length: size === "small" ? 1 : 200 }, (_, at) =>
          book.deposit(deposit(at === 0 ? name : `${name} ${at}`.padEnd(120))),
        ),
      );
    await write(one, "ann");
    const { length } = records.splice(1);
    await write(other, "bob");
    expect(records).toHaveLength(1 + length);
    await expect(one.withdraw({ customer: "ann", amountCents: 5000 })).rejects.toThrow(Refusal);
    expect(await (await openStoredBookmaker({ storage: plain })).customers()).toContain("bob");
  },
);

test("a write that loses a race is decided again, and nobody sees its first attempt", async () => {
  const { one, other, plain, changes, heard } = await pair();
  await one.deposit(deposit("ann"));
  changes.append = async (number, bytes) => {
    changes.append = plain.append;
    await other.withdraw({ customer: "ann", amountCents: 4000 });
    return plain.append(number, bytes);
  };
  const [withdrawn, seen] = await Promise.allSettled([
    one.withdraw({ customer: "ann", amountCents: 3000 }),
    one.account("ann"),
  ]);
  expect(withdrawn).toMatchObject({ reason: withCode("insufficient_balance") });
  expect(seen).toMatchObject({ value: { balanceCents: 1000 } });
  expect(heard).toEqual(["ann", "ann"]);
});

test("ten lost races end in storage_busy, and the book stays open", async () => {
  const { one, plain, changes, heard } = await pair();
  const append = (changes.append = vi.fn<BookStorage["append"]>(() => false));
  await expect(one.deposit(deposit("ann"))).rejects.toEqual(withCode("storage_busy"));
  expect([append.mock.calls.length, await one.customers(), heard]).toEqual([10, [], []]);
  changes.append = plain.append;
  expect((await one.deposit(deposit("ann"))).balanceCents).toBe(5000);
});

test.each([
  ["stored", ["ann"]],
  ["not stored", []],
])(
  "a write without a response that is %s is never repeated, and later calls see the truth",
  async (state, customers) => {
    const { one, plain, changes, heard } = await pair();
    const append = (changes.append = vi.fn<BookStorage["append"]>(async (number, bytes) => {
      if (state === "stored") await plain.append(number, bytes);
      throw new Error("Timed out");
    }));
    const [written, seen] = await Promise.allSettled([one.deposit(deposit("ann")), one.customers()]);
    expect([written, seen]).toMatchObject([{ reason: withCode("write_failed") }, { value: customers }]);
    expect([append.mock.calls.length, heard]).toEqual([1, customers]);
  },
);

test("a lock that is a transaction acknowledges nothing if its commit fails", async () => {
  const { one, records, changes, heard } = await pair();
  changes.lock = async (work) => {
    await work();
    records.length = 1;
    throw new Error("Rolled back");
  };
  await expect(one.deposit(deposit("ann"))).rejects.toEqual(withCode("write_failed"));
  expect([await one.customers(), heard]).toEqual([[], []]);
});

test("a lock that is not granted and a read that fails leave the book open", async () => {
  const { one, plain, changes } = await pair();
  changes.lock = () => Promise.reject(new Error("Timed out"));
  await expect(one.deposit(deposit("ann"))).rejects.toEqual(withCode("storage_busy"));
  changes.read = () => Promise.reject(new Error("Timed out"));
  await expect(one.customers()).rejects.toEqual(withCode("storage_unreadable"));
  changes.read = plain.read;
  expect(await one.customers()).toEqual([]);
});

test.each(["whole", "in parts"])("an instance continues after the other's snapshot, %s", async (how) => {
  if (how === "in parts") lowerRecordLimit();
  const { one, other, records } = await pair();
  await outgrowSnapshot(other);
  await other.close();
  expect(records[0]!.number).toBeGreaterThan(1);
  expect(records.length > 1).toBe(how === "in parts");
  await one.deposit(deposit("ann"));
  expect(await one.customers()).toHaveLength(601);
  await expect(other.customers()).rejects.toEqual(withCode("book_closed"));
});

test("a snapshot in parts that loses a race is abandoned, and deletes nothing", async () => {
  lowerRecordLimit();
  const warnings = collectWarnings();
  const { one, other, plain, changes } = await pair();
  const replace = (changes.replace = vi.fn<BookStorage["replace"]>());
  const append = vi.fn<BookStorage["append"]>(async (number, bytes) => {
    if (append.mock.calls.length === 2) await other.deposit(deposit("ann"));
    return plain.append(number, bytes);
  });
  beforeSnapshot(changes, () => (changes.append = append));
  await outgrowSnapshot(one);
  await one.close();
  expect([append.mock.calls.length, replace.mock.calls]).toEqual([2, []]);
  expect(warnings.join()).toContain("could not be compacted");
  expect(await other.customers()).toHaveLength(601);
  await other.close();
});

test("a reader that meets half of a large record applies it once it is complete", async () => {
  lowerRecordLimit();
  const { one, other, plain, changes } = await pair();
  const seen: number[] = [];
  changes.append = async (number, bytes) => {
    const isStored = await plain.append(number, bytes);
    seen.push((await other.customers()).length);
    return isStored;
  };
  await outgrowSnapshot(one);
  expect(seen.slice(0, 2)).toEqual([0, 0]);
  expect(seen.at(-1)).toBe(600);
});

test("a snapshot does not overwrite a part that another instance is about to complete", async () => {
  const { one, other, records, plain, changes } = await pair();
  const { append } = plain;
  const [begun, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const due = Promise.withResolvers<void>();
  beforeSnapshot(changes, () => {
    due.resolve();
    return begun.promise;
  });
  const growing = outgrowSnapshot(one);
  await due.promise;
  plain.append = async (number, bytes) => {
    const isStored = await append(number, bytes);
    BYTES_MAX.record = 8 << 20;
    begun.resolve();
    return resumed.promise.then(() => isStored);
  };
  lowerRecordLimit(100);
  const writing = other.deposit(deposit("ann".padEnd(120)));
  await growing;
  expect(records[0]!.number).toBe(1);
  resumed.resolve();
  await writing;
  expect(await one.customers()).toHaveLength(601);
});

test.each<[string, (records: Records) => Partial<BookStorage>]>([
  ["only the higher records", (records) => ({ read: () => records })],
  ["two connections at once", () => ({ lock: (work) => work() })],
  ["resolve only after it", () => ({ lock: () => Promise.resolve() })],
])(
  "only when asked, the contract test rejects a storage that cannot be shared well: %s",
  async (words, bugOf) => {
    const check = (options?: { shared: true }) => {
      const records: Records = [];
      const read = (after = 0) => records.filter(({ number }) => number > after);
      return checkBookStorage(() => storageIn(records, { read, ...bugOf(records) }), options!);
    };
    await check();
    await expect(check({ shared: true })).rejects.toThrow(words);
  },
);

/** A synchronous driver, whose lock is a transaction. `replace` runs between the two statements. */
function sqliteStorage(file: string, [begin, end]: readonly [string, string]): BookStorage {
  const database = new DatabaseSync(file);
  onTestFinished(() => database.close());
  database.exec(`pragma journal_mode = wal; pragma synchronous = off;
    create table if not exists book (number integer primary key, bytes blob not null)`);
  const tryLock = (): boolean => {
    try {
      database.exec("begin immediate");
      return true;
    } catch {
      return false;
    }
  };
  return {
    read: (after = 0) =>
      database.prepare("select * from book where number > ? order by number").all(after) as never,
    append: (number, bytes) =>
      database
        .prepare("insert into book select ?1, ?2 where ?1 = (select coalesce(max(number), 0) + 1 from book)")
        .run(number, bytes).changes === 1,
    replace(number, bytes) {
      database.exec(begin);
      if (database.prepare("update book set bytes = ? where number = ?").run(bytes, number).changes === 1)
        database.prepare("delete from book where number < ?").run(number);
      database.exec(end);
    },
    async lock(work) {
      while (!tryLock()) await sleep(1);
      try {
        await work();
      } catch (error) {
        database.exec("rollback");
        throw error;
      }
      database.exec("commit");
    },
  };
}

test("the contract test calls replace inside lock, as a shared book does", async () => {
  const check = (statements: [string, string], shared: boolean) => {
    const file = join(newFolder(), "book.db");
    return checkBookStorage(() => sqliteStorage(file, statements), { shared });
  };
  await expect(check(["begin", "commit"], true)).rejects.toThrow(/inside lock.*within a transaction/);
  await check(["begin", "commit"], false);
  await check(["savepoint snapshot", "release snapshot"], true);
});

test("an instance that cannot catch up within the lock's time does so before it takes the lock", async () => {
  const { one, other, plain, changes } = await pair();
  let isLocked = false;
  changes.lock = async (work) => {
    isLocked = true;
    await work().finally(() => (isLocked = false));
  };
  changes.read = async (after) => {
    const records = await plain.read(after);
    if (isLocked && records.length > 1) throw new Error("the lock has expired");
    return records;
  };
  await other.deposit(deposit("bob"));
  await expect(one.deposit(deposit("ann"))).rejects.toEqual(withCode("storage_unreadable"));
  expect((await one.deposit(deposit("ann"))).balanceCents).toBe(5000);
});
