// A whole copy and the changes after it give the accounts as they are, whatever has written to them.
import { Readable } from "node:stream";
import { gzipSync } from "node:zlib";
import { assertNo } from "@quorumbook/test-support";
import { sql } from "kysely";
import { expect, it } from "vitest";
import { ChangedAccounts, readChanges } from "../../src/backup/changed-accounts.ts";
import { type Line, linesOf, textOf } from "../../src/backup/lines.ts";
import { copyChanges, lookForChanges } from "../../src/backup/copy-changes.ts";
import { inTransaction } from "../../src/storage/guard.ts";
import { JOURNAL_KEPT_MS, sealBatch, trimJournal } from "../../src/storage/journal/batches.ts";
import { keyColumnOf } from "../../src/storage/journal/copied-tables.ts";
import { migrate } from "../../src/storage/migrate.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { sqlAuditLog } from "../../src/storage/sql-audit.ts";
import { sqlKeyRepository } from "../../src/storage/sql-key-repository.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { unixMillis } from "../../src/units.ts";
import type { User } from "../../src/contract/user.ts";
import { START } from "../fixtures.ts";

const BY = { actor: undefined, at: START };

async function linesIn({ queries }: SqlDatabase): Promise<Line[]> {
  const lines: Line[] = [{ format: 1, at: 0 }];
  for (const { name: table } of await queries.introspection.getTables()) {
    if (keyColumnOf(table) === undefined) continue;
    const { rows } = await sql<object>`select * from ${sql.id(table)}`.execute(queries);
    lines.push({ table, columns: Object.keys(rows[0] ?? {}) }, ...rows.map(Object.values));
  }
  return lines;
}

function sortedRows(lines: readonly Line[]): string[] {
  let head = {};
  const rows = lines.flatMap((line) => {
    if ("table" in line) head = line;
    return "length" in line ? JSON.stringify([head, line]) : [];
  });
  return rows.toSorted();
}

/** Accounts with one user, and a backup that follows them from there. */
async function followed(database: SqlDatabase) {
  await migrate(database);
  const users = sqlUserRepository(database);
  const create = async (username: string) =>
    (await users.create({ username, role: "bettor", passwordHash: "h", createdAt: START })) as User;
  const ann = await create("ann");
  let upTo = await sealBatch(database, START);
  const whole = gzipSync(textOf(await linesIn(database)));
  const backup = new ChangedAccounts(() => Readable.from([whole]), upTo);
  async function follow() {
    const changes = await copyChanges(database, upTo, START);
    if (changes === "lost") throw new Error("the journal has lost its batch");
    expect(backup.add(await readChanges(Readable.from([changes.data])))).not.toBe("apart");
    upTo = changes.upTo;
    return changes;
  }
  async function expectSame() {
    expect((await follow()).wholeFrom).toBe(0);
    const restored = await Array.fromAsync(linesOf<Line>(backup.copy()));
    const stored = await linesIn(database);
    assertNo("lost or doubled write", () => expect(sortedRows(restored)).toEqual(sortedRows(stored)));
  }
  return { users, create, ann, follow, expectSame, look: () => lookForChanges(database, upTo) };
}

