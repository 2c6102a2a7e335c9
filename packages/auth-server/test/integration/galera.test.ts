// @module-tag slow
// Two auth-servers that write to different servers of one Galera cluster, as they do for a moment when they move.
import { existsSync } from "node:fs";
import { assertNo } from "@quorumbook/test-support";
import { sql } from "kysely";
import { createConnection } from "mysql2/promise";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { RollbackWatch } from "../../src/backup/rollback-watch.ts";
import { sqlSecondFactorRepository } from "../../src/second-factor/sql-second-factor-repository.ts";
import { inTransaction } from "../../src/storage/guard.ts";
import { migrate } from "../../src/storage/migrate.ts";
import { openMysqlDatabase } from "../../src/storage/mysql-database.ts";
import type { SqlDatabase } from "../../src/storage/schema.ts";
import { sqlAuditLog } from "../../src/storage/sql-audit.ts";
import { sqlRefreshTokenRepository } from "../../src/storage/sql-refresh-token-repository.ts";
import { sqlSessionRepository } from "../../src/storage/sql-session-repository.ts";
import { unixMillis } from "../../src/units.ts";
import { sqlUserRepository } from "../../src/users/sql-user-repository.ts";
import { auditLogContract } from "../contract/audit-log-contract.ts";
import { journalContract } from "../contract/journal-contract.ts";
import { keyRepositoryContract } from "../contract/key-repository-contract.ts";
import { marksContract } from "../contract/marks-contract.ts";
import { newsContract } from "../contract/news-contract.ts";
import { refreshTokenRepositoryContract } from "../contract/refresh-token-repository-contract.ts";
import { secondFactorRepositoryContract } from "../contract/second-factor-repository-contract.ts";
import { sessionRepositoryContract } from "../contract/session-repository-contract.ts";
import { shownNamesContract } from "../contract/shown-names-contract.ts";
import { userRepositoryContract } from "../contract/user-repository-contract.ts";
import { PASSWORD, START, type TestServer, testServer } from "../fixtures.ts";
import { type GaleraCluster, PROVIDER, startGalera } from "./galera-cluster.ts";
import { HOW_TO_INSTALL } from "./sql-server.ts";

const ROUNDS = 10;

