// `raft`: synced writes a second on three nodes. Compared with the bare path, etcd and NATS JetStream under the same load.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { waitFor } from "@quorumbook/test-support";
import { sized } from "./lib/brief.ts";
import { type Child, startChild } from "./lib/child.ts";
import {
  type Answered,
  type Ask,
  closedLoop,
  type Load,
  type Measured,
  together,
} from "./lib/closed-loop.ts";
import { startNats } from "./lib/start-nats.ts";
import { startStore } from "./lib/start-store.ts";
import { findProgram } from "./lib/programs.ts";
import { type Row, rowOf } from "./lib/report.ts";
import type { BareOptions } from "./raft/bare-server.ts";
import { startEtcd } from "./raft/etcd.ts";
import { EtcdConnection } from "./raft/grpc-puts.ts";
import { makeStream, NatsPuts } from "./raft/nats-puts.ts";

const RUNS = sized(5, 1);
const CLIENTS = [1, 32, 256, 1000] as const;
const COMMAND_BYTES = 200;
const LOAD_MS = sized(1_000, 100);
/** For each member. More do not make etcd faster. */
const ETCD_CONNECTIONS = 4;
/** For each NATS server. */
const NATS_CONNECTIONS = 2;

/** The second acknowledges what it has not synced. */
const NATS_NAMES = ["nats", "nats_unsynced"] as const;
type NatsName = (typeof NATS_NAMES)[number];

/** A system under test. Clients are spread over its members, or all use the leader. */
interface System {
  readonly name: "store" | "spread" | "level" | "bare" | "etcd" | NatsName;
  readonly measure: (load: Load) => Promise<Measured>;
}

/** @param only `["level"]` leaves out the other programs */
export async function benchRaft(rounds = RUNS, only?: readonly string[]): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-raft-"));
  const stops: (() => Promise<void>)[] = [];
  try {
    const program = join(import.meta.dirname, "raft/store-server.ts");
    const nodes = await startStore(program, folder, stops, { commandBytes: COMMAND_BYTES });
    const inLevel = await startStore(program, join(folder, "level"), stops, {
      commandBytes: COMMAND_BYTES,
      inLevel: true,
    });
    const systems: System[] = [
      { name: "store", measure: (load) => loadOn(nodes.slice(0, 1), load) },
      { name: "spread", measure: (load) => loadOn(nodes, load) },
      { name: "level", measure: (load) => loadOn(inLevel.slice(0, 1), load) },
      await startBare(folder, stops),
    ];
    if (only?.includes("level") === true) return rowsOf(await measureAll(systems, rounds));
    const etcd = findProgram("etcd", "etcd-server");
    if (etcd === undefined) process.stderr.write("etcd is not available: its rows are left out\n");
    else systems.push(await startPeer(etcd, join(folder, "etcd"), stops));
    const nats = await startNatsPeer(folder, stops);
    if (nats !== undefined) systems.push(nats);
    return rowsOf(await measureAll(systems, rounds));
  } finally {
    for (const stop of stops) await stop();
    await rm(folder, { recursive: true, force: true });
  }
}

type Samples = ReadonlyMap<string, readonly Measured[]>;

async function measureAll(systems: readonly System[], rounds: number): Promise<Samples> {
  const samples = new Map<string, Measured[]>();
  for (let run = 0; run <= rounds; run++) {
    for (const clients of CLIENTS) {
      for (const { name, measure } of systems) {
        if (name === "spread" && clients === 1) continue;
        const measured = await measure({ clients, milliseconds: LOAD_MS });
        const key = `${name} ${clients}`;
        // The first run only warms up.
        if (run > 0) samples.set(key, [...(samples.get(key) ?? []), measured]);
      }
    }
  }
  return samples;
}

