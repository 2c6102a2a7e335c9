// Migrates a store that an older release wrote.
import { Migrator } from "kysely/migration";
import { expect, it } from "vitest";
import { migrate, migrationsOf } from "../../src/storage/migrate.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { sqlRefreshTokenRepository } from "../../src/storage/sql-refresh-token-repository.ts";
import { sqlSessionRepository } from "../../src/storage/sql-session-repository.ts";
import { sqlUserRepository } from "../../src/storage/sql-user-repository.ts";
import { parseUserId, unixMillis } from "../../src/units.ts";
import { START } from "../fixtures.ts";

const DAY = 24 * 3_600_000;

/** The tables of version 0.1.0 as it was first released. */
type OldTables = Record<"users" | "refresh_families" | "refresh_tokens", Record<string, unknown>>;

/** @param open a database without tables */
export function migrationContract(open: () => Promise<SqlDatabase>): void {
  it("keeps accounts and logins of the first release", async () => {
    const database = await open();
    const migrator = new Migrator({
      db: database.queries,
      provider: { getMigrations: async () => migrationsOf(database.kind) },
    });
    expect((await migrator.migrateTo("002-audit-by-time")).error).toBeUndefined();
    const old = database.queries.withTables<OldTables>();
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
