// `live`: what 100 matches in play cost the leader, and the bets on other matches.
import { setTimeout as sleep } from "node:timers/promises";
import { type NodeProcess, TestCluster } from "../packages/node-server/test/integration/support/cluster.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { compare, importMatches, rateOf, SETTINGS } from "./markets.ts";

const MATCHES = 100;
/** The model prices each match once in this time, so a measurement takes whole rounds. */
const ROUND_MS = 5_000;
const IMPORTED_AT_ONCE = 25;

export async function benchLive(pairs = 5): Promise<Row[]> {
  const cluster = await TestCluster.start(SETTINGS);
  try {
    const rate = await rateOf(cluster, await importMatches(cluster, 5));
    const ids = await importModelled(cluster);
    const { leader } = await cluster.roles();
    // In a break the model gives no prices, so the same book is its own baseline.
    const inPhase = async (phase: string): Promise<void> => {
      for (const id of ids)
        await ask(leader, "PUT", `/api/fixtures/${id}/live`, { phase, minute: 10, score: [0, 0] });
    };
    const cores = async (ms: number): Promise<number[]> => {
      const before = cluster.nodes.map((node) => cpuUsOf([node]));
      await sleep(ms);
      return cluster.nodes.map((node, at) => (cpuUsOf([node]) - (before[at] as number)) / (ms * 1_000));
    };
    const during = (phase: string) => () => inPhase(phase).then(() => rate(ROUND_MS));
    const idle = await cores(ROUND_MS);
    await during("firstHalf")();
    const rows = await compare("live", "in_play", pairs, during("firstHalf"), during("break"));
    const added = (await cores(2 * ROUND_MS)).map((used, at) => used - (idle[at] as number));
    const ofLeader = cluster.nodes.indexOf(leader);
    return [
      rowOf("live.cores.leader", "cores", [added[ofLeader] as number]),
      rowOf("live.cores.follower", "cores", added.toSpliced(ofLeader, 1)),
      ...rows,
    ];
  } finally {
    await cluster.stop();
  }
}

/** @returns the ids of the fixtures, each with the twenty standard markets */
async function importModelled({ nodes }: TestCluster): Promise<number[]> {
  const fixtures = Array.from({ length: MATCHES }, (_, match) => ({
    ref: `live-${match}`,
    competition: "Live",
    participants: [`North ${match}`, `South ${match}`],
    startsAt: new Date().toISOString(),
    inPlay: true,
    model: { expectedGoals: [1 + match / MATCHES, 1.1] },
  }));
  const ids: number[] = [];
  for (let from = 0; from < MATCHES; from += IMPORTED_AT_ONCE) {
    const part = { fixtures: fixtures.slice(from, from + IMPORTED_AT_ONCE) };
    const { items } = await ask(nodes[0] as NodeProcess, "POST", "/api/fixtures", part);
    ids.push(...(items as { fixtureId: number }[]).map(({ fixtureId }) => fixtureId));
  }
  return ids;
}

async function ask(
  node: NodeProcess,
  method: string,
  path: string,
  sent: object,
): Promise<Record<string, unknown>> {
  const { status, body } = await node.ask(method, path, { as: "admin", body: sent });
  if (status !== 200) throw new Error(`${method} ${path} was refused: ${JSON.stringify(body)}`);
  return body;
}
