// Three nodes start from the day's book. They take the peak and a snapshot, lose their leader, settle all matches with
// the final last, and close the month.
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { waitFor } from "@quorumbook/test-support";
import {
  commonDigestOf,
  type NodeProcess,
} from "../../packages/node-server/test/integration/support/cluster.ts";
import { withDoorTo } from "../lib/behind-door.ts";
import { cpuUsOf } from "../lib/cpu-time.ts";
import { median, type Row, rowOf, table } from "../lib/report.ts";
import type { Tallied } from "../load/tally.ts";
import type { Milestone } from "../years/life.ts";
import { MIB } from "../years/measures.ts";
import { metricsOf, Nodes, post, READY_MS } from "../years/nodes.ts";
import { closeMonth } from "./close-month.ts";
import { Crowd, WINDOW_MS } from "./crowd.ts";
import { customer } from "./day.ts";
import { FINAL, MATCHES } from "./slips.ts";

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
  readonly multiples: { readonly staked: number; readonly paid: number; readonly pending: number };
};

const SCORES = [
  [1, 0],
  [2, 1],
  [3, 1],
  [1, 1],
  [2, 1],
  [0, 2],
];
const OTHER_MATCHES = Array.from({ length: MATCHES - 1 }, (_, place) => FINAL + 1 + place);
const TRADE_MS = WINDOW_MS / 4;
const BETTORS_MAX = 10_000;
const WARM_UP_MS = 8 * WINDOW_MS;
const SETTLING_MS_MAX = 4 * 3_600_000;

