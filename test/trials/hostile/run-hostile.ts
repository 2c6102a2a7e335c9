import type { Game } from "@quorumbook/client";
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { HOST } from "@quorumbook/system";
import { noteViolation, SafetyViolation, testFetch } from "@quorumbook/test-support";
import { House } from "../crowd/house.ts";
import { registerPeople } from "../crowd/register-people.ts";
import { Session } from "../crowd/session.ts";
import { Tally } from "../crowd/tally.ts";
import type { TrialSystem } from "../system/trial-system.ts";
import { runAttack, type Order } from "./attacker.ts";
import { attacks } from "./attacks.ts";
import { type ClientStats, HonestClients } from "./honest-clients.ts";

export interface HostileOptions {
  /** How long each attack lasts. */
  readonly seconds: number;
  readonly sockets: number;
  readonly seed: number;
}

export interface AttackReport extends ClientStats {
  readonly attack: string;
  readonly at: "entry point" | "node";
  /** The memory of the largest game node after the attack, in MiB. */
  readonly memoryMiB: number;
}

export interface HostileReport {
  readonly quiet: ClientStats;
  readonly attacks: readonly AttackReport[];
  /** The memory of the largest game node, before and some seconds after all attacks, in MiB. */
  readonly memoryMiB: { readonly before: number; readonly most: number; readonly after: number };
  readonly faults: readonly string[];
  readonly passed: boolean;
}

const HONEST_CLIENTS = 8;
/** A node that is attacked may grow by this much at most, in MiB. */
const GROWTH_MIB_MAX = 512;
/** The highest latency allowed for honest clients during an attack. */
const HONEST_P99_MS_MAX = 2_000;
/** The share of honest requests that may fail during an attack. */
const FAILURE_PERCENT_MAX = 1;

/** Attacks a running system in every way of attacks.ts, at its entry point and at one node, and watches what happens. */
export async function runHostile(
  system: TrialSystem,
  { seconds, sockets, seed }: HostileOptions,
  say: (line: string) => void,
): Promise<HostileReport> {
  const sessions = await registerPeople(system.entry, "honest", HONEST_CLIENTS);
  const honest = new HonestClients(sessions, await openGame(system));
  const nodes = await system.nodes();
  const pids = nodes.map(({ pid }) => pid);
  const memory = (): number => Math.max(...pids.map((pid) => (pid === null ? 0 : residentMiB(pid))));
  const before = memory();
  const within = (ms: number): (() => boolean) => {
    const endsAt = performance.now() + ms;
    return () => performance.now() >= endsAt;
  };
  const quiet = await honest.use(within(seconds * 1_000));
  say(`in peace: ${told(quiet)}`);

  const token = (await sessions[0]?.client.session.token()) ?? "";
  const jwks = await (await testFetch(`${system.entry}/api/auth/.well-known/jwks.json`)).text();
  const places = [
    { at: "entry point", port: Number(new URL(system.entry).port) },
    { at: "node", port: nodes[0]?.httpPort ?? 0 },
  ] as const;
  const reports: AttackReport[] = [];
  for (const { at, port } of places) {
    for (const { name } of attacks) {
      const ms = seconds * 1_000;
      const order: Order = { attack: name, seed, ms, host: HOST, port, token, jwks, sockets };
      const report = await measureAttack(order, at, honest, within(ms), memory);
      reports.push(report);
      say(`${name} at the ${at}: ${told(report)}, ${report.memoryMiB} MiB`);
    }
  }
  await sleep(3_000);
  const after = memory();
  const most = Math.max(...reports.map(({ memoryMiB }) => memoryMiB));
  const faults = [
    ...reports.flatMap((report) => faultsOf(report)),
    ...honest.checkRefusals(),
    ...(await aliveFaults(system, pids)),
  ];
  if (most - before > GROWTH_MIB_MAX) faults.push(`a node grew from ${before} to ${most} MiB`);
  return {
    quiet,
    attacks: reports,
    memoryMiB: { before, most, after },
    faults,
    passed: faults.length === 0,
  };
}

async function measureAttack(
  order: Order,
  at: AttackReport["at"],
  honest: HonestClients,
  until: () => boolean,
  memory: () => number,
): Promise<AttackReport> {
  let most = 0;
  const watch = setInterval(() => {
    most = Math.max(most, memory());
  }, 250);
  const [experience] = await Promise.all([honest.use(until), runAttack(order)]);
  clearInterval(watch);
  return { attack: order.attack, at, ...experience, memoryMiB: most };
}

function faultsOf({ attack, at, requests, failures, p99 }: AttackReport): string[] {
  const faults: string[] = [];
  // Rate limits apply by address, and here all clients share the attacker's.
  const harmed = failures.filter((code) => code !== "rate_limited");
  if (harmed.length * 100 > requests * FAILURE_PERCENT_MAX) {
    const codes = [...new Set(harmed)].join(", ");
    faults.push(`${attack} at the ${at}: ${harmed.length} of ${requests} honest requests failed (${codes})`);
  }
  if (p99 > HONEST_P99_MS_MAX) faults.push(`${attack} at the ${at}: honest clients waited ${p99} ms`);
  return faults;
}

/** Checks that no node has restarted and that all are ready. */
async function aliveFaults(system: TrialSystem, pids: readonly (number | null)[]): Promise<string[]> {
  const faults: string[] = [];
  for (const [at, node] of (await system.nodes()).entries()) {
    if (node.pid !== pids[at])
      faults.push(noteViolation("crash", `${node.nodeId} ended, and was started again`));
    const { status } = await testFetch(`http://${HOST}:${node.httpPort}/readyz`);
    if (status !== 200) faults.push(`${node.nodeId} is not ready afterwards (${status})`);
  }
  return faults;
}

async function openGame(system: TrialSystem): Promise<Game> {
  const admin = await system.createAdmin(`hostile-${randomBytes(4).toString("hex")}`);
  const house = new House(await Session.logIn(system.entry, admin), new Tally());
  return house.openGame({ question: "Does it hold?", category: "virtual", outcomes: ["yes", "no"] });
}

function residentMiB(pid: number): number {
  if (!existsSync(`/proc/${pid}`))
    throw new SafetyViolation("crash", `the node with the pid ${pid} has ended`);
  const kib = /^VmRSS:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? "0";
  return Math.round(Number(kib) / 1024);
}

function told({ requests, failures, p50, p99 }: ClientStats): string {
  return `${requests} honest requests, ${failures.length} failed, p50 ${p50} ms, p99 ${p99} ms`;
}
