// `changes`: a follower reads a million items from the leader of three nodes, while bets come at a fixed rate.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { waitFor } from "@quorumbook/test-support";
import { builtProgram } from "@quorumbook/test-support/programs";
import { type NodeProcess, TestCluster } from "../packages/node-server/test/integration/support/cluster.ts";
import { webhookRow } from "./changes/webhooks.ts";
import { AS_LAUNCHED } from "./lib/as-launched.ts";
import { sized } from "./lib/brief.ts";
import { median, type Row, rowOf } from "./lib/report.ts";
import { freshKey, makeBettors, openGames } from "./load/bettors.ts";
import { type HttpLoad, loadOverHttp } from "./load/http-load.ts";
import { metricsOf } from "./years/nodes.ts";

/** Each bet is settled, so it gives two items. */
const BETS = sized(500_000, 2_000);
/** Bets a second: the peak of the largest sportsbook, and the load of `tail`. */
const RATES = [850, 2_000];
const [CONNECTIONS, WINDOW_MS] = [64, sized(4_000, 500)];
const ROUNDS = sized(3, 1);
const CALM_WINDOWS = sized(3, 1);

type Load = Omit<HttpLoad, "measureMs">;

export async function benchChanges(bets = BETS, rounds = ROUNDS): Promise<Row[]> {
  const main = builtProgram("main");
  const cluster = await TestCluster.start({ ...AS_LAUNCHED, QUORUMBOOK_BANKROLL: "100000000000" });
  try {
    const { leader } = await cluster.roles();
    const tokens = await makeBettors(cluster, 1_000);
    const games = await openGames(leader, 100);
    const ports = cluster.nodes.map(({ httpPort }) => httpPort);
    const load = {
      ports,
      tokens,
      games: games.slice(50),
      policy: "any",
      connections: CONNECTIONS,
      warmMs: 0,
    } as const;
    await fill(leader, bets, { ...load, games: games.slice(0, 50) });
    const follow = async () => readAll(main, leader, await cluster.issuer.token("admin", "admin"));
    const url = `http://127.0.0.1:${leader.httpPort}`;
    const rows = [await webhookRow(main, url, await cluster.issuer.token("admin", "admin"))];
    for (const perSecond of RATES) {
      const p99 = async () => (await loadOverHttp({ ...load, measureMs: WINDOW_MS, perSecond })).p99;
      await p99();
      const { rates, followed, calm } = await followUnderLoad(follow, p99, rounds);
      rows.push(
        rowOf(`changes.per_minute.at${perSecond}`, "items", rates),
        rowOf(`changes.p99_ms.at${perSecond}`, "ms", followed, calm),
      );
    }
    return rows;
  } finally {
    await cluster.stop();
  }
}

/** @param p99 bets for one window */
async function followUnderLoad(
  follow: () => ReturnType<typeof readAll>,
  p99: () => Promise<number>,
  rounds: number,
) {
  const [calm, followed, rates]: [number[], number[], number[]] = [[], [], []];
  for (let round = 0; round < rounds; round++) {
    const windows: number[] = [];
    while (windows.length < CALM_WINDOWS) windows.push(await p99());
    calm.push(median(windows.splice(0)));
    const over = new AbortController();
    const reading = follow().finally(() => over.abort());
    // The last window is only partly followed, so it counts only if it is the first too.
    for (let window = await p99(); windows.length === 0 || !over.signal.aborted; window = await p99())
      windows.push(window);
    const { items, seconds } = await reading;
    followed.push(median(windows));
    rates.push((items * 60) / seconds);
    process.stderr.write(
      `${items} items in ${seconds.toFixed(1)} s; p99 ${calm.at(-1)!.toFixed(1)} ms, and then ${windows.map((each) => each.toFixed(1)).join(" ")}\n`,
    );
  }
  return { rates, followed, calm };
}

/** Places so many bets, settles their games, and waits until the list has the last result. */
async function fill(leader: NodeProcess, bets: number, load: Load): Promise<void> {
  for (let placed = 0; placed < bets;) {
    const { acceptedPerSecond } = await loadOverHttp({ ...load, connections: 512, measureMs: 2_000 });
    placed += acceptedPerSecond * 2;
    process.stderr.write(`${Math.round(placed)} bets\n`);
  }
  for (const game of load.games) {
    for (const [step, body] of [
      ["close", {}],
      ["settle", { winner: "opt1" }],
    ] as const) {
      const answer = await leader.ask("POST", `/api/games/${game}/${step}`, {
        as: "admin",
        key: freshKey(),
        body,
      });
      if (answer.status !== 200) throw new Error(`${step}: ${JSON.stringify(answer.body)}`);
    }
  }
  await waitFor(
    "the results are written",
    async () => (await metricsOf(leader))("quorumbook_book_unwritten_bets") === 0,
  );
}

/** Runs `quorumbook changes --once | wc -l`, so that the process which measures the bets reads none of it. */
async function readAll(main: string, node: NodeProcess, token: string) {
  const began = performance.now();
  const words = [process.execPath, main, "changes", "--once", "--url", `http://127.0.0.1:${node.httpPort}`];
  const env = { PATH: process.env["PATH"], QUORUMBOOK_TOKEN: token };
  const child = spawn("bash", ["-o", "pipefail", "-c", '"$@" | wc -l', "bash", ...words], {
    env,
    stdio: ["ignore", "pipe", "inherit"],
  });
  let lines = "";
  child.stdout.on("data", (text) => (lines += String(text)));
  const [code] = (await once(child, "close")) as [number];
  if (code !== 0) throw new Error(`the follower ended with ${code}`);
  return { items: Number(lines), seconds: (performance.now() - began) / 1_000 };
}
