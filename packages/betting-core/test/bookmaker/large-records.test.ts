// @module-tag long
// Records that are split into parts, with a small limit so that every step can be interrupted.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { gunzipSync } from "node:zlib";
import { newFolder } from "@quorumbook/test-support";
import { beforeEach, expect, test } from "vitest";
import { BYTES_MAX } from "../../src/bookmaker/record-sizes.ts";
import { openBookmaker as openInFile } from "../../src/file/index.ts";
import { type BookStorage, openBookmaker, openStoredBookmaker } from "../../src/index.ts";
import { collectWarnings, type Records, storageIn } from "./logs.ts";

const LIMIT = 30_000;
function lowerLimits(): () => void {
  const before = { ...BYTES_MAX };
  Object.assign(BYTES_MAX, { record: LIMIT, blob: LIMIT });
  return () => void Object.assign(BYTES_MAX, before);
}
beforeEach(lowerLimits);

const deposit = (at: number, customer = "ann") => ({
  customer: customer.padEnd(120),
  amountCents: 1,
  key: `${at}`.padEnd(60),
});
const original = openBookmaker();
for (let at = 0; at < 100; at++) original.deposit(deposit(at, `customer ${at}`));
const from = await original.save();
/** One batch of these outgrows the snapshot, so a compaction follows. */
const BATCH = Math.ceil(Math.max(from.length, 65_536) / 200);

/** Begins a book, writes a batch, compacts and writes once more. @returns the cents that were acknowledged */
async function write(storage: BookStorage): Promise<number> {
  let cents = 100;
  try {
    const book = await openStoredBookmaker({ storage, from });
    await Promise.all(
      Array.from({ length: BATCH }, (_, at) => book.deposit(deposit(at)).then(() => cents++)),
    );
    await book.deposit(deposit(-1)).then(() => cents++);
  } catch (error) {
    if ((error as Error).name !== "BookStorageError") throw error;
  }
  return cents;
}

function stepped(records: Records, around: (step: number, write: () => unknown) => unknown): BookStorage {
  const plain = storageIn(records);
  let step = 0;
  return storageIn(records, {
    append: (number, bytes) => around(step++, () => plain.append(number, bytes)) as boolean,
    replace: (number, bytes) => around(step++, () => plain.replace(number, bytes)),
  });
}

async function centsIn(records: Records): Promise<number> {
  return (await (await openStoredBookmaker({ storage: storageIn(records), from })).house()).customersCents;
}

const whole: Records = [];
const states: Records[] = [];
const restoreLimits = lowerLimits();
const ALL = await write(stepped(whole, (_, store) => (states.push([...whole]), store())));
restoreLimits();

test("no record exceeds the limit, and a compaction deletes all before its parts", async () => {
  collectWarnings();
  expect(from.length).toBeGreaterThan(LIMIT);
  expect(Math.max(...states.flat().map(({ bytes }) => bytes.length))).toBeLessThanOrEqual(LIMIT);
  expect(whole.filter(({ bytes }) => bytes[0] === 2 && bytes[1] === 0)).toEqual([whole[0]]);
  expect([ALL, await centsIn(whole)]).toEqual([101 + BATCH, 101 + BATCH]);
});

test.each([...states.keys()])(
  "a crash, a lost response or a second writer at step %i loses nothing",
  async (failing) => {
    collectWarnings();
    const crashed: Records = [];
    const beforeCrash = await write(
      stepped(crashed, (step, store) => (step < failing ? store() : Promise.reject(new Error("Crash")))),
    );
    expect(await centsIn(crashed)).toBe(beforeCrash);
    await write(storageIn(crashed));
    expect(await centsIn(crashed)).toBe(ALL);

    const unanswered: Records = [];
    const acknowledged = await write(
      stepped(unanswered, (step, store) =>
        step === failing ? (store(), Promise.reject(new Error("Reset"))) : store(),
      ),
    );
    expect(await centsIn(unanswered)).toBeGreaterThanOrEqual(acknowledged);

    const shared: Records = [];
    const ofFirst = await write(
      stepped(shared, async (step, store) => {
        if (step === failing) {
          // The rival writes enough to compact, so the first writer's `replace` may name a deleted record.
          const rival = await openStoredBookmaker({ storage: storageIn(shared), from });
          await Promise.all(Array.from({ length: 2 * BATCH }, (_, at) => rival.deposit(deposit(at, "bob"))));
          await rival.close();
        }
        return store();
      }),
    );
    expect([ofFirst < ALL, await centsIn(shared)]).toEqual([true, ofFirst + 2 * BATCH]);
  },
);

test("a deletion may stop anywhere, but a snapshot that lacks a part is refused", async () => {
  collectWarnings();
  const undeleted = states.at(-2)!;
  for (let at = 0; undeleted[at]!.number < whole[0]!.number; at++)
    expect(await centsIn(undeleted.slice(at))).toBe(ALL - 1);
  for (const at of [0, 1])
    await expect(centsIn(whole.toSpliced(at, 1))).rejects.toThrow("snapshot is missing");
});

test("a file splits its snapshot too", async () => {
  const file = join(newFolder(), "book");
  (await openInFile({ file, from })).close();
  const database = new DatabaseSync(file);
  expect(database.prepare("select max(length(bytes)) as most from snapshot").get()).toEqual({ most: LIMIT });
  database.close();
  const book = await openInFile({ file });
  expect(book.core.digest()).toBe(original.core.digest());
  book.close();
});

test("the recorded parts and the recorded file of format 2 open", async () => {
  const golden = (name: string) => gunzipSync(readFileSync(new URL(`../golden/${name}`, import.meta.url)));
  const lines = golden("book-records-v2.gz").toString().split("\n");
  const storage = storageIn(
    lines.map((line, at) => ({ number: at + 1, bytes: Buffer.from(line, "base64") })),
  );
  expect((await (await openStoredBookmaker({ storage })).account("ann")).balanceCents).toBe(5001);
  const file = join(newFolder(), "book");
  writeFileSync(file, golden("book-file-v2.gz"));
  const book = await openInFile({ file });
  expect(book.account("ann").balanceCents).toBe(5001);
  book.close();
});
