// `markets`: what a season of open markets, and a feed of prices, cost the bets at three nodes.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { projectRoot, sourceFlags } from "@quorumbook/system/command";
import { type NodeProcess, TestCluster } from "../packages/node-server/test/integration/support/cluster.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { makeBettors, PRICING } from "./load/bettors.ts";
import { loadOverSockets } from "./load/socket-load.ts";

const MATCHES = 380;
const MARKETS_PER_MATCH = 20;
const FED_MATCHES = 20;
/** As `quorumbook import` sends them. */
const IMPORTED_AT_ONCE = 25;
const FEED_ALONE_MS = 5_000;
export const SETTINGS = { QUORUMBOOK_BANKROLL: "100000000000" };
/** Long enough for the compilers to finish. */
const WARM_MS = 10_000;

/** Bets a second, and the CPU time of all three nodes for a log entry. */
type Rate = (measureMs?: number) => Promise<{ perSecond: number; cpuUs: number }>;

export async function benchMarkets(pairs = 10): Promise<Row[]> {
  const clusters = await Promise.all([TestCluster.start(SETTINGS), TestCluster.start(SETTINGS)]);
  const [small, season] = clusters;
  try {
    const few = await rateOf(small, await importMatches(small, 5));
    const started = performance.now();
    const games = await importMatches(season, MATCHES);
    const importSeconds = (performance.now() - started) / 1e3;
    const some = await rateOf(season, games.slice(0, 100));
    const all = await rateOf(season, games);
    await few(WARM_MS);
    await all(WARM_MS);
    return [
      rowOf("markets.import_s", "s", [importSeconds]),
      ...(await compare("markets", "season", pairs, some, few)),
      ...(await compare("markets", "spread", pairs, all, few)),
      ...(await withFeed(season, pairs, some)),
    ];
  } finally {
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  }
}

/** @returns the ids of all markets */
export async function importMatches({ nodes }: TestCluster, count: number): Promise<number[]> {
  const pricing = { odds: [2.8, 2.8, 2.8], margin: PRICING.margin / 100 };
  const fixtures = Array.from({ length: count }, (_, match) => ({
    ref: `match-${match}`,
    competition: match < FED_MATCHES ? "Today" : "Later",
    participants: [`Home ${match}`, `Away ${match}`],
    startsAt: new Date(Date.now() + 86_400_000).toISOString(),
    markets: Array.from({ length: MARKETS_PER_MATCH }, (_, at) => ({
      type: "europeanHandicap",
      line: at + 1,
      pricing,
    })),
  }));
  const games: number[] = [];
  for (let from = 0; from < count; from += IMPORTED_AT_ONCE) {
    const { status, body } = await (nodes[0] as NodeProcess).ask("POST", "/api/fixtures", {
      as: "admin",
      body: { fixtures: fixtures.slice(from, from + IMPORTED_AT_ONCE) },
    });
    if (status !== 200) throw new Error(`the import was refused: ${JSON.stringify(body)}`);
    games.push(...(body["items"] as { gameIds: number[] }[]).flatMap(({ gameIds }) => gameIds));
  }
  return games;
}

export async function rateOf(cluster: TestCluster, games: readonly number[]): Promise<Rate> {
  const tokens = await makeBettors(cluster, 64);
  const load = {
    ports: cluster.nodes.map(({ httpPort }) => httpPort),
    tokens,
    games,
    inFlight: 16,
    warmMs: 400,
  };
  const index = async () => (await (cluster.nodes[0] as NodeProcess).ask("GET", "/api/rules")).bookIndex;
  return async (measureMs = 1_000) => {
    const [indexBefore, cpuBefore] = [await index(), cpuUsOf(cluster.nodes)];
    const { acceptedPerSecond, refusals } = await loadOverSockets({ ...load, measureMs });
    if (Object.keys(refusals).length > 0) throw new Error(`bets were refused: ${JSON.stringify(refusals)}`);
    const cpuUs = (cpuUsOf(cluster.nodes) - cpuBefore) / ((await index()) - indexBefore);
    return { perSecond: acceptedPerSecond, cpuUs };
  };
}

/** Measures the two in turn, so that a slow minute affects both. */
export async function compare(
  bench: string,
  name: string,
  pairs: number,
  subject: Rate,
  baseline: Rate,
): Promise<Row[]> {
  const runs = [];
  for (let pair = 0; pair < pairs; pair++) runs.push([await baseline(), await subject()] as const);
  const rates = runs.map(([, run]) => run.perSecond);
  const baselines = runs.map(([run]) => run.perSecond);
  const ratios = runs.map(([base, run]) => run.perSecond / base.perSecond);
  const cpuRatios = runs.map(([base, run]) => run.cpuUs / base.cpuUs);
  return [
    rowOf(`${bench}.per_s.${name}`, "bets/s", rates, baselines),
    rowOf(`${bench}.pair_ratio.${name}`, "1", ratios),
    rowOf(`${bench}.cpu_ratio.${name}`, "1", cpuRatios),
  ];
}

/** The feed is paused for the baseline. A new process for each pair would spend its time compiling. */
async function withFeed(cluster: TestCluster, pairs: number, rate: Rate): Promise<Row[]> {
  const program = [...sourceFlags, join(projectRoot, "examples/price-feed/main.ts"), "--competition=Today"];
  const env = {
    QUORUMBOOK_URL: `http://127.0.0.1:${cluster.nodes[0]?.httpPort}`,
    QUORUMBOOK_KEY: await cluster.issuer.token("admin", "admin"),
  };
  const feed = spawn(process.execPath, program, { env, stdio: ["ignore", "pipe", "inherit"] });
  const after = (signal: NodeJS.Signals) => (): ReturnType<Rate> => {
    if (!feed.kill(signal)) throw new Error("the feed has exited");
    return rate(2_000);
  };
  try {
    await once(feed.stdout, "readable");
    await rate(WARM_MS);
    const rows = await compare("markets", "feed", pairs, after("SIGCONT"), after("SIGSTOP"));
    const [ofNodes, ofFeed] = await Promise.all([coresOf(cluster.nodes), coresOf([feed])]);
    feed.kill("SIGSTOP");
    const ofIdleNodes = await coresOf(cluster.nodes);
    return [
      ...rows,
      rowOf("markets.feed_cores.nodes", "cores", [ofNodes - ofIdleNodes]),
      rowOf("markets.feed_cores.feed", "cores", [ofFeed]),
    ];
  } finally {
    feed.kill("SIGKILL");
  }
}

async function coresOf(processes: Parameters<typeof cpuUsOf>[0]): Promise<number> {
  const before = cpuUsOf(processes);
  await sleep(FEED_ALONE_MS);
  return (cpuUsOf(processes) - before) / (FEED_ALONE_MS * 1_000);
}
