// `visitors`: a node's longest turn while visitors load the odds chart of a game with a million bets.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Child, startChild } from "./lib/child.ts";
import { startKeyServer } from "./lib/key-server.ts";
import { type Row, rowOf } from "./lib/report.ts";
import type { FullNodeOptions } from "./memory/full-node.ts";

const REQUESTS_PER_SECOND = 200;
const ROUND_SECONDS = 5;
const ROUNDS = 5;

export async function benchVisitors(bets = 1_000_000): Promise<Row[]> {
  const keys = await startKeyServer();
  const options: FullNodeOptions = { accounts: 1_000, games: 1, bets, jwksUrl: keys.jwksUrl };
  const node = startChild(join(import.meta.dirname, "memory/full-node.ts"), { options });
  try {
    const api = `http://127.0.0.1:${String(await node.ready)}/api`;
    // A checkpoint finishes hashing the history, which would otherwise run during the rounds.
    await load(`${api}/checkpoint`);
    const charts: number[] = [];
    const games: number[] = [];
    for (let round = 0; round < ROUNDS; round++) {
      games.push(await longestTurnMs(node, `${api}/games/1`));
      charts.push(await longestTurnMs(node, `${api}/games/1/odds-history`));
    }
    return [
      rowOf("visitors.longest_turn_ms", "ms", charts, games),
      rowOf("visitors.longest_turn_ms.worst", "ms", [Math.max(...charts)], [Math.max(...games)]),
    ];
  } finally {
    await node.kill();
    keys.close();
  }
}

/** Requests leave on schedule, whether or not earlier ones were answered. */
async function longestTurnMs(node: Child, url: string): Promise<number> {
  await node.ask("longest turn");
  const visits = Array.from({ length: REQUESTS_PER_SECOND * ROUND_SECONDS }, async (_, number) => {
    await sleep((number * 1_000) / REQUESTS_PER_SECOND);
    await load(url);
  });
  await Promise.all(visits);
  return await node.ask<number>("longest turn");
}

async function load(url: string): Promise<void> {
  const answer = await fetch(url);
  await answer.arrayBuffer();
  if (!answer.ok) throw new Error(`${url} answered ${answer.status}`);
}
