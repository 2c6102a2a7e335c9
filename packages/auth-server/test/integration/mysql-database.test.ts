// @module-tag slow
import { generateKeyPairSync } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { sql } from "kysely";
import { newFolder, waitFor } from "@quorumbook/test-support";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { Authority } from "../../../raft-store/test/integration/certificates.ts";
import { readConfig } from "../../src/config.ts";
import { StoreError } from "../../src/errors.ts";
import { createAuthServer } from "../../src/serve.ts";
import type { User } from "../../src/contract/user.ts";
import { sqlSiteStore } from "../../src/site/site.ts";
import { guarded, inTransaction } from "../../src/storage/guard.ts";
import { migrate, migrationsOf } from "../../src/storage/migrate.ts";
import { openMysqlDatabase } from "../../src/storage/mysql-database.ts";
import { openDatabase } from "../../src/storage/open-database.ts";
import { sqlAuditLog } from "../../src/storage/sql-audit.ts";
import { sqlRefreshTokenRepository } from "../../src/storage/sql-refresh-token-repository.ts";
import { sqlSecondFactorRepository } from "../../src/second-factor/sql-second-factor-repository.ts";
import { sqlSessionRepository } from "../../src/storage/sql-session-repository.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { auditLogContract } from "../contract/audit-log-contract.ts";
import { journalContract, overtakingWritesContract } from "../contract/journal-contract.ts";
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
import { START } from "../fixtures.ts";
import { HOW_TO_INSTALL, installSqlServer, isInstalled, PRODUCTS, type SqlServer } from "./sql-server.ts";
import { expectKept, serve } from "./auth-program.ts";

const PASSWORD = "a-long-enough-secret";

