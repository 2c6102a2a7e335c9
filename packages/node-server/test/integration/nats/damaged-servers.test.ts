// Three real servers lose data under a book that takes bets. NATS_SEEDS=20 runs more seeds.
import { cpSync, globSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  amount,
  type Command,
  DEFAULT_PRICING,
  gameId,
  odds,
  SYSTEM,
  userId,
} from "@quorumbook/betting-core";
import { Jobs } from "@quorumbook/server-kit";
import { assertNo, waitFor } from "@quorumbook/test-support";
import * as fc from "fast-check";
import { describe, expect, type TestContext, test } from "vitest";
import { withStream } from "../../../src/features/check/judge-stream.ts";
import { BettingStateMachine } from "../../../src/replication/book/betting-state-machine.ts";
import { BOOK_VERSIONS } from "../../../src/replication/book-versions.ts";
import { HighWaterMark } from "../../../src/replication/log/nats/high-water-mark.ts";
import { openNatsLog } from "../../../src/replication/log/nats/nats-log.ts";
import { opening } from "../support/example-server.ts";
import { hasNats, startNats } from "../support/nats.ts";

const SEEDS = Array.from({ length: Number(process.env["NATS_SEEDS"] ?? 1) }, (_, seed) => seed);
const WAIT_MS = 60_000;
const ann = userId("ann");
const leadership = (digit: string): Command => ({
  type: "beginLeadership",
  actor: SYSTEM,
  id: digit.repeat(16),
  term: 1,
});

async function openBook({ onTestFinished, onTestFailed }: TestContext) {
  const nats = await startNats();
  const { servers, folder } = nats;
  let logs: string[] = [];
  onTestFinished(() => {
    logs = servers.names.map((name) => {
      const lines =
        readFileSync(join(folder, name, "server.log"), "utf8").match(/.*(WRN|ERR|FTL|panic|leader).*/g) ?? [];
      return [name, ...lines.filter((line) => !/Healthcheck|route/i.test(line)).slice(-20)].join("\n");
    });
    return nats.stop();
  });
  const warnings: string[] = [];
  onTestFailed(({ task }) => console.log(task.name, [...new Set(warnings)], logs.join("\n")));

  async function startNode(nodeId: string) {
    const machine = new BettingStateMachine();
    const onWarning = (message: string) => void warnings.push(`${nodeId}: ${message}`);
    const login = {
      tls: undefined,
      user: undefined,
      password: undefined,
      token: undefined,
      creds: undefined,
    };
    const settings = { servers: servers.addresses, replicas: 3, ...login };
    const log = await openNatsLog(
      { nodeId, clusterId: "book", dataDir: join(folder, nodeId), nats: settings, onWarning },
      machine,
    );
    log.subscribe((event) => event.type === "fatal" && onWarning(`fatal: ${event.error.message}`));
    const jobs = new Jobs("The node", onWarning);
    jobs.start(...log.jobs);
    /** Like a kill, this leaves no snapshot. */
    const drop = () => Promise.all([jobs.stop(), log.close()]);
    onTestFinished(async () => void (await drop()));
    /** Returns the id of the bet if it was acknowledged. */
    async function bet(stake: number) {
      const terms = {
        gameId: gameId(1),
        outcome: `opt${1 + (stake % 2)}`,
        odds: odds(10_100),
        accept: "any",
      } as const;
      const done = await log
        .submit({ type: "placeBet", actor: ann, stake: amount(stake), ...terms }, 5_000)
        .catch(() => undefined);
      return (done?.applied.outcome as { bet?: { id: number } } | undefined)?.bet?.id;
    }
    const faults = () => withStream([], log.streamReport()).filter(({ level }) => level === "fault");
    return { log, machine, drop, bet, faults };
  }

  const first = await startNode("first");
  await first.log.raiseVersion(BOOK_VERSIONS.max, WAIT_MS);
  const commands: Command[] = [
    opening,
    leadership("1"),
    {
      type: "createGame",
      actor: SYSTEM,
      question: "Who?",
      category: "real",
      outcomes: ["A", "B"],
      pricing: DEFAULT_PRICING,
    },
    { type: "openAccount", actor: ann },
    { type: "deposit", actor: ann, amount: amount(100_000) },
  ];
  for (const command of commands) await first.log.submit(command, WAIT_MS);

  async function restart(names: readonly string[], meanwhile?: (store: string) => unknown) {
    await Promise.all(names.map((name) => servers.kill(name)));
    for (const name of names) await meanwhile?.(globSync(join(folder, name, "**/jetstream"))[0]!);
    for (const name of names) servers.startServer(name);
  }
  /** Copies the servers' disks, and returns a function that reverts them. */
  async function takeImage() {
    await restart(servers.names, (store) => cpSync(store, `${store}.image`, { recursive: true }));
    return async () => {
      await restart(servers.names, (store) => {
        rmSync(store, { recursive: true });
        cpSync(`${store}.image`, store, { recursive: true });
      });
    };
  }
  const says = (pattern: RegExp) =>
    waitFor(`a node says ${pattern}`, () => pattern.test(warnings.join("\n")));
  return { servers, folder, warnings, first, startNode, restart, takeImage, says };
}

