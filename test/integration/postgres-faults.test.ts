// @module-tag slow
// Three instances share a book through pools that their app uses too, while everything around them fails.
// To see that this test can fail, set POSTGRES_STORAGE=0.9.0, which gives them the storage of that release's example.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { openStoredBookmaker } from "@quorumbook/betting-core";
import { postgresStorage } from "@quorumbook/betting-core/postgres";
import { assertNo, newFolder, Program, waitFor } from "@quorumbook/test-support";
import { Pool } from "pg";
import { build } from "rolldown";
import { expect, onTestFinished, test } from "vitest";
import type { Request, Response } from "./postgres/instance.ts";
import { newRelay } from "./postgres/relay.ts";
import { findPgBouncer, hasPostgres, newDatabase, newPgBouncer, sql, urlOf } from "./postgres/servers.ts";

const INSERT = /insert into \S*book /;
/** The app's own transactions end with a commit too. */
const COMMIT = /commit\0/;
const NOT_STORED = new Set(["storage_busy", "storage_unreadable"]);

/** A process of the app, with its own network to the database. */
async function newInstance(file: string, port: number, poolSize: number) {
  const relay = await newRelay(port);
  const waiting = new Map<number, (response: Response) => void>();
  let nextId = 0;
  let program: Program | undefined;
  const instance = {
    relay,
    acknowledged: 0,
    get program() {
      return program!;
    },
    async start() {
      const { POSTGRES_STORAGE } = process.env;
      const env = { DATABASE_URL: urlOf(relay.port), POOL_SIZE: `${poolSize}`, POSTGRES_STORAGE };
      const started = new Program([process.execPath, file], { env, hasChannel: true });
      await started.says("Taking bets");
      started.child.on("message", ({ id, response }: { id: number; response: Response }) => {
        waiting.get(id)?.(response);
        waiting.delete(id);
      });
      started.child.on("close", () => {
        for (const resolve of waiting.values()) resolve({ code: "killed" });
        waiting.clear();
      });
      program = started;
    },
    ask: (request: Request) =>
      new Promise<Response>((resolve) => {
        if (program!.hasEnded) return resolve({ code: "killed" });
        waiting.set(++nextId, resolve);
        program!.child.send({ id: nextId, request }, () => undefined);
      }),
  };
  await instance.start();
  return instance;
}

type Instance = Awaited<ReturnType<typeof newInstance>>;

/** Two customers bet on each instance. Each bet of a customer has a higher stake, which identifies it. */
function startCrowd(instances: readonly Instance[]) {
  const acknowledged = new Map<string, number[]>();
  const codes = new Map<string, number>();
  const stale: string[] = [];
  const end = new AbortController();
  let reads = 0;
  const ask = async (at: number, request: Request): Promise<Response> => {
    const response = await instances[at % instances.length]!.ask(request);
    if (response.code === undefined) return response;
    codes.set(response.code, (codes.get(response.code) ?? 0) + 1);
    await sleep(50);
    return response;
  };
  /** An error that says "not stored" is believed, so that bet must never appear. Any other is retried on the next instance. */
  const bet = async (home: number, customer: string, stakeCents: number): Promise<boolean> => {
    for (let at = home; ; at++) {
      const { code } = await ask(at, { type: "bet", customer, stakeCents });
      if (code === undefined) return instances[at % instances.length]!.acknowledged++ >= 0;
      if (at === home && NOT_STORED.has(code)) return false;
    }
  };
  const read = async (at: number, customer: string, stakeMin: number): Promise<void> => {
    const { stake } = await ask(at, { type: "read", customer });
    if (stake === undefined) return;
    reads++;
    if (stake < stakeMin) stale.push(`${customer.trim()} saw bet ${stake} after bet ${stakeMin}`);
  };
  const betting = Array.from({ length: 2 * instances.length }, async (_, home) => {
    const customer = `customer ${home}`.padEnd(120, ".");
    const stakes: number[] = [];
    acknowledged.set(customer, stakes);
    let reading: Promise<unknown> | undefined;
    for (let stake = 100; !end.signal.aborted; stake++) {
      if (!(await bet(home, customer, stake))) continue;
      stakes.push(stake);
      // A read on a stalled instance must not stop this customer.
      reading ??= read(home + 1 + (stake % 2), customer, stake).then(() => (reading = undefined));
      await sleep(20);
    }
    await reading;
  });
  onTestFinished(() => end.abort());
  const stop = async (): Promise<number> => {
    end.abort();
    await Promise.all(betting);
    return reads;
  };
  return { acknowledged, codes, stale, stop };
}

