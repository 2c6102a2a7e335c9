import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { gunzipSync } from "node:zlib";
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { forgetLostBook, openBookmaker, restoreBookFile } from "../../src/file/index.ts";
import { logIndex, openBookmaker as openInMemory, userId } from "../../src/index.ts";

const folder = mkdtempSync(join(tmpdir(), "quorumbook-file-"));
afterAll(() => rmSync(folder, { recursive: true }));
let file: string;
beforeEach(({ task }) => void (file = join(folder, task.id)));

const DEPOSIT = { customer: "ann", amountCents: 5000, key: "first" };
const withCode = (code: string): unknown => expect.objectContaining({ code });

function inFile(statement: string): unknown[] {
  const database = new DatabaseSync(file);
  const rows = database.prepare(statement).all();
  database.close();
  return rows;
}

async function withDeposit(): Promise<void> {
  const book = await openBookmaker({ file });
  book.deposit(DEPOSIT);
  book.close();
}

test("the book comes back with its ticks, its keys and its refusals", async () => {
  const book = await openBookmaker({ file });
  const withdrawal = { ...DEPOSIT, key: "early" };
  expect(() => book.withdraw(withdrawal)).toThrow(withCode("insufficient_balance"));
  book.deposit(DEPOSIT);
  const odds = { home: 2, draw: 3.4, away: 3.6 };
  const picks = ["Hill", "Port"].map((home) => ({
    match: book.offerMatch({ home, away: `${home} Vale`, odds }),
    pick: "home",
  }));
  book.combine({ customer: "ann", picks, stakeCents: 100 });
  for (const { match } of picks) book.settle({ match, score: [1, 0] });
  book.close();
  expect(() => book.house()).toThrow(withCode("file_closed"));

  const again = await openBookmaker({ file, secret: Uint32Array.of(1, 2, 3, 4) });
  expect(again.deposit(DEPOSIT).balanceCents).toBe(5300);
  expect(() => again.withdraw(withdrawal)).toThrow("was refused before");
  again.close();
});

test("an act leaves the snapshot alone, until the entries have outgrown it", async () => {
  await withDeposit();
  expect(inFile("select 1 from entries")).toHaveLength(1);
  const book = await openBookmaker({ file });
  const answers = Array.from({ length: 32 }, (_, at) => `${at}`.padEnd(100, "é"));
  for (let asked = 0; asked < 14; asked++) book.ask({ text: "Which?", answers });
  // This takes as many turns as the snapshot that has begun, which lacks the last questions.
  await book.save();
  await book.save();
  book.close();
  expect(inFile("select 1 from entries").length).toBeLessThan(7);
  const again = await openBookmaker({ file });
  expect(again.questions()).toHaveLength(14);
  again.close();
});

test("after a failed write, the book shows nothing that the file lacks", async () => {
  await withDeposit();
  inFile("create trigger full before update on head begin select raise(fail, 'disk is full'); end");
  const book = await openBookmaker({ file });
  expect(() => book.deposit({ ...DEPOSIT, key: "second" })).toThrow(withCode("write_failed"));
  expect(() => book.account("ann")).toThrow(withCode("file_closed"));
  const again = await openBookmaker({ file });
  expect(again.account("ann").balanceCents).toBe(5000);
  again.close();
});

// Windows lets nobody delete a lock that is held.
if (process.platform !== "win32")
  test("if the lock is deleted, one writer stops before it overwrites the other's acts", async () => {
    const first = await openBookmaker({ file });
    rmSync(`${file}-lock`, { recursive: true });
    const second = await openBookmaker({ file });
    second.deposit(DEPOSIT);
    expect(() => first.deposit({ ...DEPOSIT, customer: "bob" })).toThrow("somebody else has written");
    second.close();
    const again = await openBookmaker({ file });
    expect(again.customers()).toEqual(["ann"]);
    again.close();
  });

