// `tail`: the latency of the slowest bets at a fixed rate, during a snapshot, a large settlement and a node's catch-up.
import { CommandError } from "@quorumbook/system/command";
import { type NodeProcess, TestCluster } from "../packages/node-server/test/integration/support/cluster.ts";
import { AS_LAUNCHED } from "./lib/as-launched.ts";
import { sized } from "./lib/brief.ts";
import { median, type Row, rowOf } from "./lib/report.ts";
import { freshKey, makeBettors, openGames } from "./load/bettors.ts";
import { type HttpLoad, loadOverHttp } from "./load/http-load.ts";
import type { Tallied } from "./load/tally.ts";

const HELD = sized(1_000_000, 1_000);
const RUSH = { connections: 512, perSecond: Number.POSITIVE_INFINITY };
const CONNECTIONS = 64;
const BETTORS = sized(1_000, 50);
/** Well below capacity, so that bets do not queue. */
const PER_SECOND = sized(2_000, 100);
/** Latencies are ranked within windows of this length. */
const WINDOW_MS = sized(8_000, 500);
const CALM_WINDOWS = sized(5, 1);
const PHASE_MS_MAX = 600_000;
const BANKROLL = "100000000000";
const PARTS = ["snapshot", "settlement", "catchup"];
const RANKS = ["p50", "p99", "p999"] as const;

interface Phase {
  readonly name: string;
  readonly windows: readonly Tallied[];
  readonly tookMs: number;
  readonly longestTurnMs: number;
}

type Load = Omit<HttpLoad, "measureMs">;

/**
 * @param held bets in the game that is settled
 * @param only the phases to measure next to the calm one
 */
export async function benchTail(
  held = HELD,
  only: readonly string[] = PARTS,
  perSecond = PER_SECOND,
): Promise<Row[]> {
  const unknown = only.find((part) => !PARTS.includes(part));
  if (unknown !== undefined) throw new CommandError(`--only has ${unknown}, but takes ${PARTS.join(", ")}`);
  const cluster = await TestCluster.start({ ...AS_LAUNCHED, QUORUMBOOK_BANKROLL: BANKROLL });
  try {
    const { leader } = await cluster.roles();
    const tokens = await makeBettors(cluster, BETTORS);
    const [large = 0, ...games] = await openGames(leader, 101);
    const { nodes } = cluster;
    const ports = nodes.map(({ httpPort }) => httpPort);
    const load = {
      ports,
      tokens,
      games,
      policy: "any",
      connections: CONNECTIONS,
      warmMs: 0,
      perSecond,
    } as const;
    await hold(held, large, load);
    await cluster.commonDigest();

    await phase("warm-up", nodes, load, 1);
    const phases: Phase[] = [];
    if (only.includes("snapshot"))
      phases.push(await phase("snapshot", nodes, load, 1, () => takeSnapshots(nodes)));
    const calm = await phase("calm", nodes, load, CALM_WINDOWS);
    if (only.includes("settlement"))
      phases.push(await phase("settlement", nodes, load, 1, () => settle(leader, large)));
    if (only.includes("catchup")) phases.push(await catchUp(cluster, load));
    return [calm, ...phases].flatMap((each) => rowsOf(each, calm));
  } finally {
    await cluster.stop();
  }
}

async function settle(leader: NodeProcess, game: number): Promise<void> {
  await post(leader, `/api/games/${game}/close`);
  await post(leader, `/api/games/${game}/settle`, { winner: "opt1" });
}

async function takeSnapshots(nodes: readonly NodeProcess[]): Promise<void> {
  for (const node of nodes) await post(node, "/api/cluster/snapshot");
}

async function post(node: NodeProcess, path: string, body: object = {}): Promise<void> {
  const answer = await node.ask("POST", path, { as: "admin", key: freshKey(), body });
  if (answer.status >= 300) throw new Error(`${path}: ${JSON.stringify(answer.body)}`);
}