describe.skipIf(!isInstalled).each(PRODUCTS)(`on %s (needs: ${HOW_TO_INSTALL})`, (product) => {
  let sqlServer: SqlServer;
  beforeAll(async () => {
    sqlServer = await installSqlServer(product);
    await sqlServer.start();
  });
  afterAll(() => sqlServer.remove());

  async function openWithoutTables() {
    const database = openMysqlDatabase(new URL(await sqlServer.newDatabase()));
    onTestFinished(() => database.close());
    return database;
  }

  /** Migrations take most of a test's time, so the next test gets these databases with their rows deleted. */
  const migrated: string[] = [];

  async function openEmpty() {
    const url = migrated.pop() ?? (await sqlServer.newDatabase());
    const database = openMysqlDatabase(new URL(url));
    onTestFinished(async () => {
      const tables = (await database.queries.introspection.getTables()).map(({ name }) => name);
      for (const table of [...tables.filter((name) => !/migration|^users$/.test(name)), "users"])
        await sql`delete from ${sql.table(table)}`.execute(database.queries);
      await database.close();
      migrated.push(url);
    });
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

  describe("users", () => userRepositoryContract(openRepositories));
  describe("refresh tokens", () => refreshTokenRepositoryContract(openRepositories));
  describe("the audit log", () => auditLogContract(openRepositories));
  describe("second factors", () => secondFactorRepositoryContract(openRepositories));
  describe("sessions", () => sessionRepositoryContract(openRepositories));
  migrationContract(openWithoutTables);
  journalContract(openWithoutTables);
  overtakingWritesContract(openWithoutTables);
  keyRepositoryContract(openWithoutTables);
  destinationsContract(openWithoutTables);
  shownNamesContract(openWithoutTables);
  marksContract(openWithoutTables);
  newsContract(openWithoutTables);

  it("lets each of several saves of the site see the earlier ones, also of a field that was not set", async () => {
    const database = await openEmpty();
    const users = sqlUserRepository(database);
    const ann = { username: "ann", passwordHash: "h", createdAt: START };
    const { id } = (await users.admit(ann, { shownName: null })) as User;
    const by = { actor: id, at: START };
    await users.update(id, { role: "admin" }, by);
    const site = sqlSiteStore(database, { name: "Quorumbook", showNames: false });
    const save = () => site.change(({ payText }) => ({ payText: `${payText ?? ""}x` }), by);
    await Promise.all([save(), save(), save(), save()]);
    expect((await site.read()).payText).toBe("xxxx");
  });

  if (product === "MySQL")
    it("signs in without TLS after MySQL has emptied its cache, by a fetched key or by the named one alone", async () => {
      const signIn = async (parameters: string) => {
        const database = openMysqlDatabase(new URL((await sqlServer.newDatabase()) + parameters));
        onTestFinished(() => database.close());
        return (await sql<{ one: number }>`select 1 as one`.execute(database.queries)).rows;
      };
      expect(await signIn("")).toEqual([{ one: 1 }]);
      expect(await signIn("?tls=off")).toEqual([{ one: 1 }]);
      expect(await signIn(`?server-key=${sqlServer.serverKeyFile}`)).toEqual([{ one: 1 }]);
      const otherKey = join(newFolder(), "other.pem");
      const { publicKey } = generateKeyPairSync("rsa", { modulusLength: 2048 });
      await writeFile(otherKey, publicKey.export({ type: "spki", format: "pem" }));
      await expect(signIn(`?server-key=${otherKey}`)).rejects.toThrow("Access denied");
    });

  it("frees the rows of a transaction whose machine has fallen silent", { timeout: 180_000 }, async () => {
    const url = new URL(await sqlServer.newDatabase());
    const [dead, living] = [openMysqlDatabase(url), openMysqlDatabase(url)];
    const [hasLocked, powerIsBack] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    onTestFinished(async () => {
      powerIsBack.resolve();
      await Promise.all([dead.close(), living.close()]);
    });
    await sql`create table counter (id int primary key, n int) select 1 as id, 0 as n`.execute(dead.queries);
    const abandoned = inTransaction(dead, async (trx) => {
      await sql`update counter set n = n + 100`.execute(trx);
      hasLocked.resolve();
      await powerIsBack.promise;
    });
    await hasLocked.promise;

    const count = () =>
      inTransaction(living, (trx) => sql`update counter set n = 1 where n = 0`.execute(trx));
    await waitFor(count);
    powerIsBack.resolve();
    await expect(abandoned).rejects.toMatchObject({ code: "STORE_UNAVAILABLE" });
    const after = sql`select n, @@session.wait_timeout = @@global.wait_timeout as patient from counter`;
    expect((await after.execute(living.queries)).rows).toEqual([{ n: 1, patient: 1 }]);
  });

  it("leaves all its connections once one of them has become read-only", async () => {
    const database = await openEmpty();
    const users = sqlUserRepository(database);
    const demote = () => sql`set session transaction read only`.execute(database.queries);
    await Promise.all(Array.from({ length: 10 }, demote));
    await expect(users.ping()).rejects.toMatchObject({ code: "STORE_UNAVAILABLE" });
    await Promise.all(Array.from({ length: 10 }, () => users.ping()));
  });

  it("migrates once when two servers start together", async () => {
    const url = new URL(await sqlServer.newDatabase());
    const databases = [openMysqlDatabase(url), openMysqlDatabase(url)];
    await Promise.all(databases.map(migrate));
    const [first] = databases;
    const recorded = await first?.queries
      .$extendTables<{ kysely_migration: { name: string } }>()
      .selectFrom("kysely_migration")
      .select("name")
      .execute();
    expect(recorded).toEqual(Object.keys(migrationsOf("mysql")).map((name) => ({ name })));
    await Promise.all(databases.map((database) => database.close()));
  });

  it("keeps one admin when two are demoted at once", async () => {
    const { users } = await openRepositories();
    const by = { actor: undefined, at: START };
    for (let round = 0; round < 5; round += 1) {
      const made = await Promise.all(
        ["a", "b"].map((name) =>
          users.create({ username: `${name}${round}x`, role: "admin", passwordHash: "h", createdAt: by.at }),
        ),
      );
      const ids = made.flatMap((user) => (user === "username_taken" ? [] : [user.id]));
      const outcomes = await Promise.all(ids.map((id) => users.update(id, { role: "bettor" }, by)));
      // The admin left over from the round before may be the one that stays.
      const admins = (await users.list({ limit: 200 })).filter(({ role }) => role === "admin");
      expect(admins).toHaveLength(1);
      expect(outcomes).toHaveLength(2);
    }
  });

  it("uses TLS on request, and checks the name in the certificate", async () => {
    const [authority, stranger] = [new Authority(), new Authority()];
    await sqlServer.useCertificate(authority.issue("localhost"));
    const plain = new URL(await sqlServer.newDatabase());
    const at = (host: string, parameters: string) => {
      const url = new URL(`${plain.href}?${parameters}`);
      url.hostname = host;
      return url;
    };
    const ask = async (url: URL) => {
      const database = openMysqlDatabase(url);
      try {
        const { rows } = await guarded(database, () =>
          sql<{ Value: string }>`show session status like 'Ssl_version'`.execute(database.queries),
        );
        return rows[0]?.Value;
      } catch (error) {
        return error instanceof StoreError ? error.code : String(error);
      } finally {
        await database.close();
      }
    };
    const trusting = `tls=required&tls-ca=${sqlServer.authorityFile}`;
    expect(await ask(plain)).toBe("");
    expect(await ask(at("localhost", trusting))).toMatch(/^TLSv1\.[23]$/);
    expect(await ask(at("127.0.0.1", trusting))).toMatch(/^TLSv1\.[23]$/);
    // MySQL ends its ca.pem with a zero byte. Naming an authority asks for TLS on this machine too.
    const ofMysql = join(newFolder(), "mysql-ca.pem");
    await writeFile(ofMysql, `${authority.certificate}\0`);
    expect(await ask(at("127.0.0.1", `tls-ca=${ofMysql}`))).toMatch(/^TLSv1\.[23]$/);
    // Neither the system's authorities nor an unrelated one signed this certificate.
    expect(await ask(at("localhost", "tls=required"))).toBe("STORE_UNAVAILABLE");
    const strangerFile = join(newFolder(), "ca.pem");
    await writeFile(strangerFile, stranger.certificate);
    expect(await ask(at("localhost", `tls=required&tls-ca=${strangerFile}`))).toBe("STORE_UNAVAILABLE");
    // The right authority, and another name.
    await sqlServer.useCertificate(authority.issue("other.example"));
    const misnamed = openMysqlDatabase(at("localhost", trusting));
    await expect(migrate(misnamed)).rejects.toThrow(/other\.example.*Use a host name of that certificate/);
    await misnamed.close();
  });

  it("runs a server over TLS", async () => {
    const authority = new Authority();
    await sqlServer.useCertificate(authority.issue("localhost"));
    const url = new URL(`${await sqlServer.newDatabase()}?tls=required&tls-ca=${sqlServer.authorityFile}`);
    url.hostname = "localhost";
    const server = await serve({ QUORUMBOOK_AUTH_DATA: newFolder(), DATABASE_URL: url.href });
    const credentials = { username: "alice", password: PASSWORD };
    expect((await server.post("/api/auth/register", credentials)).status).toBe(201);
    expect((await server.post("/api/auth/login", credentials)).status).toBe(200);
    expect(await server.end("SIGTERM")).toBe(0);
  });

  it.each(["SIGTERM", "SIGKILL"] as const)(
    "answers 503 and is not ready while the database is down after %s, then recovers",
    async (signal) => {
      const server = await serve({
        QUORUMBOOK_AUTH_DATA: newFolder(),
        DATABASE_URL: await sqlServer.newDatabase(),
        QUORUMBOOK_RATE_LIMIT: "0",
      });
      const register = (username: string) =>
        server.post("/api/auth/register", { username, password: PASSWORD });
      expect((await register("alice")).status).toBe(201);

      const statuses: number[] = [];
      const acknowledged: string[] = [];
      const over = new AbortController();
      const load = Array.from({ length: 8 }, async (_, worker) => {
        for (let i = 0; !over.signal.aborted; i += 1) {
          const username = `user.${worker}.${i}`;
          const { status } = await register(username);
          statuses.push(status);
          if (status === 201) acknowledged.push(username);
        }
      });
      await waitFor(() => acknowledged.length > 20);
      await sqlServer.stop(signal);
      await waitFor(() => statuses.filter((status) => status === 503).length > 20);
      const away = await server.get("/readyz");
      expect([away.status, ((await away.json()) as { code: string }).code]).toEqual([503, "overloaded"]);
      expect((await server.get("/healthz")).status).toBe(200);
      await sqlServer.start();
      const marker = statuses.length;
      await waitFor(() => statuses.slice(marker).includes(201));
      over.abort();
      await Promise.all(load);
      expect([...new Set(statuses)].filter((status) => ![201, 503, 409].includes(status))).toEqual([]);
      expect((await server.get("/readyz")).status).toBe(200);
      for (const username of ["alice", ...acknowledged]) {
        const login = await server.post("/api/auth/login", { username, password: PASSWORD });
        expectKept(login, username);
      }
      expect(await server.end("SIGTERM")).toBe(0);
    },
  );

  it("times out on a hung database, and recovers when it resumes", async () => {
    const server = await serve({
      QUORUMBOOK_AUTH_DATA: newFolder(),
      DATABASE_URL: await sqlServer.newDatabase(),
    });
    expect((await server.get("/readyz")).status).toBe(200);
    onTestFinished(() => sqlServer.resume());
    await sqlServer.pause();
    expect((await server.get("/readyz")).status).toBe(503);
    sqlServer.resume();
    await waitFor(async () => (await server.get("/readyz")).status === 200);
  });

  describe("while another server holds the admins' rows for too long", () => {
    async function holdAdmins(env: Record<string, string> = {}) {
      const url = await sqlServer.newDatabase();
      const config = readConfig({
        QUORUMBOOK_AUTH_PORT: "0",
        QUORUMBOOK_AUTH_DATA: newFolder(),
        QUORUMBOOK_ADMIN: `chief:${PASSWORD}`,
        DATABASE_URL: url,
        ...env,
      });
      const database = await openDatabase(config);
      await sqlUserRepository(database).createFirstAdmin({
        username: "chief",
        passwordHash: "h",
        createdAt: START,
      });
      await database.close();
      const other = await sqlServer.connect(url);
      onTestFinished(() => other.destroy());
      for (const statement of ["begin", "select * from users for update"]) await other.query(statement);
      const fatal: string[] = [];
      const onFatal = ({ message }: Error): void => void fatal.push(message);
      return { options: { config, logger: false, onFatal }, fatal, release: () => other.destroy() };
    }

    it("a start waits, and names the cause", async () => {
      const { options, release } = await holdAdmins();
      const reasons: string[] = [];
      const onWait = ({ message }: Error): void => {
        reasons.push(message);
        release();
      };
      await (await createAuthServer({ ...options, onWait })).close();
      expect(reasons).toContain("the database did not respond within 4 s");
    });

    it("a node's first report is refused, and its next one opens the server", async () => {
      const { options, fatal, release } = await holdAdmins({ QUORUMBOOK_AWAIT_BOOK: "1" });
      const server = await createAuthServer(options);
      onTestFinished(() => server.close());
      const report = async () =>
        (await server.app.inject({ method: "POST", url: "/internal/book", payload: { customers: [] } }))
          .statusCode;
      expect([await report(), fatal]).toEqual([503, []]);
      release();
      expect(await report()).toBe(200);
      expect((await server.app.inject("/api/auth/site")).statusCode).toBe(200);
    });
  });

  it("refuses a query while the pool is exhausted, and leaks no connection", async () => {
    const database = await openWithoutTables();
    const takeAll = () =>
      Promise.all(Array.from({ length: 10 }, () => database.queries.startTransaction().execute()));
    const taken = await takeAll();
    await expect(sql`select 1`.execute(database.queries)).rejects.toMatchObject({
      code: "STORE_UNAVAILABLE",
    });
    for (const transaction of taken) await transaction.commit().execute();
    for (const transaction of await takeAll()) await transaction.commit().execute();
  });

  it("says what to do about a certificate that it does not trust", async () => {
    const url = new URL(`${await sqlServer.newDatabase()}?tls=required`);
    url.hostname = "localhost";
    const database = openMysqlDatabase(url);
    onTestFinished(() => database.close());
    await expect(migrate(database)).rejects.toThrow(/tls-ca=FILE.*tls=off/);
  });

  it("refuses to start on a database that would refuse every write", async () => {
    const config = { dataDir: newFolder(), databaseUrl: new URL(await sqlServer.newDatabase()) };
    await sqlServer.stop("SIGTERM");
    await sqlServer.start("--log-bin", "--binlog-format=STATEMENT");
    await expect(openDatabase(config)).rejects.toThrow(/binlog_format=STATEMENT. Set it to ROW/);
  });

  it("waits at start for a database that is still starting", async () => {
    const url = await sqlServer.newDatabase();
    await sqlServer.stop("SIGTERM");
    const starting = serve({ QUORUMBOOK_AUTH_DATA: newFolder(), DATABASE_URL: url });
    await sqlServer.start();
    expect((await (await starting).get("/readyz")).status).toBe(200);
  });
});

describe("DATABASE_URL", () => {
  it.each([
    ["mysql://u:p@db.example/x?tls=maybe", /tls is either/],
    ["mysql://u:p@db.example/x?ssl=1", /unknown parameter "ssl"/],
    ["mysql://u:p@db.example/x?tls-ca=/nowhere", /nowhere cannot be read/],
    ["mysql://u:p@127.0.0.1/x?tls-ca=/nowhere", /nowhere cannot be read/],
    ["mysql://u:p@127.0.0.1/x?server-key=/nowhere", /nowhere cannot be read/],
    ["mysql://u:p@192.0.2.1/x", /Use a host name/],
    ["mysql://u:p@[2001:db8::1]/x?tls=required", /Use a host name/],
  ])("%s is refused", (url, reason) => {
    expect(() => openMysqlDatabase(new URL(url))).toThrow(reason);
  });
});