test("no act builds on a command that went past the file", async () => {
  const book = await openBookmaker({ file });
  book.core.apply({ type: "openAccount", actor: userId("bob") }, { index: logIndex(9), at: book.core.at });
  expect(() => book.deposit(DEPOSIT)).toThrow("call apply instead");
});

test.each(["delete from entries", "update snapshot set bytes = x'00'", "pragma application_id = 7"])(
  "a file is refused after %s",
  async (damage) => {
    await withDeposit();
    inFile(damage);
    await expect(openBookmaker({ file })).rejects.toEqual(withCode("file_unreadable"));
  },
);

test("a saved book is not overwritten, but can begin a new file", async () => {
  const saved = openInMemory();
  saved.deposit(DEPOSIT);
  writeFileSync(file, await saved.save());
  await expect(openBookmaker({ file })).rejects.toEqual(withCode("file_unreadable"));
  const book = await openBookmaker({ file: `${file}.new`, from: readFileSync(file) });
  expect(book.account("ann").balanceCents).toBe(5000);
  book.close();
});

test("the golden file of the first format opens", async () => {
  writeFileSync(file, gunzipSync(readFileSync(new URL("../golden/book-file-v1.gz", import.meta.url))));
  const book = await openBookmaker({ file });
  expect(book.deposit(DEPOSIT).balanceCents).toBe(5000);
  expect(book.account("bob").balanceCents).toBe(700);
  book.close();
});

test("a backup that an existing file ignores is reported, and restoreBookFile puts it in place", async () => {
  const warned = vi.spyOn(process, "emitWarning").mockImplementation(() => undefined);
  onTestFinished(() => warned.mockRestore());
  await withDeposit();
  const backup = openInMemory();
  backup.deposit({ customer: "ben", amountCents: 1 });
  const from = await backup.save();
  const customersIn = async (path: string): Promise<string[]> => {
    const opened = await openBookmaker({ file: path });
    const customers = opened.customers();
    opened.close();
    return customers;
  };

  const book = await openBookmaker({ file, from });
  expect(warned).toHaveBeenCalledWith(expect.stringContaining("restoreBookFile"), { code: "BACKUP_IGNORED" });
  await expect(restoreBookFile({ file, from })).rejects.toEqual(withCode("file_in_use"));
  book.close();
  await expect(restoreBookFile({ file, from: from.subarray(0, 99) })).rejects.toThrow(
    /cannot read these 99 bytes/,
  );
  expect(await customersIn(file)).toEqual(["ann"]);

  const kept = await restoreBookFile({ file, from });
  expect([await customersIn(file), await customersIn(kept!)]).toEqual([["ben"], ["ann"]]);
  writeFileSync(file, "damaged");
  expect(await restoreBookFile({ file, from })).toMatch(/\.replaced-2$/);
  expect(await customersIn(file)).toEqual(["ben"]);
});

test.each([
  ["deleted", rmSync],
  ["emptied", truncateSync],
])(
  "a file that was %s is no first start, until a backup or forgetLostBook takes its place",
  async (_, lose) => {
    const balance = async (options = {}) => {
      const book = await openBookmaker({ file, ...options });
      const { balanceCents } = book.deposit({ customer: "ann", amountCents: 5 });
      const saved = await book.save();
      book.close();
      return { balanceCents, saved };
    };
    // A first start that fails leaves a lock folder too.
    await expect(balance({ allowanceCents: 5 })).rejects.toThrow("needs playMoney");
    const { saved } = await balance();
    lose(file);
    for (let starts = 0; starts < 2; starts++)
      await expect(balance()).rejects.toThrow(/lost book.*forgetLostBook/);
    expect((await balance({ from: saved })).balanceCents).toBe(10);
    forgetLostBook({ file });
    expect((await balance()).balanceCents).toBe(15);
    lose(file);
    forgetLostBook({ file });
    expect((await balance()).balanceCents).toBe(5);
  },
);
