import { sql } from "kysely";
import { expect, it, onTestFinished } from "vitest";
import { onlyLoginsOnce } from "../../src/storage/ended/only-logins.ts";
import { openSqliteDatabase } from "../../src/storage/sqlite-database.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";

it("a trial write changes nothing, works at an ended site, and fails where nothing can be written", async () => {
  const database = openSqliteDatabase(":memory:");
  onTestFinished(() => database.close());
  const { queries } = database;
  await sql`create table journal_entries as select 1 as batch`.execute(queries);
  const users = sqlUserRepository({ ...database, queries: queries.withPlugin(onlyLoginsOnce(() => true)) });
  await users.tryWrite();
  expect(await queries.selectFrom("journal_entries").selectAll().execute()).toEqual([{ batch: 1 }]);
  await sql`pragma query_only = on`.execute(queries);
  await expect(users.tryWrite()).rejects.toMatchObject({ code: "STORE_FAILED" });
});