function rowsOf(samples: Samples): Row[] {
  const of = (system: System["name"], clients: number, what: keyof Measured): number[] | undefined =>
    samples.get(`${system} ${clients}`)?.map((measured) => measured[what]);
  const rows: Row[] = [];
  const add = (name: string, unit: string, clients: number, what: keyof Measured): void => {
    const [bare, peer] = [of("bare", clients, what), of("etcd", clients, what)];
    rows.push(rowOf(name, unit, of("store", clients, what) ?? [], bare, peer));
    // One client alone is at the leader either way.
    if (clients > 1) rows.push(rowOf(`${name}.spread`, unit, of("spread", clients, what) ?? [], bare, peer));
    rows.push(rowOf(`${name}.level`, unit, of("level", clients, what) ?? [], bare, peer));
    if (bare !== undefined) rows.push(rowOf(`${name}.bare`, unit, bare));
    if (peer !== undefined) rows.push(rowOf(`${name}.etcd`, unit, peer));
    for (const system of NATS_NAMES) {
      const theirs = of(system, clients, what);
      if (theirs !== undefined) rows.push(rowOf(`${name}.${system}`, unit, theirs));
    }
  };
  for (const clients of CLIENTS) add(`raft.per_s.c${clients}`, "writes/s", clients, "perSecond");
  add("raft.p50_ms.c1", "ms", 1, "p50Ms");
  for (const clients of [1, 256]) add(`raft.p99_ms.c${clients}`, "ms", clients, "p99Ms");
  return rows;
}

async function startBare(folder: string, stops: (() => Promise<void>)[]): Promise<System> {
  const start = (name: string, followers: readonly number[]): Child => {
    const options: BareOptions = { file: join(folder, name), entryBytes: COMMAND_BYTES, followers };
    const child = startChild(join(import.meta.dirname, "raft/bare-server.ts"), { options });
    stops.push(() => child.kill());
    return child;
  };
  const followers = [start("bare-2", []), start("bare-3", [])];
  const ports = (await Promise.all(followers.map((follower) => follower.ready))) as number[];
  const leader = start("bare-1", ports);
  await leader.ready;
  return { name: "bare", measure: (load) => loadOn([leader], load) };
}

async function startPeer(program: string, folder: string, stops: (() => Promise<void>)[]): Promise<System> {
  const etcd = await startEtcd(program, folder);
  stops.push(() => etcd.stop());
  const rounds = Array.from({ length: ETCD_CONNECTIONS }, () => etcd.ports).flat();
  const connections = await Promise.all(rounds.map((port) => EtcdConnection.open(port, COMMAND_BYTES)));
  stops.unshift(async () => {
    for (const connection of connections) connection.close();
  });
  return {
    name: "etcd",
    measure: async (load) => {
      const put = (client: number): Ask => (connections[client % connections.length] as EtcdConnection).put;
      return together([await closedLoop(load, put)]);
    },
  };
}

/** As durable as the program can be: NATS syncs before it acknowledges since 2.10 only. */
async function startNatsPeer(folder: string, stops: (() => Promise<void>)[]): Promise<System | undefined> {
  const nats = await startNats(folder, true);
  if (nats === undefined) return undefined;
  const { servers, synced } = nats;
  stops.push(() => servers.stop());
  await waitFor("all NATS servers take the stream", () => makeStream(servers.addresses).then(() => true));
  const rounds = Array.from({ length: NATS_CONNECTIONS }, () => servers.addresses).flat();
  const connections = await Promise.all(rounds.map((address) => NatsPuts.open(address, COMMAND_BYTES)));
  stops.unshift(async () => {
    for (const connection of connections) await connection.close();
  });
  return {
    name: synced ? "nats" : "nats_unsynced",
    measure: async (load) => {
      const put = (client: number): Ask => (connections[client % connections.length] as NatsPuts).put;
      return together([await closedLoop(load, put)]);
    },
  };
}

/** Spreads the clients evenly over the processes. */
async function loadOn(children: readonly Child[], { clients, milliseconds }: Load): Promise<Measured> {
  const parts = children.map((child, i) => ({
    child,
    clients: Math.floor((clients + children.length - 1 - i) / children.length),
  }));
  const busy = parts.filter((part) => part.clients > 0);
  return together(
    await Promise.all(
      busy.map((part) => part.child.ask<Answered>({ clients: part.clients, milliseconds } satisfies Load)),
    ),
  );
}
