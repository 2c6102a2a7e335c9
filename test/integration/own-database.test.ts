// @module-tag slow
// The examples that keep their books in PostgreSQL. The service runs as two instances, while one of them and the database are killed.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Ticket } from "@quorumbook/betting-core";
import { projectRoot } from "@quorumbook/system/command";
import { assertNo, freePort, newFolder, outputOf, Program, testFetch } from "@quorumbook/test-support";
import { build } from "rolldown";
import { expect, test } from "vitest";
import { hasPostgres, newDatabase } from "./postgres/servers.ts";

const [KILLS, DATABASE_KILLS] = [200, 20];
const CUSTOMERS = ["ann", "ben", "cem"];

async function bundle(example = "own-database"): Promise<string> {
  const file = join(newFolder(), "service.mjs");
  await build({
    input: join(projectRoot, "examples", example, "main.ts"),
    platform: "node",
    resolve: { conditionNames: ["@quorumbook/source"] },
    external: ["pg-native"],
    output: { file },
  });
  return file;
}

test.skipIf(!hasPostgres)(
  "no answered bet is lost, and no repeated one doubled",
  { timeout: 1_500_000 },
  async () => {
    const database = await newDatabase();
    const file = await bundle();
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

    // This one is never killed, and must outlive every crash of the database.
    const starting = startService(otherPort);
    let service = await startService();
    const other = await starting;
    for (let round = 0; round < KILLS + DATABASE_KILLS; round++) {
      // On a busy machine, a new service may not answer anybody before the kill.
      if (round % 3 === 0) await Promise.all(CUSTOMERS.map((customer) => bet(customer, 1)));
      const betting = Promise.all(CUSTOMERS.map((customer) => bet(customer)));
      // The moments are spread evenly, and the machine's own timing moves them.
      await sleep(20 + ((round * 37) % 120));
      const killsDatabase = round % 11 === 10;
      if (killsDatabase) await database.kill();
      else service.child.kill("SIGKILL");
      await Promise.all([killsDatabase || service.ended, betting]);
      if (killsDatabase) await database.start();
      else service = await startService();
      expect([service.hasEnded, other.hasEnded]).toEqual([false, false]);
    }

    expect(
      (
        await testFetch(`${origin}/bets`, {
          method: "POST",
          body: '{"customer":"ann","pick":"Yes","stakeCents":10}',
        })
      ).status,
    ).toBe(400);
    for (const [customer, ids] of answered) {
      await bet(customer, 1);
      const stored = (await (await testFetch(`${origin}/bets?customer=${customer}`)).json()) as Ticket[];
      assertNo("lost or doubled write", () => expect(stored.map(({ id }) => id).toReversed()).toEqual(ids));
      expect(ids.length).toBeGreaterThan(KILLS / 4);
    }
  },
);

test.skipIf(!hasPostgres)("with --wallet, a bet takes the player's own coins once", async () => {
  const [{ url }, file, port] = [await newDatabase(), await bundle(), await freePort()];
  const env = { DATABASE_URL: url, PORT: String(port) };
  await new Program([process.execPath, file, "--wallet"], { env }).says(/Taking bets/);
  const bet = async (customer: string) => {
    const body = JSON.stringify({ customer, pick: "Yes", stakeCents: 1000, key: "first" });
    return (await testFetch(`http://127.0.0.1:${port}/bets`, { method: "POST", body })).status;
  };
  expect([await bet("ann"), await bet("ann"), await bet("nobody")]).toEqual([200, 200, 409]);
  expect(await (await testFetch(`http://127.0.0.1:${port}/players`)).json()).toEqual([
    { name: "ann", coins: "99000", bets: "1" },
    { name: "ben", coins: "100000", bets: "0" },
  ]);
});

test.skipIf(!hasPostgres)(
  "the prediction market prints what its guide shows, also the second time",
  async () => {
    const [{ url }, file] = [await newDatabase(), await bundle("prediction-market")];
    const guide = readFileSync(join(projectRoot, "docs/guides/prediction-market.md"), "utf8");
    const withoutTimes = (text: string) => text.trim().replaceAll(/^\d.*? #/gm, "#");
    for (let run = 0; run < 2; run++)
      expect(withoutTimes(await outputOf([process.execPath, file], { env: { DATABASE_URL: url } }))).toBe(
        withoutTimes(/```text\n(.*?)```/s.exec(guide)![1]!),
      );
  },
);
