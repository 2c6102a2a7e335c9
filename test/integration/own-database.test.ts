// @module-tag slow
// The example that keeps its book in PostgreSQL, as two instances, while one of them and the database are killed.
import { execFileSync } from "node:child_process";
import { chmodSync, chownSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { checkBookStorage, type Ticket } from "@quorumbook/betting-core";
import { projectRoot } from "@quorumbook/system/command";
import { assertNo, freePort, newFolder, Program, testFetch, waitFor } from "@quorumbook/test-support";
import { Client } from "pg";
import { build } from "rolldown";
import { expect, onTestFinished, test } from "vitest";
import { findPostgres } from "../../bench/postgres/postgres.ts";
import { postgresStorage } from "../../examples/own-database/postgres-storage.ts";

const programs = findPostgres();
const [KILLS, DATABASE_KILLS] = [200, 20];
const CUSTOMERS = ["ann", "ben", "cem"];

/** A database that can be killed and started again. It keeps its default durability. */
async function newDatabase() {
  const folder = newFolder();
  const data = join(folder, "data");
  const port = await freePort();
  mkdirSync(data);
  let asUser: string[] = [];
  if (process.getuid?.() === 0) {
    const [uid, gid] = ["-u", "-g"].map((flag) => Number(execFileSync("id", [flag, "nobody"]))) as [
      number,
      number,
    ];
    chmodSync(folder, 0o755);
    chownSync(data, uid, gid);
    asUser = ["setpriv", `--reuid=${uid}`, `--regid=${gid}`, "--clear-groups"];
  }
  const run = (name: string, ...words: string[]) =>
    new Program([...asUser, join(programs!, name), "-D", data, ...words], { cwd: folder });
  expect(await run("initdb", "-U", "postgres", "--auth=trust", "--no-sync").ended).toBe(0);
  const url = `postgres://postgres@127.0.0.1:${port}/postgres`;
  const connect = async (): Promise<Client> => {
    const client = new Client(url).on("error", () => undefined);
    await client.connect();
    return client;
  };
  let server: Program | undefined;
  const start = (): Promise<unknown> =>
    waitFor("PostgreSQL takes connections", async () => {
      // It refuses to start until the last killed process has let go of the shared memory.
      if (server?.child.exitCode !== null || server.child.signalCode !== null)
        server = run(
          "postgres",
          "-p",
          String(port),
          "-h",
          "127.0.0.1",
          "-k",
          "",
          "-c",
          "dynamic_shared_memory_type=mmap",
        );
      return connect().then(
        (client) => client.end().then(() => true),
        () => false,
      );
    });
  const kill = async (): Promise<void> => {
    await server!.pause();
    for (const pid of server!.processes()) process.kill(pid, "SIGKILL");
    await server!.ended;
  };
  await start();
  return { url, connect, start, kill };
}

test.skipIf(programs === undefined)("its storage passes the contract test", async () => {
  const { connect } = await newDatabase();
  await checkBookStorage(
    async () => {
      const client = await connect();
      onTestFinished(() => client.end());
      return postgresStorage(client);
    },
    { shared: true },
  );
});

test.skipIf(programs === undefined)(
  "no answered bet is lost, and no repeated one doubled",
  { timeout: 1_500_000 },
  async () => {
    const database = await newDatabase();
    const file = join(newFolder(), "service.mjs");
    await build({
      input: join(projectRoot, "examples/own-database/main.ts"),
      platform: "node",
      resolve: { conditionNames: ["@quorumbook/source"] },
      external: ["pg-native"],
      output: { file },
    });
    const env = { DATABASE_URL: database.url, NODE_COMPILE_CACHE: newFolder() };
    const [port, otherPort] = [await freePort(), await freePort()];
    const origin = `http://127.0.0.1:${port}`;
    const startService = async (at = port): Promise<Program> => {
      const service = new Program([process.execPath, file], { env: { ...env, PORT: String(at) } });
      await service.says(/Taking bets/);
      return service;
    };

    const answered = new Map(CUSTOMERS.map((customer) => [customer, [] as string[]]));
    /** Bets until the service is gone. The bet that got no answer is the first of the next call, with the same key. */
    const bet = async (customer: string, betsMax = Number.POSITIVE_INFINITY): Promise<void> => {
      const ids = answered.get(customer)!;
      for (let left = betsMax; left > 0; left--) {
        const body = JSON.stringify({
          customer,
          pick: ids.length % 2 === 0 ? "Yes" : "No",
          stakeCents: 10,
          key: `bet-${ids.length}`,
        });
        // Each customer's bets alternate between the instances.
        const url = `http://127.0.0.1:${ids.length % 2 === 0 ? port : otherPort}/bets`;
        const answer = await testFetch(url, { method: "POST", body })
          .then(
            (response) => (response.status === 503 ? undefined : response.json()),
            () => undefined,
          )
          .catch(() => undefined);
        if (answer === undefined) return;
        expect(answer).toMatchObject({ status: "open" });
        ids.push((answer as Ticket).id);
      }
    };

    let other: Program | undefined;
    for (let round = 0; round < KILLS + DATABASE_KILLS; round++) {
      const [service, running] = await Promise.all([startService(), other ?? startService(otherPort)]);
      other = running;
      // On a busy machine, a new service may not answer anybody before the kill.
      if (round % 3 === 0) await Promise.all(CUSTOMERS.map((customer) => bet(customer, 1)));
      const betting = Promise.all(CUSTOMERS.map((customer) => bet(customer)));
      // The moments are spread evenly, and the machine's own timing moves them.
      await sleep(20 + ((round * 37) % 120));
      const killsDatabase = round % 11 === 10;
      if (killsDatabase) await database.kill();
      else service.child.kill("SIGKILL");
      await Promise.all([service.ended, betting]);
      if (!killsDatabase) continue;
      await other.ended;
      other = undefined;
      await database.start();
    }

    await Promise.all([startService(), other ?? startService(otherPort)]);
    for (const [customer, ids] of answered) {
      await bet(customer, 1);
      const stored = (await (await testFetch(`${origin}/bets?customer=${customer}`)).json()) as Ticket[];
      assertNo("lost or doubled write", () => expect(stored.map(({ id }) => id).toReversed()).toEqual(ids));
      expect(ids.length).toBeGreaterThan(KILLS / 4);
    }
  },
);