async function catchUp(cluster: TestCluster, load: Load): Promise<Phase> {
  const [victim] = (await cluster.roles()).followers;
  if (victim === undefined) throw new Error("a cluster of one node");
  const others = cluster.nodes.filter((node) => node !== victim);
  await victim.end("SIGKILL");
  const away = { ...load, ports: others.map(({ httpPort }) => httpPort) };
  await loadOverHttp({ ...away, ...RUSH, measureMs: WINDOW_MS });
  return await phase("catchup", others, away, 1, async () => {
    victim.start();
    await victim.ready();
  });
}

/** Measures the latency of bets until `happens` has ended, and every node has written all of its settlements. */
async function phase(
  name: string,
  nodes: readonly NodeProcess[],
  load: Load,
  windowsMin: number,
  happens: () => Promise<void> = async () => undefined,
): Promise<Phase> {
  // Reading the metrics holds a node up, so it is done between windows. It also resets the longest turn.
  await Promise.all(nodes.map(metricsOf));
  const began = performance.now();
  const windows: Tallied[] = [];
  let longestTurnMs = 0;
  const over = new AbortController();
  const happening = happens().finally(() => over.abort());
  for (let isOver = false; !isOver;) {
    if (performance.now() - began > PHASE_MS_MAX) throw new Error(`the phase ${name} does not end`);
    const window = await loadOverHttp({ ...load, measureMs: WINDOW_MS });
    windows.push(window);
    const hasHappened = over.signal.aborted;
    const metrics = await Promise.all(nodes.map(metricsOf));
    const highest = (metric: string): number => Math.max(...metrics.map((text) => valueIn(text, metric)));
    longestTurnMs = Math.max(longestTurnMs, highest("nodejs_eventloop_lag_max_seconds") * 1_000);
    const unwritten = highest("quorumbook_book_unwritten_bets");
    const [p50, p99, rate] = [window.p50, window.p99, window.acceptedPerSecond].map(Math.round);
    process.stderr.write(
      `${name}: p50 ${p50} ms, p99 ${p99} ms, ${rate} bets a second, ${unwritten} to write\n`,
    );
    isOver = hasHappened && unwritten === 0 && windows.length >= windowsMin;
  }
  await happening;
  return { name, windows, tookMs: performance.now() - began, longestTurnMs };
}

/** The latencies of the phase's worst window, each divided by the median of the calm windows. */
function rowsOf({ name, windows, tookMs, longestTurnMs }: Phase, calm: Phase): Row[] {
  const refused = windows.flatMap(({ refusals }) => Object.values(refusals)).reduce((a, b) => a + b, 0);
  return [
    rowOf(`tail.took_s.${name}`, "s", [tookMs / 1_000]),
    ...RANKS.map((rank) => {
      const worst = Math.max(...windows.map((window) => window[rank]));
      const usual = median(calm.windows.map((window) => window[rank]));
      return rowOf(`tail.${rank}_ms.${name}`, "ms", [worst], [usual]);
    }),
    rowOf(`tail.longest_turn_ms.${name}`, "ms", [longestTurnMs]),
    rowOf(`tail.refused.${name}`, "1", [refused]),
  ];
}

async function metricsOf(node: NodeProcess): Promise<string> {
  return await (await fetch(`http://127.0.0.1:${node.httpPort}/metrics`)).text();
}

function valueIn(metrics: string, name: string): number {
  const line = metrics.split("\n").find((each) => each.startsWith(`${name} `));
  if (line === undefined) throw new Error(`the node has no metric ${name}`);
  return Number(line.slice(name.length));
}

async function hold(count: number, game: number, usual: Load): Promise<void> {
  const load = { ...usual, games: [game], ...RUSH, measureMs: sized(5_000, 2_000) };
  for (let held = 0; held < count;) {
    const { acceptedPerSecond } = await loadOverHttp(load);
    if (acceptedPerSecond < 1) throw new Error("no bets are taken");
    held += (acceptedPerSecond * load.measureMs) / 1_000;
    process.stderr.write(`${Math.round(held)} bets in game ${game}\n`);
  }
}
