// `tail`: the latency of the slowest bets at a fixed rate, during a snapshot, a large settlement and a node's catch-up.
import { setTimeout as sleep } from "node:timers/promises";
import { CommandError } from "@quorumbook/system/command";
import { type NodeProcess, TestCluster } from "../packages/node-server/test/integration/support/cluster.ts";
import { median, type Row, rowOf } from "./lib/report.ts";
import { freshKey, makeBettors, openGames } from "./load/bettors.ts";
import { type HttpLoad, loadOverHttp } from "./load/http-load.ts";
import type { Tallied } from "./load/tally.ts";

const HELD = 1_000_000;
const HELD_CONNECTIONS = 512;
const CONNECTIONS = 64;
const BETTORS = 1_000;
/** Well below capacity, so that bets do not queue. */
const PER_SECOND = 2_000;
/** Latencies are ranked within windows of this length. */
const WINDOW_MS = 8_000;
const CALM_WINDOWS = 5;
const PHASE_MS_MAX = 300_000;
const LOOK_EVERY_MS = 4_000;
const BANKROLL = "100000000000";
const PARTS = ["snapshot", "settlement", "catchup"];
const RANKS = ["p50", "p99", "p999"] as const;

interface Phase {
  readonly name: string;
  readonly windows: readonly Tallied[];
  readonly tookMs: number;
  readonly longestTurnMs: number;
}

/** Reads a metric from each node. */
type Look = (metric: string) => Promise<number[]>;

/**
 * @param held bets in the game that is settled
 * @param only the phases to measure next to the calm one
 */
export async function benchTail(held = HELD, only: readonly string[] = PARTS): Promise<Row[]> {
  const unknown = only.find((part) => !PARTS.includes(part));
  if (unknown !== undefined) throw new CommandError(`--only has ${unknown}, but takes ${PARTS.join(", ")}`);
  const cluster = await TestCluster.start({ QUORUMBOOK_BANKROLL: BANKROLL });
  try {
    const { leader } = await cluster.roles();
    const tokens = await makeBettors(cluster, BETTORS);
    const [large = 0, ...games] = await openGames(leader, 101);
    const ports = cluster.nodes.map(({ httpPort }) => httpPort);
    const load = { ports, tokens, games, policy: "any", connections: CONNECTIONS, warmMs: 0 } as const;
    await hold(held, { ...load, games: [large], connections: HELD_CONNECTIONS, measureMs: 5_000 });
    await cluster.commonDigest();
    // The first window after the full load is slow, which would flatter every ratio.
    await phase("warm-up", cluster.nodes, load, async () => undefined);

    const snapshot = async (): Promise<void> => {
      for (const node of cluster.nodes) {
        const taken = await node.ask("POST", "/api/cluster/snapshot", {
          as: "admin",
          key: freshKey(),
          body: {},
        });
        if (taken.status >= 300) throw new Error(`no snapshot: ${JSON.stringify(taken.body)}`);
      }
    };
    const phases: Phase[] = [];
    if (only.includes("snapshot")) phases.push(await phase("snapshot", cluster.nodes, load, snapshot));
    const calm = await phase("calm", cluster.nodes, load, async (look) => {
      // Reading the metrics costs the nodes time, so this phase does it as often as the next.
      const end = performance.now() + (CALM_WINDOWS - 1) * WINDOW_MS + LOOK_EVERY_MS / 2;
      while (performance.now() < end) await isWrittenSoon(look);
    });
    const settle = async (look: Look): Promise<void> => {
      const paths = [`/api/games/${large}/close`, `/api/games/${large}/settle`];
      for (const [at, path] of paths.entries()) {
        const body = at === 0 ? {} : { winner: "opt1" };
        const answer = await leader.ask("POST", path, { as: "admin", key: freshKey(), body });
        if (answer.status >= 300) throw new Error(`${path}: ${JSON.stringify(answer.body)}`);
      }
      for (let isWritten = false; !isWritten; ) isWritten = await isWrittenSoon(look);
    };
    if (only.includes("settlement")) phases.push(await phase("settlement", cluster.nodes, load, settle));
    if (only.includes("catchup")) phases.push(await catchUp(cluster, load));
    return [calm, ...phases].flatMap((each) => rowsOf(each, calm));
  } finally {
    await cluster.stop();
  }
}

async function catchUp(cluster: TestCluster, load: Omit<HttpLoad, "measureMs">): Promise<Phase> {
  const [victim] = (await cluster.roles()).followers;
  if (victim === undefined) throw new Error("a cluster of one node");
  const others = cluster.nodes.filter((node) => node !== victim);
  await victim.end("SIGKILL");
  const away = { ...load, ports: others.map(({ httpPort }) => httpPort) };
  await loadOverHttp({ ...away, connections: HELD_CONNECTIONS, measureMs: WINDOW_MS });
  return await phase("catchup", others, away, async () => {
    victim.start();
    await victim.ready();
  });
}

/** Measures the latency of bets while `happens` runs. */
async function phase(
  name: string,
  nodes: readonly NodeProcess[],
  load: Omit<HttpLoad, "measureMs">,
  happens: (look: Look) => Promise<void>,
): Promise<Phase> {
  // Each reading has the longest turn of the event loop since the reading before.
  await Promise.all(nodes.map(metricsOf));
  const turns: number[] = [];
  const read = async (): Promise<string[]> => {
    const texts = await Promise.all(nodes.map(metricsOf));
    turns.push(...texts.map((text) => valueIn(text, "nodejs_eventloop_lag_max_seconds") * 1_000));
    return texts;
  };
  const began = performance.now();
  const windows: Tallied[] = [];
  const over = new AbortController();
  const happening = happens(async (metric) => (await read()).map((text) => valueIn(text, metric)))
    .then(() => performance.now() - began)
    .finally(() => over.abort());
  do {
    const window = await loadOverHttp({ ...load, measureMs: WINDOW_MS, perSecond: PER_SECOND });
    const { p50, p99, acceptedPerSecond } = window;
    process.stderr.write(
      `${name}: p50 ${p50.toFixed(1)} ms, p99 ${p99.toFixed(1)} ms, ${Math.round(acceptedPerSecond)} bets a second\n`,
    );
    windows.push(window);
  } while (!over.signal.aborted && performance.now() - began < PHASE_MS_MAX);
  const tookMs = await happening;
  await read();
  return { name, windows, tookMs, longestTurnMs: Math.max(...turns) };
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

/** Waits a moment, and says whether every node has then written all of its settlements. */
async function isWrittenSoon(look: Look): Promise<boolean> {
  await sleep(LOOK_EVERY_MS);
  return (await look("quorumbook_book_unwritten_bets")).every((bets) => bets === 0);
}

async function metricsOf(node: NodeProcess): Promise<string> {
  return await (await fetch(`http://127.0.0.1:${node.httpPort}/metrics`)).text();
}

function valueIn(metrics: string, name: string): number {
  const line = metrics.split("\n").find((each) => each.startsWith(`${name} `));
  if (line === undefined) throw new Error(`the node has no metric ${name}`);
  return Number(line.slice(name.length));
}

async function hold(count: number, load: HttpLoad): Promise<void> {
  for (let held = 0; held < count; ) {
    const { acceptedPerSecond } = await loadOverHttp(load);
    if (acceptedPerSecond < 1) throw new Error("no bets are taken");
    held += (acceptedPerSecond * load.measureMs) / 1_000;
    process.stderr.write(`${Math.round(held)} bets in the large game\n`);
  }
}
