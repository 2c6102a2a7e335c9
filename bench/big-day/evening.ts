// Three nodes start from the day's book. They take the peak, lose their leader, and settle the final.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "@quorumbook/test-support";
import {
  commonDigestOf,
  type NodeProcess,
} from "../../packages/node-server/test/integration/support/cluster.ts";
import { withDoorTo } from "../lib/behind-door.ts";
import { cpuUsOf } from "../lib/cpu-time.ts";
import { median, type Row, rowOf } from "../lib/report.ts";
import type { Tallied } from "../load/tally.ts";
import type { Milestone } from "../years/life.ts";
import { MIB } from "../years/measures.ts";
import { metricsOf, Nodes, post, READY_MS } from "../years/nodes.ts";
import { Crowd, WINDOW_MS } from "./crowd.ts";
import { customer } from "./day.ts";
import { FINAL } from "./slips.ts";

export interface Peak {
  readonly perSecond: number;
  readonly minutes: number;
}

interface Phase {
  readonly windows: readonly Tallied[];
  readonly rows: readonly Row[];
}

type Money = Record<
  "house" | "escrow" | "balances" | "held" | "openingBankroll" | "deposits" | "withdrawals",
  number
> & {
  readonly multiples: { readonly staked: number; readonly pending: number };
};

const BETTORS_MAX = 10_000;
const WARM_UP_MS = 4 * WINDOW_MS;
const SETTLING_MS_MAX = 4 * 3_600_000;

export async function playEvening(
  data: string,
  from: Milestone,
  { perSecond, minutes }: Peak,
): Promise<Row[]> {
  process.stderr.write("starting three nodes\n");
  return await Nodes.with({ data, count: 3, from }, async (cluster) => {
    const { nodes, first } = cluster;
    const started = [
      rowOf(
        "big_day.start.cpu_s",
        "s",
        nodes.map((node) => cpuUsOf([node]) / 1e6),
      ),
      ...(await memoryRows("start", nodes)),
    ];
    const tokens = await signIn(cluster, from.accounts);
    const before = await moneyOf(first);
    return await withDoorTo(nodes, async ({ port }) => {
      const crowd = new Crowd(port, tokens, perSecond);
      await phase("warm_up", nodes, crowd, () => sleep(WARM_UP_MS));
      const peak = await phase("peak", nodes, crowd, () => sleep(minutes * 60_000));
      const failover = await phase("failover", nodes, crowd, () => restartLeader(cluster));
      crowd.slips.finalShare = 0;
      await phase("warm_up", nodes, crowd, () => sleep(WARM_UP_MS));
      const settling = await phase("settling", nodes, crowd, () => settle(cluster));
      await crowd.stop();
      await commonDigestOf(nodes);
      checkMoney(await moneyOf(first), before.multiples.staked + crowd.stakedOnMultiples);
      const calm = peak.windows.slice(0 - settling.windows.length);
      return [
        ...started,
        ...[peak, failover, settling].flatMap(({ rows }) => rows),
        rowOf("big_day.settling.p99_to_calm", "ms", [worstOf(settling.windows)], [worstOf(calm)]),
      ];
    });
  });
}

function signIn(cluster: Nodes, accounts: number): Promise<string[]> {
  const count = Math.min(BETTORS_MAX, accounts);
  const expires = Math.floor(cluster.now() / 1_000) + 86_400;
  const names = Array.from({ length: count }, (_, at) => customer(accounts - 1 - at));
  return Promise.all(names.map((name) => cluster.issuer.token(name, "bettor", { expires })));
}

async function restartLeader({ nodes, first }: Nodes): Promise<void> {
  const leader = await waitFor("a node leads", async () => {
    const view = await first.cluster();
    return nodes.find(({ nodeId }) => nodeId === view.leader);
  });
  await leader.end("SIGKILL");
  leader.start();
  await leader.ready(READY_MS);
}

