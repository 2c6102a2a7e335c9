// @module-tag compatibility
// @module-tag long
// account-changes-1.jsonl.gz has the changes that `change` makes to the released copy. It never changes.
import { createReadStream, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { expect, onTestFinished, test } from "vitest";
import { ChangedAccounts, readChanges } from "../../src/backup/changed-accounts.ts";
import { type Changes, copyChanges } from "../../src/backup/copy-changes.ts";
import { restoreAccounts } from "../../src/backup/restore-accounts.ts";
import { sealBatch } from "../../src/storage/journal/batches.ts";
import { openDatabase } from "../../src/storage/open-database.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { addKey, keyFolderOf, readKeys } from "../../src/tokens/key-store.ts";
import { wallClock } from "../../src/units.ts";

const GOLDEN = new URL("account-changes-1.jsonl.gz", import.meta.url);
const BATCH = 1_790_000_100_000;
const released = () => createReadStream(new URL("accounts-1.jsonl.gz", import.meta.url));

async function change({ queries }: SqlDatabase): Promise<void> {
  await queries.updateTable("program_keys").set({ ended_at: BATCH }).execute();
  await queries.deleteFrom("identities").execute();
  await queries.insertInto("site").values({ field: "motto", content: '"Olé ⚽"' }).execute();
}

async function restored(copy: AsyncIterable<Uint8Array>): Promise<SqlDatabase> {
  const store = { dataDir: mkdtempSync(join(tmpdir(), "quorumbook-changes-")), databaseUrl: undefined };
  await readKeys(keyFolderOf(store.dataDir));
  await addKey(keyFolderOf(store.dataDir), wallClock());
  await restoreAccounts(copy, store);
  const database = await openDatabase(store);
  onTestFinished(async () => {
    await database.close();
    rmSync(store.dataDir, { recursive: true });
  });
  return database;
}

test("stored changes update, delete and add rows of a released copy", async () => {
  const accounts = new ChangedAccounts(released, BATCH);
  expect(accounts.add(await readChanges(createReadStream(GOLDEN)))).toBe("added");
  const { queries } = await restored(accounts.copy());
  expect([
    await queries.selectFrom("program_keys").select(["name", "ended_at"]).execute(),
    await queries.selectFrom("identities").selectAll().execute(),
    await queries.selectFrom("site").select("content").orderBy("field").execute(),
    await queries.selectFrom("users").select("username").orderBy("id").execute(),
  ]).toEqual([
    [{ name: "odds", ended_at: BATCH }],
    [],
    // A restore sets a new baseline.
    [{ content: expect.stringMatching(/^\d+$/) }, { content: '"Olé ⚽"' }, { content: '"Grün-Weiß ⚽"' }],
    [{ username: "Chief" }, { username: "zoe" }],
  ]);
});

test("the same changes are written with the same lines today", async () => {
  const database = await restored(released());
  await sealBatch(database, BATCH);
  await change(database);
  const { data } = (await copyChanges(database, BATCH, BATCH + 250)) as Changes;
  expect(gunzipSync(data).toString()).toBe(gunzipSync(readFileSync(GOLDEN)).toString());
});