function damage(store: string, seed: number, percent: number) {
  const file = globSync(`${store}/*/streams/quorumbook_book/msgs/*.blk`)[0]!;
  const bytes = readFileSync(file);
  const at = Math.floor((bytes.length * percent) / 100);
  bytes[at]! ^= 1;
  if (seed % 3 === 2) rmSync(file);
  else writeFileSync(file, seed % 3 === 0 ? bytes.subarray(0, at) : bytes);
}

function removeOneMessage(store: string) {
  const file = globSync(`${store}/*/streams/quorumbook_book/msgs/*.blk`)[0]!;
  // Each record begins with its length, whose highest bit is a flag.
  const bytes = readFileSync(file);
  const after = (at: number) => at + (bytes.readUInt32LE(at) & 0x7fff_ffff);
  let at = 0;
  while (at < bytes.length / 2) at = after(at);
  writeFileSync(file, Buffer.concat([bytes.subarray(0, at), bytes.subarray(after(at))]));
}

describe.skipIf(!hasNats)("NATS servers that lose data", { timeout: 450_000, concurrent: true }, () => {
  test.for(SEEDS)(
    "one is damaged, and the others are replaced as check advises: seed %i",
    async (seed, context) => {
      const { servers, warnings, first, startNode, restart } = await openBook(context);
      const [victim = 0, percent = 0] = await fc.sample(fc.noBias(fc.integer({ min: 10, max: 90 })), {
        seed,
        numRuns: 2,
      });
      const damaged = servers.names[victim % 3]!;
      let second = await startNode("second");
      const acknowledged: [id: number, stake: number][] = [];
      const stop = new AbortController();
      context.onTestFinished(() => stop.abort());
      const betting = (async () => {
        for (let count = 0; !stop.signal.aborted; await sleep(count < 40 ? 0 : 300)) {
          const stake = 10 + (count++ % 50);
          const id = await first.bet(stake);
          if (id !== undefined) acknowledged.push([id, stake]);
        }
      })();
      /** About one restart in fifty leaves a server outside its group. `check` and the manual then advise another. */
      async function settle(step: string, restarted: string, retries = 2): Promise<void> {
        warnings.push(step);
        try {
          await servers.healthy();
          const { length } = acknowledged;
          await waitFor(
            `bets go on and check passes: ${step}`,
            () => {
              warnings.push(...first.faults().map(({ text }) => text));
              // A replica is reported only after ten seconds, and the next fault must not come before that.
              return acknowledged.length > length + 50 && first.faults().length === 0;
            },
            WAIT_MS,
          );
        } catch (error) {
          if (retries === 0) throw error;
          const advised = first.faults().find(({ remedy }) => remedy.includes("restart it"));
          await restart([servers.names.find((name) => advised?.text.includes(name)) ?? restarted]);
          await settle(`${step}, after a restart`, restarted, retries - 1);
        }
      }

      await waitFor("bets are taken", () => acknowledged.length >= 40);
      await restart([damaged], (store) => damage(store, seed, percent));
      await settle(`${damaged} is damaged`, damaged);
      await second.drop();
      const leader = (await servers.leader()) ?? damaged;
      await restart([leader]);
      second = await startNode("second");
      await settle("a node and the leading server were killed", leader);
      for (const name of servers.names.filter((each) => each !== damaged)) {
        await restart([name], async (store) => {
          await waitFor(`check names ${name}`, () =>
            first.faults().some(({ text }) => text.includes(`${name} does not respond`)),
          );
          await waitFor("the snapshot is stored", async () => {
            await first.log.takeSnapshot();
            return first.log.status().objectStore?.cutFails === false;
          });
          rmSync(store, { recursive: true });
        });
        await settle(`${name} has a new disk`, name);
      }
      stop.abort();
      await betting;
      await Promise.all([first.drop(), second.drop()]);

      const { log, machine } = await startNode("empty");
      await log.barrier(WAIT_MS);
      const found = acknowledged.map(([id]) => [id, machine.book.bet(id as never)?.stake]);
      assertNo("lost or doubled write", () => expect(found).toEqual(acknowledged));
    },
  );

  test("all have the same gap: a running node covers it, and check names a server", async (context) => {
    const { servers, first, startNode, restart } = await openBook(context);
    for (let count = 0; count < 30; count++) await first.bet(10);
    await restart(servers.names, removeOneMessage);
    await waitFor("the gap is repaired", () =>
      first.log.streamReport().servers.some(({ wasDamaged }) => wasDamaged),
    );
    await first.drop();
    const { log, machine } = await startNode("empty");
    await log.barrier(WAIT_MS);
    expect(machine.book.digest()).toBe(first.machine.book.digest());
  });

  test("two have a gap, and no node runs: a new node names it, and then reads the third", async (context) => {
    const { servers, first, startNode, restart, says } = await openBook(context);
    for (let count = 0; count < 30; count++) await first.bet(10);
    await first.drop();
    const [sound = "", ...others] = servers.names;
    await servers.kill(sound);
    await restart(others, removeOneMessage);
    const { log, machine } = await startNode("empty");
    await says(/empty: messages (\d+) to \1 of the stream are missing/);
    expect(log.status().ready).toBe(false);
    servers.startServer(sound);
    await waitFor("it has caught up", () => log.status().ready);
    expect(machine.book.digest()).toBe(first.machine.book.digest());
  });

  test.for(["shorter", "longer", "purged"])(
    "all are reverted, and the stream is now %s: a killed node refuses it, and tells the others",
    async (state, context) => {
      const { folder, first, startNode, takeImage, says } = await openBook(context);
      await first.log.takeLocalSnapshot();
      const saved = readFileSync(join(folder, "first/book.snapshot"));
      const revert = await takeImage();
      for (let count = 0; count < 20; count++) await waitFor("a bet is taken", () => first.bet(10));
      await context.expect
        .poll(() => new HighWaterMark(join(folder, "first")).stored?.index)
        .toBe(first.machine.book.index);
      await first.drop();
      await revert();
      const other = await startNode("other");
      await other.log.submit(leadership("2"), WAIT_MS);
      if (state !== "shorter") for (let count = 0; count < 60; count++) await other.bet(20);
      if (state === "purged") await other.log.takeSnapshot();
      expect(other.log.rollback).toBeUndefined();
      await startNode("first");
      await says(/first: fatal: the stream was reverted/);
      expect(readFileSync(join(folder, "first/book.snapshot"))).toEqual(saved);
      await context.expect.poll(() => other.log.rollback?.nodeId).toBe("first");
      await other.log.takeSnapshot();
      const { log } = await startNode("empty");
      await log.barrier(WAIT_MS);
      expect(log.rollback).toEqual(other.log.rollback);
    },
  );

  test("all are reverted under an idle node: it saves the book, and stops", async (context) => {
    const { first, takeImage, says } = await openBook(context);
    const revert = await takeImage();
    for (let count = 0; count < 40; count++) await waitFor("a bet is taken", () => first.bet(10));
    const { index } = first.machine.book;
    await revert();
    await says(/first: fatal: the stream was reverted/);
    expect(first.log.status().snapshotIndex).toBe(index);
  });

  test("all are wiped: a running node saves the book, and an empty one begins no other", async (context) => {
    const { servers, first, startNode, restart, says } = await openBook(context);
    await restart(servers.names, (store) => rmSync(store, { recursive: true }));
    await startNode("empty");
    await says(/empty: .* it is missing, but first has a book/);
    await context.expect.poll(() => first.faults()[0]?.text).toContain("have lost the book's stream");
    await context.expect.poll(() => first.log.status().snapshotIndex).toBe(first.machine.book.index);
  });
});
