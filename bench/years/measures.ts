// What real nodes do with the book of a milestone.
import type { NodeProcess } from "../../packages/node-server/test/integration/support/cluster.ts";
import { cpuUsOf } from "../lib/cpu-time.ts";
import { type Row, rowOf } from "../lib/report.ts";
import { makeBettors, openGames } from "../load/bettors.ts";
import { loadOverHttp } from "../load/http-load.ts";
import { loadOverSockets } from "../load/socket-load.ts";
import type { Tallied } from "../load/tally.ts";
import { BUSY, DORMANT } from "./customers.ts";
import { DAY_MS } from "./desk.ts";
import { BEGINNING, type Life, type Milestone } from "./life.ts";
import { metricsOf, Nodes, post } from "./nodes.ts";

export const MIB = 2 ** 20;
const RESTARTS = 3;
const BETTORS = 1_000;
const GAMES = 100;
const CONNECTIONS = 128;
const SOCKETS = 64;
const WARM_MS = 10_000;
/** In a pair, the two nodes take so many turns each. The speed of a shared machine changes within seconds. */
const TURNS = 8;
const TURN_MS = 400;
const STEADY_PER_SECOND = 500;
/** Time for a node to start, and for a calm stretch, before midnight makes segments due. */
const EVENING_MS = 45_000;
const ARCHIVING_MS_MAX = 60_000;
const LOOK_UP_MS_MAX = 30_000;
const LONGEST_TURN = "nodejs_eventloop_lag_max_seconds";

/** A node that was just restarted, so its caches are empty. */
export interface Restarted {
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly mib: number;
  readonly busyMs: number;
  readonly dormantMs: number;
}

export async function restart(node: NodeProcess): Promise<Restarted> {
  await node.end("SIGKILL");
  const began = performance.now();
  node.start();
  await node.ready();
  const seconds = (performance.now() - began) / 1e3;
  const cpuSeconds = cpuUsOf([node]) / 1e6;
  const mib = await residentMib(node);
  // The first request of a process also fetches the keys of tokens.
  await node.ask("GET", "/api/bets", { as: "nobody" });
  const dormantMs = await oldestBetMs(node, DORMANT, 2);
  return { seconds, cpuSeconds, mib, dormantMs, busyMs: await oldestBetMs(node, BUSY, 1) };
}

/** Follows the cursors to the end of the list. */
async function oldestBetMs(node: NodeProcess, customer: string, betId: number): Promise<number> {
  const path = `/api/bets?to=${new Date(BEGINNING + 60_000).toISOString()}`;
  const began = performance.now();
  let oldest: number | undefined;
  for (let cursor: unknown; cursor !== null;) {
    const { status, body } = await node.ask(
      "GET",
      cursor === undefined ? path : `${path}&cursor=${cursor as string}`,
      { as: customer },
    );
    // A node that borrows blocks may ask for a repeat.
    if (status === 503 && performance.now() - began < LOOK_UP_MS_MAX) continue;
    if (status !== 200) throw new Error(`${path}: ${JSON.stringify(body)}`);
    oldest = (body["items"] as { id: number }[]).at(-1)?.id ?? oldest;
    cursor = body["nextCursor"];
  }
  if (oldest !== betId) throw new Error(`the oldest bet of ${customer} is ${betId}, but ${oldest} was found`);
  return performance.now() - began;
}

/** One node restarts from its snapshot. */
export async function restartRows(data: string, from: Milestone): Promise<Row[]> {
  const { mib, seconds, cpuSeconds } = await Nodes.with({ data, from, count: 1 }, ({ first }) =>
    restart(first),
  );
  return [
    rowOf("years.one_node.mib", "MiB", [mib]),
    rowOf("years.one_node.restart_s", "s", [seconds]),
    rowOf("years.one_node.restart_cpu_s", "s", [cpuSeconds]),
  ];
}

/** Three nodes: a follower restarts, a large game is corrected, and a fourth node joins. */
export async function clusterRows(
  data: string,
  from: Milestone,
  { betsADay, largeGame }: Life,
): Promise<Row[]> {
  return await Nodes.with({ data, from, count: 3 }, async (nodes) => {
    // Nodes take a snapshot each day, so this is the longest log that they restart with.
    await placeBets(nodes, betsADay);
    const follower = await nodes.follower();
    const restarts: Restarted[] = [];
    while (restarts.length < RESTARTS) restarts.push(await restart(follower));
    const of = (what: keyof Restarted): number[] => restarts.map((each) => each[what]);
    return [
      rowOf("years.node_mib", "MiB", of("mib")),
      rowOf("years.restart_s", "s", of("seconds")),
      rowOf("years.oldest_bet_ms.busy", "ms", of("busyMs")),
      rowOf("years.oldest_bet_ms.dormant", "ms", of("dormantMs")),
      ...(largeGame === undefined ? [] : await recallRows(nodes, largeGame)),
      ...(await joinRows(nodes)),
    ];
  });
}

