// @module-tag long
import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test, vi } from "vitest";
import { type BookStorage, checkBookStorage, openBookmaker, openStoredBookmaker } from "../../src/index.ts";
import { collectWarnings, type Records, storageIn } from "./logs.ts";

const DEPOSIT = { customer: "ann", amountCents: 5000, key: "first" };
const withCode = (code: string): unknown => expect.objectContaining({ code });
const aMoment = () => new Promise((resolve) => setImmediate(resolve));

/** Each write after the first waits until the test ends it. */
async function slowBook() {
  const records: Records = [];
  const writes: { store(): void; fail(): void }[] = [];
  const plain = storageIn(records);
  const append: BookStorage["append"] = (number, bytes) =>
    number === 1
      ? plain.append(number, bytes)
      : new Promise((resolve, reject) =>
          writes.push({
            store: () => resolve(plain.append(number, bytes)),
            fail: () => reject(new Error("The disk is full")),
          }),
        );
  return { book: await openStoredBookmaker({ storage: { ...plain, append } }), records, writes };
}

function silenceWarnings() {
  const warned = vi.spyOn(console, "warn").mockImplementation(() => undefined);
  onTestFinished(() => warned.mockRestore());
  return warned;
}

test("a stored book has every method of the book in memory", async () => {
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(openBookmaker())).filter(
    (name) => name !== "constructor" && name !== "core",
  );
  expect(Object.keys(await openStoredBookmaker({ storage: storageIn([]) })).toSorted()).toEqual(
    [...methods, "close", "query"].toSorted(),
  );
});

test("no answer, refusal, read or event shows an act before it is stored, and waiting acts share a record", async () => {
  const { book, writes } = await slowBook();
  const heard: unknown[] = [];
  book.subscribe((event) => heard.push(event.type));
  void book.deposit(DEPOSIT).then(() => heard.push("deposited"));
  await aMoment();
  void book.account("ann").then(({ balanceCents }) => heard.push(balanceCents));
  void book.withdraw({ customer: "ann", amountCents: 9000 }).catch(({ code }) => heard.push(code));
  void book
    .withdraw({ customer: "ann", amountCents: 1000 })
    .then(({ balanceCents }) => heard.push(balanceCents));
  await aMoment();
  expect(heard).toEqual([]);
  writes[0]!.store();
  await aMoment();
  expect(heard.splice(0)).toEqual(["balance", "deposited", 5000]);
  writes[1]!.store();
  await aMoment();
  expect(heard).toEqual(["balance", "insufficient_balance", 4000]);
  expect(writes).toHaveLength(2);
});

test("a failed write fails all that waited, tells no listener, and closes the book", async () => {
  const { book, records, writes } = await slowBook();
  const listener = vi.fn<() => void>();
  book.subscribe(listener);
  const first = book.deposit(DEPOSIT);
  await aMoment();
  const calls = Promise.allSettled([first, book.account("ann"), book.deposit({ ...DEPOSIT, key: "second" })]);
  writes[0]!.fail();
  expect(await calls).toEqual(
    Array.from({ length: 3 }, () => ({ status: "rejected", reason: withCode("write_failed") })),
  );
  await expect(book.house()).rejects.toMatchObject({
    code: "book_closed",
    message: expect.stringContaining("The disk is full"),
  });
  expect([writes.length, listener.mock.calls]).toEqual([1, []]);
  const again = await openStoredBookmaker({ storage: storageIn(records) });
  expect((await again.deposit(DEPOSIT)).balanceCents).toBe(5000);
});

test("a write that was stored but not answered is not doubled by its repeat", async () => {
  const { book, records, writes } = await slowBook();
  void book.deposit(DEPOSIT);
  await aMoment();
  writes[0]!.store();
  const again = await openStoredBookmaker({ storage: storageIn(records) });
  expect((await again.deposit(DEPOSIT)).balanceCents).toBe(5000);
});

test("the writer that comes second is refused, and changes nothing", async () => {
  const records: Records = [];
  const one = await openStoredBookmaker({ storage: storageIn(records) });
  const other = await openStoredBookmaker({ storage: storageIn(records) });
  await one.deposit(DEPOSIT);
  await expect(other.deposit({ ...DEPOSIT, customer: "ben" })).rejects.toEqual(withCode("storage_in_use"));
  await expect(other.customers()).rejects.toEqual(withCode("book_closed"));
  await one.deposit({ ...DEPOSIT, key: "second" });
  expect(await (await openStoredBookmaker({ storage: storageIn(records) })).customers()).toEqual(["ann"]);
});

test("a storage that hangs gets a bounded number of waiting calls, and close waits for them", async () => {
  const { book, writes } = await slowBook();
  const calls = [book.deposit(DEPOSIT), ...Array.from({ length: 9_999 }, () => book.customers())];
  await expect(book.deposit({ ...DEPOSIT, key: "second" })).rejects.toEqual(withCode("storage_busy"));
  const closed = vi.fn<() => void>();
  const closing = book.close().then(closed);
  await aMoment();
  expect(closed).not.toHaveBeenCalled();
  writes[0]!.store();
  await closing;
  expect((await Promise.all(calls))[0]).toMatchObject({ balanceCents: 5000 });
});

