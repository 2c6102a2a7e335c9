import { writeFileSync } from "node:fs";
import { DatabaseSync } from "node:sqlite";
import { setImmediate } from "node:timers/promises";
import { newFolder } from "@quorumbook/test-support";
import { sql } from "kysely";
import { expect, it, onTestFinished } from "vitest";
import { claim, guarded, inTransaction } from "../../src/storage/guard.ts";
import { openDatabase, sqliteFileOf } from "../../src/storage/open-database.ts";
import { WAITING_MAX } from "../../src/storage/sqlite/dialect.ts";

async function open() {
  const dataDir = newFolder();
  const database = await openDatabase({ dataDir, databaseUrl: undefined });
  onTestFinished(() => database.close());
  return { database, path: sqliteFileOf(dataDir) };
}

it("the server's thread goes on while a write waits for the file", async () => {
  const { database, path } = await open();
  const other = new DatabaseSync(path);
  other.exec("begin immediate");
  const writing = inTransaction(database, (trx) => trx.deleteFrom("tickets").execute());
  await setImmediate();
  other.close();
  await expect(writing).resolves.toHaveLength(1);
});

it("only so many queries wait, and the transaction that they wait for can still end", async () => {
  const { database } = await open();
  const read = () => guarded(database, () => sql`select 1`.execute(database.queries));
  const trx = await database.queries.startTransaction().execute();
  const waiting = Array.from({ length: WAITING_MAX }, read);
  await setImmediate();
  await expect(read()).rejects.toMatchObject({ code: "STORE_UNAVAILABLE" });
  await trx.commit().execute();
  await Promise.all(waiting);
});

it("a claim cannot write past the backup's journal", async () => {
  const { database } = await open();
  await expect(claim(database, database.queries.deleteFrom("notes").compile(), [])).rejects.toThrow(
    "not journaled",
  );
});

it("a file that is no database is refused with its name", async () => {
  const dataDir = newFolder();
  writeFileSync(sqliteFileOf(dataDir), "no database ".repeat(100));
  await expect(openDatabase({ dataDir, databaseUrl: undefined })).rejects.toMatchObject({
    code: "STORE_FAILED",
    message: `${sqliteFileOf(dataDir)}: cannot be opened: file is not a database`,
  });
});
