// @module-tag compatibility
// @module-tag long
import { createReadStream, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { gunzipSync } from "node:zlib";
import { sql } from "kysely";
import { afterAll, beforeAll, expect, test } from "vitest";
import { copyAccounts } from "../../src/backup/copy-accounts.ts";
import { restoreAccounts } from "../../src/backup/restore-accounts.ts";
import { sqlHold } from "../../src/news/hold.ts";
import { openDatabase } from "../../src/storage/open-database.ts";
import { addKey, keyFolderOf, readKeys } from "../../src/tokens/key-store.ts";
import { wallClock } from "../../src/units.ts";
import { ACCOUNTS } from "./accounts.ts";

const GOLDEN = new URL("accounts-1.jsonl.gz", import.meta.url);
const store = { dataDir: mkdtempSync(join(tmpdir(), "quorumbook-accounts-")), databaseUrl: undefined };

beforeAll(async () => {
  // The file has no signing key, so that the repository has no secret. A restore needs one to replace.
  await readKeys(keyFolderOf(store.dataDir));
  await addKey(keyFolderOf(store.dataDir), wallClock());
  await restoreAccounts(createReadStream(GOLDEN), store);
});
afterAll(() => rmSync(store.dataDir, { recursive: true }));

test("a released copy of the accounts is restored with each row and file", async () => {
  const database = await openDatabase(store);
  const tables: Record<string, unknown> = {};
  for (const table of Object.keys(ACCOUNTS))
    tables[table] = (await sql`select * from ${sql.id(table)} order by 1`.execute(database.queries)).rows;
  await database.close();
  expect(tables).toMatchObject({ ...ACCOUNTS, site: [{ field: "baseline" }, ...ACCOUNTS.site] });
  expect(readFileSync(join(keyFolderOf(store.dataDir), "note.txt"), "utf8")).toBe("not a key\n");
});

test("restored accounts hold the news, because they do not know what was sent", async () => {
  const database = await openDatabase(store);
  expect(await sqlHold(database).sendsFrom(null)).toBeUndefined();
  await database.close();
});

test("a new copy has the same lines, so that the release can restore it", async () => {
  // A restore adds a signing key and a baseline, and the head has the time of the copy.
  const linesOf = (copy: Buffer): string[] =>
    gunzipSync(copy)
      .toString()
      .replace(/"at":\d+/, "")
      .split("\n")
      .filter((line) => !/^{"file":"(?!note)|^\["baseline",/.test(line));
  expect(linesOf(await buffer(copyAccounts(store)))).toEqual(linesOf(readFileSync(GOLDEN)));
});
