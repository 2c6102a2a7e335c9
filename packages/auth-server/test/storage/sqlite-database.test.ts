// @module-tag long
import { sql } from "kysely";
import { Migrator } from "kysely/migration";
import { describe, expect, it, onTestFinished } from "vitest";
import { StoreError } from "../../src/errors.ts";
import { migrate, migrationsOf } from "../../src/storage/migrate.ts";
import { journal } from "../../src/storage/migrations/016-journal.ts";
import { openSqliteDatabase } from "../../src/storage/sqlite-database.ts";
import { sqlAuditLog } from "../../src/storage/sql-audit.ts";
import { sqlRefreshTokenRepository } from "../../src/storage/sql-refresh-token-repository.ts";
import { sqlSecondFactorRepository } from "../../src/second-factor/sql-second-factor-repository.ts";
import { sqlSessionRepository } from "../../src/storage/sql-session-repository.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { auditLogContract } from "../contract/audit-log-contract.ts";
import { journalContract } from "../contract/journal-contract.ts";
import { keyRepositoryContract } from "../contract/key-repository-contract.ts";
import { migrationContract } from "../contract/migration-contract.ts";
import { newsContract } from "../contract/news-contract.ts";
import { refreshTokenRepositoryContract } from "../contract/refresh-token-repository-contract.ts";
import { secondFactorRepositoryContract } from "../contract/second-factor-repository-contract.ts";
import { sessionRepositoryContract } from "../contract/session-repository-contract.ts";
import { marksContract } from "../contract/marks-contract.ts";
import { destinationsContract } from "../contract/destinations-contract.ts";
import { shownNamesContract } from "../contract/shown-names-contract.ts";
import { userRepositoryContract } from "../contract/user-repository-contract.ts";

async function openWithoutTables() {
  const database = openSqliteDatabase(":memory:");
  onTestFinished(() => database.close());
  return database;
}

async function openEmpty() {
  const database = await openWithoutTables();
  await migrate(database);
  return database;
}

async function openRepositories() {
  const database = await openEmpty();
  return {
    users: sqlUserRepository(database),
    refreshTokens: sqlRefreshTokenRepository(database),
    sessions: sqlSessionRepository(database),
    audit: sqlAuditLog(database),
    secondFactors: sqlSecondFactorRepository(database),
  };
}

describe("the embedded store, users", () => userRepositoryContract(openRepositories));
describe("the embedded store, refresh tokens", () => refreshTokenRepositoryContract(openRepositories));

describe("the embedded store, audit log", () => auditLogContract(openRepositories));
describe("the embedded store, second factors", () => secondFactorRepositoryContract(openRepositories));
describe("the embedded store, sessions", () => sessionRepositoryContract(openRepositories));

describe("the embedded store", () => {
  migrationContract(openWithoutTables);
  journalContract(openWithoutTables);
  keyRepositoryContract(openWithoutTables);
  destinationsContract(openWithoutTables);
  shownNamesContract(openWithoutTables);
  marksContract(openWithoutTables);
  newsContract(openWithoutTables);

  it("records each migration and runs it once", async () => {
    const database = await openEmpty();
    await migrate(database);
    const recorded = await database.queries
      .$extendTables<{ kysely_migration: { name: string } }>()
      .selectFrom("kysely_migration")
      .select("name")
      .execute();
    expect(recorded).toEqual(Object.keys(migrationsOf(database.kind)).map((name) => ({ name })));
  });

  it("lets 93bb1bc3 go back with its accounts: they are unchanged, and it need not fill a new column", async () => {
    const database = await openWithoutTables();
    const db = database.queries;
    const steps = Object.entries(migrationsOf(database.kind)).slice(0, 6);
    const released = new Migrator({ db, provider: { getMigrations: async () => Object.fromEntries(steps) } });
    await released.migrateToLatest();
    // Today's connection writes no user without the journal.
    await journal(database.kind).up(db);
    await sql`insert into users (username, username_key, role, disabled, password_hash, created_at)
      values ('Ann', 'ann', 'operator', 0, 'hash', 1)`.execute(db);
    await sql`insert into refresh_families (family, user_id, expires_at) values ('f', 1, 9)`.execute(db);
    const logins = async () =>
      (await sql`select * from users join refresh_families on user_id = id`.execute(db)).rows;
    const [before, tables] = [await logins(), await db.introspection.getTables()];
    expect(before).toHaveLength(1);

    await migrate(database);

    expect(await released.migrateToLatest()).toEqual({ results: [] });
    expect(await logins()).toMatchObject(before);
    const upgraded = await db.introspection.getTables();
    for (const { name, columns } of tables) {
      const now = upgraded.find((table) => table.name === name)?.columns ?? [];
      expect(now.slice(0, columns.length), name).toEqual(columns);
      const required = now.slice(columns.length).filter((each) => !each.isNullable && !each.hasDefaultValue);
      expect(required, name).toEqual([]);
    }
  });

  it("resumes an interrupted migration", async () => {
    const database = await openEmpty();
    await database.queries
      .$extendTables<{ kysely_migration: object }>()
      .deleteFrom("kysely_migration")
      .execute();
    await migrate(database);
    await expect(sqlUserRepository(database).ping()).resolves.toBeUndefined();
  });

  it("refuses tables of a newer program", async () => {
    const database = await openEmpty();
    await database.queries
      .$extendTables<{ kysely_migration: { name: string; timestamp: string } }>()
      .insertInto("kysely_migration")
      .values({ name: "999-future", timestamp: "2030" })
      .execute();
    await expect(migrate(database)).rejects.toMatchObject({ name: "StoreError", code: "STORE_FAILED" });
  });

  it("translates the driver's errors into store errors", async () => {
    const database = await openEmpty();
    const coded = (errcode: number) => Object.assign(new Error("driver"), { errcode });
    const codes = {
      5: "STORE_UNAVAILABLE",
      517: "STORE_UNAVAILABLE",
      13: "STORE_FAILED",
      778: "STORE_FAILED",
    };
    for (const [errcode, code] of Object.entries(codes)) {
      const error = database.toStoreError(coded(Number(errcode)));
      expect(error).toBeInstanceOf(StoreError);
      expect(error?.code).toBe(code);
    }
    expect(database.toStoreError(coded(1))).toBeUndefined();
    expect(database.toStoreError(new Error("no code"))).toBeUndefined();
  });
});
