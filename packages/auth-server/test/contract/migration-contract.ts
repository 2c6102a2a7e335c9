// Migrates a store that an older release wrote.
import { sql } from "kysely";
import { Migrator } from "kysely/migration";
import { expect, it } from "vitest";
import { migrate, migrationsOf } from "../../src/storage/migrate.ts";
import { journal } from "../../src/storage/migrations/016-journal.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { sqlRefreshTokenRepository } from "../../src/storage/sql-refresh-token-repository.ts";
import { sqlSessionRepository } from "../../src/storage/sql-session-repository.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { parseUserId, unixMillis } from "../../src/units.ts";
import { START } from "../fixtures.ts";

const DAY = 24 * 3_600_000;

/** The tables of version 0.1.0 as it was first released. */
type OldTables = Record<"users" | "refresh_families" | "refresh_tokens", Record<string, unknown>>;

/** @param open a database without tables */
export function migrationContract(open: () => Promise<SqlDatabase>): void {
  it("leaves tables that release 0.1.0 starts on, reads and writes", async () => {
    const database = await open();
    await migrate(database);
    const users = sqlUserRepository(database);
    await users.create({ username: "tom", role: "trader", passwordHash: "h", createdAt: START });

    // That release knows six steps and three roles, and lets the database count the ids.
    const known = Object.entries(migrationsOf(database.kind)).filter(([name]) => name < "007");
    const provider = { getMigrations: async () => Object.fromEntries(known) };
    expect(await new Migrator({ db: database.queries, provider }).migrateToLatest()).toEqual({ results: [] });
    await sql`insert into users (username, username_key, role, disabled, password_hash, created_at)
      values ('old', 'old', 'bettor', 0, 'h', 1)`.execute(database.queries);
    const { rows } = await sql`select id, role from users order by id`.execute(database.queries);
    expect(rows).toEqual([START, START + 1].map((id) => ({ id, role: "bettor" })));

    await migrate(database);
    expect((await users.list({ limit: 9 })).map(({ role }) => role)).toEqual(["bettor", "trader"]);
  });

  it("starts on tables that a later release has only added to, and after a crash in an addition", async () => {
    const database = await open();
    await migrate(database);
    await sql`delete from added_migration`.execute(database.queries);
    await migrate(database);
    await sql`insert into added_migration values ('999-later', '2999-01-01T00:00:00.000Z')`.execute(
      database.queries,
    );
    await expect(migrate(database)).resolves.toBeUndefined();
  });

  it("keeps accounts and logins of the first release", async () => {
    const database = await open();
    const migrator = new Migrator({
      db: database.queries,
      provider: { getMigrations: async () => migrationsOf(database.kind) },
    });
    expect((await migrator.migrateTo("002-audit-by-time")).error).toBeUndefined();
    // Today's connection writes no user without the journal.
    await journal(database.kind).up(database.queries);
    const old = database.queries.$extendTables<OldTables>();
    const user = { username: "Alice", username_key: "alice", role: "operator", disabled: 0 };
    await old
      .insertInto("users")
      .values({ ...user, id: 7, password_hash: "h", created_at: START })
      .execute();
    const expires_at = START + 30 * DAY;
    await old.insertInto("refresh_families").values({ family: "f", user_id: 7, expires_at }).execute();
    await old.insertInto("refresh_tokens").values({ token_hash: "t1", family: "f", expires_at }).execute();

    await migrate(database);
    const alice = await sqlUserRepository(database).findCredentials("alice");
    expect(alice).toMatchObject({ id: "7", username: "Alice", role: "operator", passwordHash: "h" });
    const now = unixMillis(START + DAY);
    const id = parseUserId("7");
    if (id === undefined) throw new Error("no id");
    expect(await sqlSessionRepository(database).list(id, now, 9)).toEqual([
      { id: "f", device: "", address: "", startedAt: START, usedAt: START, expiresAt: expires_at },
    ]);
    const next = { tokenHash: "t2", expiresAt: unixMillis(now + 30 * DAY) };
    // The session continues, with its original end.
    expect(await sqlRefreshTokenRepository(database).rotate("t1", next, now)).toMatchObject({
      family: "f",
      expiresAt: expires_at,
    });
  });
}