/** The longest turn of any node's event loop since the last `nodeRows`. */
let longestTurnMs = 0;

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
      ...(await nodeRows("start", nodes)),
    ];
    process.stderr.write(table(started));
    const tokens = await signIn(cluster, from.accounts);
    const [before, firstTerm] = [await moneyOf(first), await termOf(nodes)];
    return await withDoorTo(nodes, async ({ port }) => {
      const crowd = new Crowd(port, tokens, perSecond);
      await phase("warm_up", nodes, crowd, () => trade(first, WARM_UP_MS));
      const peak = await phase("peak", nodes, crowd, () => trade(first, minutes * 60_000));
      const snapshot = await phase("snapshot", nodes, crowd, () => Promise.all(nodes.map(takeSnapshot)));
      const failover = await phase("failover", nodes, crowd, () => silenceLeader(cluster));
      const figures: Row[] = [];
      const restart = await phase("restart", nodes, crowd, async () =>
        figures.push(...(await killLeader(cluster))),
      );
      crowd.slips.isNextDay = true;
      await phase("warm_up", nodes, crowd, () => kickOff(cluster));
      await crowd.pausedFor(async () =>
        figures.push(...(await withoutBets("others", nodes, () => settle(cluster, "others", OTHER_MATCHES)))),
      );
      await phase("warm_up", nodes, crowd, () => Promise.all([previewFinal(first), sleep(WARM_UP_MS)]));
      const paid = settle(cluster, "paid", [FINAL]);
      // The bets go on for as long as at the peak, whose windows these are compared with.
      const enough = sleep(minutes * 60_000, undefined, { ref: false });
      const settling = await phase("settling", nodes, crowd, () => Promise.race([paid, enough]));
      await crowd.stop();
      figures.push(...(await withoutBets("paid", nodes, () => paid)));
      figures.push(...(await withoutBets("close", nodes, () => closeMonth(first, cluster.now(), from.bets))));
      figures.push(rowOf("big_day.elections", "1", [(await termOf(nodes)) - firstTerm]));
      await commonDigestOf(nodes);
      checkMoney(await moneyOf(first), before.multiples.staked + crowd.stakedOnMultiples);
      const calm = peak.windows.slice(0 - settling.windows.length);
      return [
        ...started,
        ...[peak, snapshot, failover, restart, settling].flatMap(({ rows }) => rows),
        rowOf("big_day.settling.p99_to_calm", "ms", [worstOf(settling.windows)], [worstOf(calm)]),
        ...figures,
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

/** A trader moves a price of the final, with the inbox open. */
async function trade(node: NodeProcess, milliseconds: number): Promise<void> {
  const end = performance.now() + milliseconds;
  const ask = (method: string, path: string, body?: object) =>
    waitFor(
      `${path} succeeds`,
      async () => (await node.ask(method, path, { as: "admin", ...(body && { body }) })).status === 200,
    );
  for (let turn = 0; performance.now() < end; turn++) {
    await ask("PUT", "/api/games/1/prices", { odds: [turn % 2 === 0 ? 1.94 : 1.95, 3.6, 4.1] });
    await ask("GET", "/api/admin/inbox?favoured=true");
    await sleep(TRADE_MS);
  }
}

/** Starts all matches of the day, once no bet on them is under way. */
async function kickOff(cluster: Nodes): Promise<void> {
  const { first } = cluster;
  await sleep(2 * WINDOW_MS);
  const startsAt = new Date(cluster.now() - 1_000).toISOString();
  for (const match of [FINAL, ...OTHER_MATCHES])
    await post(first, `/api/fixtures/${match}/start`, "admin", { startsAt, reason: "Kick-off" });
}

function resultOf(match: number): object {
  return { facts: { state: "final", score: SCORES[match % SCORES.length] } };
}

async function previewFinal(node: NodeProcess): Promise<void> {
  const began = performance.now();
  const { body } = await post(
    node,
    `/api/fixtures/${FINAL}/facts/preview?multiples=optional`,
    "admin",
    resultOf(FINAL),
  );
  const counted = "multiples" in body ? "with" : "without";
  process.stderr.write(
    `the preview took ${Math.round(performance.now() - began)} ms, ${counted} its multiples\n`,
  );
}

/** A large snapshot outlasts its request, so this watches the node's status. */
async function takeSnapshot(node: NodeProcess): Promise<void> {
  const own = async () => Number((await node.ask("GET", "/figuresz")).body["snapshotIndex"]);
  const before = await waitFor("the node responds", own);
  await node.ask("POST", "/api/cluster/snapshot", { as: "admin", body: {} }).catch(() => undefined);
  await waitFor("the snapshot is written", async () => (await own()) > before, READY_MS);
}

function leaderOf({ nodes, first }: Nodes): Promise<NodeProcess> {
  return waitFor("a node leads", async () => {
    const view = await first.cluster();
    return nodes.find(({ nodeId }) => nodeId === view.leader);
  });
}

async function killLeader(cluster: Nodes): Promise<Row[]> {
  const leader = await leaderOf(cluster);
  await leader.end("SIGKILL");
  const began = performance.now();
  leader.start();
  await leader.ready(READY_MS);
  return [
    rowOf("big_day.restart.ready_s", "s", [(performance.now() - began) / 1_000]),
    rowOf("big_day.restart.cpu_s", "s", [cpuUsOf([leader]) / 1e6]),
  ];
}

/** A leader that falls silent costs the bets more than one that dies. */
async function silenceLeader(cluster: Nodes): Promise<void> {
  const leader = await leaderOf(cluster);
  leader.signal("SIGSTOP");
  await sleep(2 * WINDOW_MS);
  leader.signal("SIGCONT");
  await sleep(WINDOW_MS);
}

/** Measures the time until the last winning multiple is paid, and until every node has finished. */
async function settle({ nodes, first }: Nodes, name: string, matches: readonly number[]): Promise<Row[]> {
  const began = performance.now();
  const seconds = (): number => (performance.now() - began) / 1_000;
  let winners = { paid: (await moneyOf(first)).multiples.paid, seconds: 0 };
  let shown = 0;
  for (const match of matches) await post(first, `/api/fixtures/${match}/facts`, "admin", resultOf(match));
  const hasPaid = async (node: NodeProcess): Promise<boolean> => {
    await sleep(WINDOW_MS / 16);
    const { paid, pending } = (await moneyOf(node)).multiples;
    if (paid > winners.paid) winners = { paid, seconds: seconds() };
    if (pending !== shown) process.stderr.write(`the multiples of ${(shown = pending)} markets wait\n`);
    return pending === 0 && (await scrape(node))("quorumbook_book_unwritten_bets") === 0;
  };
  for (const node of nodes) await waitFor("all bets are paid", () => hasPaid(node), SETTLING_MS_MAX);
  if (winners.seconds === 0) throw new Error("no multiple has won");
  return [
    rowOf(`big_day.${name}.last_winner_s`, "s", [winners.seconds]),
    rowOf(`big_day.${name}.took_s`, "s", [seconds()]),
  ];
}

/** Measures the crowd's bets until `happens` has ended. */
async function phase(
  name: string,
  nodes: readonly NodeProcess[],
  crowd: Crowd,
  happens: () => Promise<unknown>,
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
    row("odds_changed", "1", sum(windows.map(({ refusals }) => refusals["odds_changed"] ?? 0))),
    row("elections", "1", (await termOf(nodes)) - term),
    ...(await nodeRows(name, nodes)),
  ];
  // The evening is long, and a later phase may fail.
  if (name !== "warm_up") process.stderr.write(table(rows));
  return { windows, rows };
}

/** Adds the elections and the nodes' figures to the rows of a phase without bets. */
async function withoutBets(
  name: string,
  nodes: readonly NodeProcess[],
  work: () => Promise<Row[]>,
): Promise<Row[]> {
  const term = await termOf(nodes);
  const rows = [
    ...(await work()),
    rowOf(`big_day.${name}.elections`, "1", [(await termOf(nodes)) - term]),
    ...(await nodeRows(name, nodes)),
  ];
  process.stderr.write(table(rows));
  return rows;
}

/** Each scrape resets the node's longest turn, so this keeps it. */
async function scrape(node: NodeProcess): ReturnType<typeof metricsOf> {
  const metric = await metricsOf(node);
  longestTurnMs = Math.max(longestTurnMs, 1_000 * metric("nodejs_eventloop_lag_max_seconds") || 0);
  return metric;
}

/** Each figure is that of the worst node: its longest turn, the most memory that it has had, and its heap with any garbage. */
async function nodeRows(name: string, nodes: readonly NodeProcess[]): Promise<Row[]> {
  const heaps = (await Promise.all(nodes.map(scrape))).map((metric) => metric("nodejs_heap_size_used_bytes"));
  const kib = nodes.map(({ pid }) =>
    Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]),
  );
  // A node begins to measure its turns at the first scrape.
  const turns = longestTurnMs > 0 ? [rowOf(`big_day.${name}.longest_turn_ms`, "ms", [longestTurnMs])] : [];
  longestTurnMs = 0;
  return [
    ...turns,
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