async function settle(cluster: Nodes): Promise<void> {
  const { first } = cluster;
  const startsAt = new Date(cluster.now() - 1_000).toISOString();
  await post(first, `/api/fixtures/${FINAL}/start`, "admin", { startsAt, reason: "Kick-off" });
  await post(first, `/api/fixtures/${FINAL}/facts`, "admin", { facts: { state: "final", score: [2, 1] } });
  const isPaid = async (): Promise<boolean> => {
    await sleep(WINDOW_MS / 2);
    if ((await moneyOf(first)).multiples.pending > 0) return false;
    return (await metricsOf(first))("quorumbook_book_unwritten_bets") === 0;
  };
  await waitFor("the final is paid", isPaid, SETTLING_MS_MAX);
}

/** Measures the crowd's bets until `happens` has ended. */
async function phase(
  name: string,
  nodes: readonly NodeProcess[],
  crowd: Crowd,
  happens: () => Promise<void>,
): Promise<Phase> {
  const term = await termOf(nodes);
  const windows: Tallied[] = [];
  const over = new AbortController();
  const watch = async (): Promise<void> => {
    while (!over.signal.aborted) {
      const window = await crowd.window();
      windows.push(window);
      const [p50, p99, rate] = [window.p50, window.p99, window.acceptedPerSecond].map(Math.round);
      const refused = Object.entries(window.refusals).map(([code, count]) => `, ${count} ${code}`);
      process.stderr.write(
        `${name}: p50 ${p50} ms, p99 ${p99} ms, ${rate} bets a second${refused.join("")}\n`,
      );
    }
  };
  await Promise.all([watch(), happens().finally(() => over.abort())]);
  const row = (figure: string, unit: string, value: number): Row =>
    rowOf(`big_day.${name}.${figure}`, unit, [value]);
  const rows = [
    row("took_s", "s", (windows.length * WINDOW_MS) / 1_000),
    row("bets_per_s", "bets/s", sum(windows.map((each) => each.acceptedPerSecond)) / windows.length),
    row("p50_ms", "ms", median(windows.map(({ p50 }) => p50 || WINDOW_MS))),
    row("worst_p99_ms", "ms", worstOf(windows)),
    row("refused", "1", sum(windows.flatMap(({ refusals }) => Object.values(refusals)))),
    row("elections", "1", (await termOf(nodes)) - term),
    ...(await memoryRows(name, nodes)),
  ];
  return { windows, rows };
}

/** Both figures are those of the largest node: the most memory that it has had, and its heap now, with any garbage. */
async function memoryRows(name: string, nodes: readonly NodeProcess[]): Promise<Row[]> {
  const heaps = (await Promise.all(nodes.map(metricsOf))).map((metric) =>
    metric("nodejs_heap_size_used_bytes"),
  );
  const kib = nodes.map(({ pid }) =>
    Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]),
  );
  return [
    rowOf(`big_day.${name}.memory_mib`, "MiB", [Math.max(...kib) / 1_024]),
    rowOf(`big_day.${name}.heap_mib`, "MiB", [Math.max(...heaps) / MIB]),
  ];
}

function checkMoney(money: Money, staked: number): void {
  const { house, escrow, balances, held, openingBankroll, deposits, withdrawals, multiples } = money;
  if (house + escrow + balances + held !== openingBankroll + deposits - withdrawals)
    throw new Error(`the money does not add up: ${JSON.stringify(money)}`);
  if (multiples.staked !== staked)
    throw new Error(`the book has ${multiples.staked} staked on multiples, but has acknowledged ${staked}`);
  process.stderr.write("the money adds up, and the three digests agree\n");
}

async function moneyOf(node: NodeProcess): Promise<Money> {
  return (await node.read("/api/admin/book?consistency=linearizable", { as: "admin" })).body as Money;
}

async function termOf(nodes: readonly NodeProcess[]): Promise<number> {
  const views = await waitFor("all nodes answer", () => Promise.all(nodes.map((node) => node.cluster())));
  return Math.max(...views.map(({ term }) => term));
}

/** A window in which no bet was accepted counts with its whole length. */
function worstOf(windows: readonly Tallied[]): number {
  return Math.max(...windows.map(({ p99 }) => p99 || WINDOW_MS));
}

function sum(values: readonly number[]): number {
  return values.reduce((all, each) => all + each, 0);
}