async function placeBets(nodes: Nodes, count: number): Promise<void> {
  const load = {
    ports: [nodes.first.httpPort],
    tokens: await makeBettors(nodes, SOCKETS),
    games: await openGames(nodes.first, GAMES),
    inFlight: 2,
    warmMs: 0,
    measureMs: 500,
  };
  for (let placed = 0; placed < count;) placed += (await loadOverSockets(load)).acceptedPerSecond / 2;
}

async function recallRows({ first, nodes }: Nodes, game: number): Promise<Row[]> {
  await Promise.all(nodes.map(longestTurnMs));
  const began = performance.now();
  const correction = { winner: "opt2", reason: "The winner was disqualified" };
  await post(first, `/api/games/${game}/resettle`, "admin", correction);
  const seconds = (performance.now() - began) / 1e3;
  return [
    rowOf("years.recall_s", "s", [seconds]),
    rowOf("years.longest_turn_ms.recall", "ms", await Promise.all(nodes.map(longestTurnMs))),
  ];
}

async function joinRows(nodes: Nodes): Promise<Row[]> {
  const [gameId] = await openGames(nodes.first, 1);
  const began = performance.now();
  const node = await nodes.join();
  await node.ready();
  await post(node, "/api/bets", BUSY, { gameId, outcome: "opt1", stake: 100, odds: 1.01, accept: "any" });
  return [
    rowOf("years.new_member_s", "s", [(performance.now() - began) / 1e3]),
    rowOf("years.oldest_bet_ms.borrowed", "ms", [await oldestBetMs(node, DORMANT, 2)]),
  ];
}

/** One node with the book and one with an empty book take turns, so that a slow minute affects both. */
export async function rateRows(data: string, from: Milestone, pairs: number): Promise<Row[]> {
  return await Nodes.with({ data, from, count: 1 }, (old) =>
    Nodes.with({ data, count: 1 }, async (empty) => {
      const [onOld, onEmpty] = [await loadOn(old), await loadOn(empty)];
      await onOld(WARM_MS);
      await onEmpty(WARM_MS);
      const rates: number[] = [];
      const limits: number[] = [];
      for (let pair = 0; pair < pairs; pair++) {
        let [rate, limit] = [0, 0];
        for (let turn = 0; turn < TURNS; turn++) {
          rate += (await onOld(TURN_MS)).acceptedPerSecond / TURNS;
          limit += (await onEmpty(TURN_MS)).acceptedPerSecond / TURNS;
        }
        rates.push(rate);
        limits.push(limit);
      }
      const ratios = rates.map((rate, pair) => rate / (limits[pair] as number));
      return [
        rowOf("years.per_s", "bets/s", rates, limits),
        rowOf("years.pair_ratio", "1", ratios),
        rowOf("years.node_mib.loaded", "MiB", [await residentMib(old.first)]),
        rowOf("years.restart_s.loaded", "s", [(await restart(old.first)).seconds]),
      ];
    }),
  );
}

/** One node takes bets at a steady rate while the segments of a day become due. */
export async function archivingRows(data: string, from: Milestone): Promise<Row[]> {
  const midnight = Math.ceil(from.at / DAY_MS) * DAY_MS;
  return await Nodes.with({ data, from, count: 1, at: midnight - EVENING_MS }, async (nodes) => {
    const load = await loadOn(nodes);
    const second = async () => {
      await load(1_000, STEADY_PER_SECOND);
      const metric = await metricsOf(nodes.first);
      const isDone =
        metric("quorumbook_archive_segments") > from.segments &&
        metric("quorumbook_archive_overdue_seconds") === 0;
      return { turnMs: metric(LONGEST_TURN) * 1e3, isDone };
    };
    await second();
    const calm: number[] = [];
    while (nodes.now() < midnight - 2_000) calm.push((await second()).turnMs);
    const turns: number[] = [];
    while (nodes.now() < midnight + ARCHIVING_MS_MAX) {
      const { turnMs, isDone } = await second();
      turns.push(turnMs);
      if (!isDone) continue;
      const limit = calm.length === 0 ? undefined : [Math.max(...calm.slice(-turns.length))];
      return [rowOf("years.longest_turn_ms.archiving", "ms", [Math.max(...turns)], limit)];
    }
    process.stderr.write("no segment was stored after midnight, so that row is left out\n");
    return [];
  });
}

async function loadOn(nodes: Nodes): Promise<(measureMs: number, perSecond?: number) => Promise<Tallied>> {
  const load = {
    ports: [nodes.first.httpPort],
    tokens: await makeBettors(nodes, BETTORS),
    games: await openGames(nodes.first, GAMES),
    policy: "any",
    connections: CONNECTIONS,
    warmMs: 200,
  } as const;
  return async (measureMs, perSecond) => {
    const tallied = await loadOverHttp({ ...load, measureMs, ...(perSecond !== undefined && { perSecond }) });
    if (Object.keys(tallied.refusals).length > 0)
      throw new Error(`bets were refused: ${JSON.stringify(tallied.refusals)}`);
    return tallied;
  };
}

async function residentMib(node: NodeProcess): Promise<number> {
  return (await metricsOf(node))("process_resident_memory_bytes") / MIB;
}

async function longestTurnMs(node: NodeProcess): Promise<number> {
  return (await metricsOf(node))(LONGEST_TURN) * 1e3;
}