/** @param open a database without tables */
export function journalContract(open: () => Promise<SqlDatabase>): void {
  it("journals every kind of write, inside a transaction or not", async () => {
    const database = await open();
    const { queries } = database;
    const { users, create, ann, expectSame, look } = await followed(database);
    const keys = sqlKeyRepository(database);
    const user_id = Number(ann.id);
    const key = { keyHash: "k", name: "Mine", scope: "read", user: ann, expiresAt: START } as const;
    const codes = Array.from({ length: 70 }, (_, at) => ({ user_id, code_hash: `code-${at}` }));
    const fields = codes.map(({ code_hash }) => ({ field: code_hash, content: "1" }));
    for (const write of [
      () => create("ben"),
      () => keys.create(key, BY),
      () => keys.end(1, BY),
      () => users.changePassword(ann.id, "h", "new", BY),
      () => users.update(ann.id, { role: "trader" }, BY),
      () => queries.insertInto("recovery_codes").values(codes).execute(),
      () => queries.deleteFrom("recovery_codes").where("code_hash", "=", "code-7").execute(),
      () => queries.insertInto("identities").values({ identity_hash: "i", user_id }).execute(),
      () => queries.insertInto("site").values(fields).execute(),
      () => queries.replaceInto("site").values({ field: "code-1", content: '"Grün 🏆"' }).execute(),
      () => queries.updateTable("site").set("content", "2").where("content", "=", "1").execute(),
      () => queries.deleteFrom("site").execute(),
      () => users.update(ann.id, { disabled: true }, BY),
      () => users.erase(ann.id, BY),
    ]) {
      await write();
      expect(await look()).toBe("urgent");
      await expectSame();
      expect(await look()).toBe("none");
    }
  });

  it("journals nothing of a failed write or of a key's uses, and lets a login wait", async () => {
    const database = await open();
    const { users, create, ann, expectSame, look } = await followed(database);
    const keys = sqlKeyRepository(database);
    await keys.create({ keyHash: "k", name: "Mine", scope: "read", user: ann, expiresAt: START }, BY);
    await expectSame();
    await keys.addUses("k", 5, START);
    expect([await create("ann"), await users.changePassword(ann.id, "wrong", "new", BY)]).toEqual([
      "username_taken",
      false,
    ]);
    const orphan = database.queries.insertInto("identities").values({ identity_hash: "i", user_id: 1 });
    await expect(orphan.execute()).rejects.toThrow(/foreign key/i);
    const undone = inTransaction(database, async (trx) => {
      await trx.updateTable("users").set({ disabled: 1 }).execute();
      throw new Error("undone");
    });
    await expect(undone).rejects.toThrow("undone");
    expect(await look()).toBe("none");
    await sqlAuditLog(database).record({ ...BY, userId: ann.id, action: "logged_in" });
    expect(await look()).toBe("can_wait");
  });

  it("asks for a whole copy after a statement whose rows it cannot name", async () => {
    const database = await open();
    const { queries } = database;
    const { follow } = await followed(database);
    const names = queries.selectFrom("users").select(["username", "role"]);
    for (const write of [
      () => sql`update users set disabled = 1`.execute(queries),
      () => queries.insertInto("site").columns(["field", "content"]).expression(names).execute(),
      () => queries.updateTable("site").set({ field: "moved" }).execute(),
    ]) {
      await write();
      const { upTo, wholeFrom } = await follow();
      expect(wholeFrom).toBe(upTo);
    }
  });

  it("misses no write while others write, seal and read at the same time", async () => {
    const database = await open();
    const { users, create, follow, expectSame } = await followed(database);
    const lives = ["ben", "cem", "dora"].map(async (name) => {
      const { id } = await create(name);
      for (let turn = 0; turn < 4; turn++) {
        await users.changePassword(id, turn === 0 ? "h" : `${turn - 1}`, `${turn}`, BY);
        await sealBatch(database, START);
      }
    });
    const reading = async () => {
      for (let turn = 0; turn < 8; turn++) await follow();
    };
    await Promise.all([...lives, reading()]);
    await expectSame();
  });

  it("forgets old entries, and tells a backup that has missed them", async () => {
    const database = await open();
    const { create, follow, look } = await followed(database);
    await create("ben");
    await trimJournal(database, START + 1);
    await trimJournal(database, START + 1 + JOURNAL_KEPT_MS);
    expect(await look()).toBe("urgent");
    await trimJournal(database, unixMillis(START + 2 + JOURNAL_KEPT_MS));
    expect(await look()).toBe("lost");
    await expect(follow()).rejects.toThrow("has lost its batch");
    expect(await database.queries.selectFrom("journal_entries").selectAll().execute()).toEqual([]);
    // An idle backup that has everything can go on, and so can a new leader.
    for (const after of [START + 1, undefined]) expect(await lookForChanges(database, after)).toBe("none");
  });
}

/** For a database with several writers at a time, which SQLite is not. */
export function overtakingWritesContract(open: () => Promise<SqlDatabase>): void {
  it("finds a write that commits after a later one", async () => {
    const database = await open();
    const { create, expectSame } = await followed(database);
    const slow = await database.queries.startTransaction().execute();
    await slow.insertInto("site").values({ field: "slow", content: "1" }).execute();
    await create("ben");
    await expectSame();
    await slow.commit().execute();
    await expectSame();
  });
}