describe.skipIf(!existsSync(PROVIDER))(
  `on two servers of a Galera cluster (needs: ${HOW_TO_INSTALL})`,
  () => {
    let galera: GaleraCluster;
    let databases = 0;
    /** Migrations take most of a test's time, so the next test gets these databases with their rows deleted. */
    const migrated: string[] = [];
    beforeAll(async () => {
      galera = await startGalera();
    });
    afterAll(() => galera.remove());

    /** One database twice, through the first server and through the second. Both migrate a new one at once. */
    async function openPair(): Promise<readonly [SqlDatabase, SqlDatabase]> {
      const used = migrated.pop();
      const name = used ?? `auth${(databases += 1)}`;
      const open = (place: number) =>
        openMysqlDatabase(
          new URL(`mysql://root@${galera.addresses[place]}/${name}?galera=${galera.addresses.join()}`),
        );
      const pair = [open(0), open(1)] as const;
      if (used === undefined) {
        for (const place of [0, 1, 2]) await galera.run(place, `create database if not exists ${name}`);
        await Promise.all(pair.map(migrate));
      }
      const { queries } = pair[0];
      const tables = (await queries.introspection.getTables()).map((table) => table.name);
      for (const table of [...tables.filter((one) => !/migration|galera|^users$/.test(one)), "users"])
        await sql`delete from ${sql.table(table)}`.execute(queries);
      onTestFinished(async () => {
        await Promise.all(pair.map((database) => database.close()));
        migrated.push(name);
      });
      expect(await Promise.all(pair.map(addressOf))).toEqual(galera.addresses.slice(0, 2));
      return pair;
    }

    /** Each transaction goes to the other server than the one before, so every race of the contracts crosses servers. */
    async function openAlternating(): Promise<SqlDatabase> {
      const [one, other] = await openPair();
      let uses = 0;
      return {
        ...one,
        get queries() {
          uses += 1;
          return (uses % 2 === 0 ? one : other).queries;
        },
      };
    }

    async function openRepositories() {
      const database = await openAlternating();
      return {
        users: sqlUserRepository(database),
        refreshTokens: sqlRefreshTokenRepository(database),
        sessions: sqlSessionRepository(database),
        audit: sqlAuditLog(database),
        secondFactors: sqlSecondFactorRepository(database),
      };
    }

    async function twoServers(registration: "open" | "invited" = "open") {
      const pair = await openPair();
      const serve = (database: SqlDatabase) => testServer({ database, registration, rateLimit: 0 });
      const servers = [await serve(pair[0]), await serve(pair[1])] as const;
      const race = async (send: (server: TestServer, place: number) => Promise<{ statusCode: number }>) =>
        (await Promise.all(servers.map(send))).map(({ statusCode }) => statusCode).toSorted((a, b) => a - b);
      return { ...servers[0], race };
    }

    describe("users", () => userRepositoryContract(openRepositories));
    describe("refresh tokens", () => refreshTokenRepositoryContract(openRepositories));
    describe("the audit log", () => auditLogContract(openRepositories));
    describe("second factors", () => secondFactorRepositoryContract(openRepositories));
    describe("sessions", () => sessionRepositoryContract(openRepositories));
    journalContract(openAlternating);
    keyRepositoryContract(openAlternating);
    shownNamesContract(openAlternating);
    marksContract(openAlternating);
    newsContract(openAlternating);

    it("an invitation opens one account", async () => {
      const { database, services, race } = await twoServers("invited");
      const boss = await create(database, "boss");
      for (let round = 0; round < ROUNDS; round++) {
        const invitation = `${round}`.repeat(43);
        await services.invitations.create(
          invitation,
          { uses: 1, expiresAt: START + 1 },
          { actor: boss.id, at: START },
        );
        const answers = await race((server, place) =>
          server.post("/api/auth/register", {
            username: `guest${round}x${place}`,
            password: PASSWORD,
            invitation,
          }),
        );
        assertNo("wrongly granted access", () => expect(answers).not.toEqual([201, 201]));
        expect(answers).toEqual([201, 403]);
      }
    });

    it("a reset link works once", async () => {
      const { database, services, race } = await twoServers();
      const ann = await create(database, "ann");
      for (let round = 0; round < ROUNDS; round++) {
        const link = await services.recovery.makeLink(ann, { actor: undefined, at: START });
        const answers = await race((server) =>
          server.post("/api/auth/reset", { token: link?.token, password: PASSWORD }),
        );
        assertNo("wrongly granted access", () => expect(answers).not.toEqual([204, 204]));
        expect(answers).toEqual([204, 400]);
      }
    });

    it("the last admin stays when two demote each other", async () => {
      const [one, other] = await openPair();
      const sides = [
        { users: sqlUserRepository(one), admin: await create(one, "ann") },
        { users: sqlUserRepository(other), admin: await create(other, "bob") },
      ];
      const makeBoth = (role: "admin" | "bettor") =>
        Promise.all(
          sides.map(({ users, admin }) => users.update(admin.id, { role }, { actor: undefined, at: START })),
        );
      for (let round = 0; round < 3 * ROUNDS; round++) {
        await makeBoth("admin");
        const refused = (await makeBoth("bettor")).filter((outcome) => outcome === "last_admin");
        assertNo("lost or doubled write", () => expect(refused).toHaveLength(1));
      }
    });

    it("a transaction runs again if another server has changed what it has read", async () => {
      const [one, other] = await openPair();
      const seen: number[] = [];
      await inTransaction(one, async (trx) => {
        seen.push((await trx.selectFrom("users").select("id").forUpdate().execute()).length);
        // The second sign-up brings the turn back to this server, which must not hide the first.
        if (seen.length === 1)
          for (const [place, each] of [other, one].entries()) await create(each, `guest${place}`);
        await trx.insertInto("site").values({ field: "users", content: "counted" }).execute();
      });
      expect([seen[0], seen.at(-1)]).toEqual([0, 2]);
    });

    it("transactions on one server neither wait for each other nor run again", async () => {
      const [one, other] = await openPair();
      await create(other, "ann");
      let runs = 0;
      await inTransaction(one, () => create(one, `guest${(runs += 1)}`));
      expect(runs).toBe(1);
    });

    it("running auth-servers go on when their database has been migrated before it joined Galera", async () => {
      const pair = await openPair();
      await sql`drop table galera_turn`.execute(pair[0].queries);
      const created = await Promise.all(pair.map((database, place) => create(database, `guest${place}`)));
      expect(created).toMatchObject([{ username: "guest0" }, { username: "guest1" }]);
    });

    it("every table has what Galera needs to replicate it: InnoDB, and a primary key", async () => {
      const [{ queries }] = await openPair();
      const { rows } = await sql`select table_name from information_schema.tables
      where table_schema = database() and (engine <> 'InnoDB' or table_name not in (select table_name
        from information_schema.statistics where table_schema = database() and index_name = 'PRIMARY'))`.execute(
        queries,
      );
      expect(rows).toEqual([]);
    });

    it("a server that lags does not look reverted", async () => {
      const [current, lagging] = await openPair();
      const admin = await createConnection(`mysql://root@${galera.addresses[1]}`);
      onTestFinished(() => admin.end());
      const { rows } = await sql<{ name: string }>`select database() as name`.execute(lagging.queries);
      // The server applies no write of the others while it holds this lock.
      await admin.query("flush tables with read lock");
      await create(current, "ann");
      const { position } = await new RollbackWatch(current).report({ baseline: 0 }, true);
      expect(position?.change).toBeDefined();
      expect((await admin.query(`select id from ${rows[0]!.name}.user_audit`))[0]).toEqual([]);
      let hasAnswered = false;
      const loss = new RollbackWatch(lagging).lossSince(position!).finally(() => (hasAnswered = true));
      const isWaiting = async () =>
        JSON.stringify((await admin.query("show processlist"))[0]).includes("user_audit");
      await expect.poll(async () => hasAnswered || (await isWaiting())).toBe(true);
      await admin.query("unlock tables");
      expect(await loss).toBeUndefined();
    });

    it("check names a server that does not flush its commits, until it does", async () => {
      const [{ servers }] = await openPair();
      await expect.poll(() => servers?.findings()).toEqual([]);
      await galera.run(2, "set global innodb_flush_log_at_trx_commit = 2");
      await expect
        .poll(async () => (await servers?.findings())?.[0]?.text)
        .toContain(`${galera.addresses[2]} can lose commits`);
      expect(await servers?.findings()).toMatchObject([
        { kind: "database-server", id: `accounts: database ${galera.addresses[2]}` },
      ]);
      await galera.run(2, "set global innodb_flush_log_at_trx_commit = 1");
      await expect.poll(() => servers?.findings()).toEqual([]);
    });

    it.each(["read_only = on", "wsrep_reject_queries = 'ALL'"])(
      "passes over a server with %s, and check names it",
      async (setting) => {
        const [database] = await openPair();
        const portInUse = async () =>
          (await sql<{ port: number }>`select @@port as port`.execute(database.queries)).rows[0]?.port;
        const first = await portInUse();
        const { host, port } = new URL(`mysql://${galera.addresses[0]}`);
        const admin = await createConnection({ host: host.split(":")[0]!, port: Number(port), user: "root" });
        await admin.query(`set global ${setting}`);
        try {
          await expect
            .poll(async () => (await database.servers?.findings())?.[0]?.text)
            .toContain(`${galera.addresses[0]} refuses writes`);
          expect(await portInUse()).not.toBe(first);
        } finally {
          await admin.query(`set global ${setting.split(" ")[0]} = default`);
          await admin.end();
        }
        await expect.poll(portInUse).toBe(first);
      },
    );

    it("moves away from a server without a majority and back, and repeats neither its commit nor a lost id", async () => {
      const [database] = await openPair();
      await create(database, "ahead", START + 50_000);
      const lost = await create(database, "lost");
      await database.queries.deleteFrom("user_audit").execute();
      await database.queries.deleteFrom("users").where("id", "=", Number(lost.id)).execute();

      let runs = 0;
      const cutOff = inTransaction(database, async () => {
        runs += 1;
        await galera.run(0, "set global wsrep_provider_options = 'gmcast.isolate=1'");
      });
      await expect(cutOff).rejects.toMatchObject({ code: "STORE_UNAVAILABLE" });
      await expect.poll(() => addressOf(database)).toBe(galera.addresses[1]);
      expect(runs).toBe(1);
      const inSameMillisecond = await create(database, "eve");
      await database.queries.deleteFrom("user_audit").execute();
      await database.queries.deleteFrom("users").where("id", "=", Number(inSameMillisecond.id)).execute();

      await galera.run(0, "set global wsrep_provider_options = 'gmcast.isolate=0'");
      await expect.poll(() => addressOf(database)).toBe(galera.addresses[0]);
      const afterReturn = await create(database, "mal", START + 5_000);
      assertNo("wrongly granted access", () =>
        expect(new Set([lost.id, inSameMillisecond.id, afterReturn.id]).size).toBe(3),
      );
    });
  },
);

async function create(database: SqlDatabase, username: string, at: number = START) {
  const user = await sqlUserRepository(database).create({
    username,
    role: "bettor",
    passwordHash: "h",
    createdAt: unixMillis(at),
  });
  if (user === "username_taken") throw new Error("the database was not empty");
  return user;
}

async function addressOf({ queries }: SqlDatabase): Promise<string> {
  const { rows } = await sql<{ port: number }>`select @@port as port, count(*) from users`.execute(queries);
  return `127.0.0.1:${rows[0]?.port}`;
}