test.skipIf(!hasPostgres || findPgBouncer() === undefined)(
  "no acknowledged bet is lost or doubled, no read is stale, and no instance hangs or exits",
  { timeout: 900_000 },
  async () => {
    const database = await newDatabase();
    const bouncer = await newPgBouncer(database.port);
    await sql(database.url, "create table users (name text primary key); insert into users values ('ann')");
    const file = join(newFolder(), "instance.mjs");
    await build({
      input: join(import.meta.dirname, "postgres/instance.ts"),
      platform: "node",
      resolve: { conditionNames: ["@quorumbook/source"] },
      external: ["pg-native"],
      output: { file },
    });
    const instances = await Promise.all([
      newInstance(file, bouncer, 1),
      newInstance(file, bouncer, 10),
      newInstance(file, database.port, 3),
    ]);
    const [single, busy, direct] = instances;
    const crowd = startCrowd(instances);
    const pool = new Pool({ connectionString: database.url });
    onTestFinished(() => pool.end());

    const storedStakes = async (): Promise<Map<string, number[]>> => {
      const book = await openStoredBookmaker({ storage: await postgresStorage(pool), shared: true });
      const stakes = new Map<string, number[]>();
      for (const customer of crowd.acknowledged.keys())
        stakes.set(customer, (await book.bets(customer)).map(({ stakeCents }) => stakeCents).toReversed());
      return stakes;
    };
    const takeBets = async (
      after: string,
      which: readonly Instance[] = instances,
      bets = 5,
    ): Promise<void> => {
      const wanted = which.map(({ acknowledged }) => acknowledged + bets);
      for (const [at, instance] of which.entries())
        await instance.program.waitFor(
          `takes bets after ${after}`,
          () => instance.acknowledged >= wanted[at]!,
        );
      assertNo("lost or doubled write", () => expect(crowd.stale).toEqual([]));
    };
    /** Waits until one instance holds the lock, has appended all parts of a snapshot, and is about to call `replace`. */
    const haltBeforeReplace = async (): Promise<Instance> => {
      const setHalts = (halts: boolean) =>
        Promise.all(instances.map(({ ask }) => ask({ type: "haltBeforeReplace", halts })));
      const seen = instances.map(({ program }) => program.output.length);
      await setHalts(true);
      const halted = await waitFor("a snapshot is due", () =>
        instances.find(({ program }, at) => program.output.includes("halted before replace", seen[at])),
      );
      await setHalts(false);
      return halted;
    };

    await takeBets("the app's failing queries", instances, 50);

    // The parts are rolled back, and other instances give their numbers to bets before `replace` is called.
    const cut = await haltBeforeReplace();
    cut.relay.closeAll();
    await takeBets(
      "a cut before replace",
      instances.filter((each) => each !== cut),
    );
    cut.program.child.kill("SIGUSR2");
    await cut.program.says("could not be compacted");
    await takeBets("a cut before replace");

    for (const instance of instances) {
      await instance.relay.at(INSERT, "deliver");
      await instance.program.stop("SIGKILL");
      await instance.start();
      await takeBets("a kill");
      await instance.relay.at(INSERT, "deliver");
      await instance.relay.at(COMMIT, "close after");
      await takeBets("a connection that closed after its commit");
    }

    await single.relay.at(INSERT, "deliver");
    await single.relay.at(COMMIT, "silence after");
    await takeBets("a response that never came");

    await direct.relay.at(INSERT, "deliver");
    await direct.program.pause();
    await takeBets("a pause of another instance", [single, busy]);
    direct.program.resume();
    await takeBets("its own pause");

    await busy.relay.at(INSERT, "silence within");
    await takeBets("a holder of the lock was lost in the middle of a record");

    for (const interrupt of [database.stop, database.kill]) {
      await interrupt();
      await database.start();
      await takeBets("a restart of the database");
    }

    const reads = await crowd.stop();
    const stored = await storedStakes();
    assertNo("lost or doubled write", () => {
      expect(stored).toEqual(crowd.acknowledged);
      expect(crowd.stale).toEqual([]);
    });
    expect([...crowd.codes.keys()].filter((code) => !NOT_STORED.has(code)).toSorted()).toEqual([
      "killed",
      "write_failed",
    ]);
    expect(reads).toBeGreaterThan(100);
    expect(await sql(database.url, "select min(number) > 1 as is_compacted from quorumbook.book")).toEqual([
      { is_compacted: true },
    ]);
  },
);