test.each([
  ["works", (records: Records) => storageIn(records), 1],
  ["fails", (records: Records) => storageIn(records, { replace: () => Promise.reject(new Error("No")) }), 0],
  [
    "deletes nothing",
    (records: Records) =>
      storageIn(records, { replace: (number, bytes) => (records[number - 1] = { number, bytes }) }),
    0,
  ],
])("a book whose compaction %s opens as it was", async (_how, storageOf, shrinks) => {
  silenceWarnings();
  const records: Records = [];
  const book = await openStoredBookmaker({ storage: storageOf(records) });
  for (let round = 0; round < 30; round++)
    await Promise.all(
      Array.from({ length: 30 }, (_, at) =>
        book.deposit({ customer: `customer ${at}`, amountCents: 1, key: `${round}`.padEnd(60, "-") }),
      ),
    );
  const digest = await book.query((core) => core.digest());
  await book.close();
  expect(Number(records[0]!.number > 1)).toBe(shrinks);
  expect(
    await (await openStoredBookmaker({ storage: storageIn(records) })).query((core) => core.digest()),
  ).toBe(digest);
});

test.each<[string, (records: Records) => unknown]>([
  ["where record 2 belongs", (records) => records.splice(1, 1)],
  ["snapshot is missing", (records) => records.shift()],
  ["later release", (records) => (records[2]!.bytes[0] = 2)],
  ["lead to another book", (records) => records[2]!.bytes[records[2]!.bytes.length - 1]!++],
  ["a whole number and a Uint8Array", (records) => Object.assign(records[0]!, { number: "1" })],
])("a damaged storage is refused: %s", async (words, damage) => {
  const records: Records = [];
  const book = await openStoredBookmaker({ storage: storageIn(records) });
  for (const key of ["one", "two"]) await book.deposit({ ...DEPOSIT, key });
  damage(records);
  await expect(openStoredBookmaker({ storage: storageIn(records) })).rejects.toMatchObject({
    code: "storage_unreadable",
    message: expect.stringContaining(words),
  });
});

test("a backup begins an empty storage, and is reported where there is a book already", async () => {
  const warned = silenceWarnings();
  const original = openBookmaker();
  original.deposit(DEPOSIT);
  const options = { storage: storageIn([]), from: await original.save() };
  await (await openStoredBookmaker(options)).deposit({ ...DEPOSIT, key: "second" });
  expect(warned).not.toHaveBeenCalled();
  expect((await (await openStoredBookmaker(options)).account("ann")).balanceCents).toBe(10_000);
  expect(warned).toHaveBeenCalledWith(expect.stringContaining("was not used"));
});

test("the records of format 1 open", async () => {
  const lines = gunzipSync(readFileSync(new URL("../golden/book-records-v1.gz", import.meta.url)))
    .toString()
    .split("\n");
  const records = lines.map((line, at) => ({ number: at + 1, bytes: Buffer.from(line, "base64") }));
  const book = await openStoredBookmaker({ storage: storageIn(records) });
  expect(await book.deposit(DEPOSIT)).toMatchObject({ balanceCents: 4000, openStakeCents: 1000 });
});

test.each<[string, (records: Records) => Partial<BookStorage>]>([
  [
    "must return true",
    (records) => ({ append: (number, bytes) => void records.push({ number, bytes }) as never }),
  ],
  [
    "is taken must be refused",
    (records) => ({ append: (number, bytes) => records.push({ number, bytes }) > 0 }),
  ],
  [
    "leaves a gap",
    (records) => ({
      append: (number, bytes) =>
        !records.some((each) => each.number === number) && records.push({ number, bytes }) > 0,
    }),
  ],
  [
    "in order",
    (records) => ({
      read: () => records.toSorted((one, other) => String(one.number).localeCompare(String(other.number))),
    }),
  ],
  [
    "unchanged",
    (records) => ({
      read: () => records.map(({ number, bytes }) => ({ number, bytes: bytes.subarray(0, 65_535) })),
    }),
  ],
  [
    "8388608 bytes must be stored. The storage has thrown: packet too large",
    (records) => ({
      append(number, bytes) {
        if (bytes.length > 4 << 20) throw new Error("packet too large");
        return storageIn(records).append(number, bytes);
      },
    }),
  ],
  [
    "keep the higher ones",
    (records) => ({ replace: (number, bytes) => records.splice(0, Infinity, { number, bytes }) }),
  ],
  [
    "exactly one must get true",
    (records) => ({
      async append(number, bytes) {
        const isNext = number === (records.at(-1)?.number ?? 0) + 1;
        await aMoment();
        return isNext && records.push({ number, bytes }) > 0;
      },
    }),
  ],
])("the contract test rejects a storage that breaks a law: %s", async (words, bugOf) => {
  const [good, bad]: [Records, Records] = [[], []];
  await checkBookStorage(() => storageIn(good));
  await expect(checkBookStorage(() => storageIn(bad, bugOf(bad)))).rejects.toThrow(words);
});

test("a newly lowered marketRiskCents is refused, and the one with which the book began is not", async () => {
  collectWarnings();
  const storage = storageIn([]);
  const open = (marketRiskCents: number) => openStoredBookmaker({ storage, marketRiskCents });
  const book = await open(100_000);
  await expect(open(1000)).rejects.toThrow("pricing: { marginMax: 1000 }");
  await book.apply({
    type: "setRules",
    actor: "system",
    pricing: { marginMax: 300_000 },
    reason: "more",
  } as never);
  for (const accepted of [100_000, 300_000]) await open(accepted);
  await expect(open(200_000)).rejects.toThrow(RangeError);
});

test("a listener is told when another instance's snapshot has hidden events from it", async () => {
  const storage = storageIn([]);
  const open = () => openStoredBookmaker({ storage, shared: true });
  const [one, other, types] = [await open(), await open(), [] as string[]];
  other.subscribe(({ type }) => types.push(type));
  for (const count of [1, 3000, 1]) {
    await Promise.all(Array.from({ length: count }, () => one.deposit({ customer: "ann", amountCents: 1 })));
    await other.season();
  }
  expect(types).toEqual(["balance", "reload", "balance"]);
});
