// `crowd`: what pages cost that follow a day of live matches, behind the entry point.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { NodeProcess } from "../packages/node-server/test/integration/support/cluster.ts";
import type { BareOptions } from "./crowd/bare-server.ts";
import { Pages } from "./crowd/pages.ts";
import { type BehindDoor, withDoor } from "./lib/behind-door.ts";
import { sized } from "./lib/brief.ts";
import { startChild } from "./lib/child.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { freshKey } from "./load/bettors.ts";

const [MATCHES, MARKETS, SHOWN] = [40, 10, 13];
const MEASURE_MS = sized(6_000, 1_500);
const SUSPENSIONS = sized(9, 1);

interface Cost {
  readonly cores: number;
  readonly bytesPerSecond: number;
}

interface Measured extends Cost {
  readonly suspensionsMs: number[];
}

/** @param against the folder of another built checkout, which is measured as the peer */
export async function benchCrowd(count = sized(5_000, 50), against?: string): Promise<Row[]> {
  const measure = (folder?: string) => withDoor((system) => measureOurs(system, count), folder);
  const ours = await measure();
  const peer = against === undefined ? undefined : await measure(against);
  const bare = await measureBare(count);
  const row = (name: string, unit: string, of: (measured: Measured) => number[]): Row =>
    rowOf(name, unit, of(ours), of(bare), peer && of(peer));
  return [
    row("crowd.bytes_per_s", "bytes/s", ({ bytesPerSecond }) => [bytesPerSecond]),
    row("crowd.pages_per_core", "pages", ({ cores }) => [count / cores]),
    row("crowd.suspension_ms", "ms", ({ suspensionsMs }) => suspensionsMs),
  ];
}

async function measureOurs({ cluster, door }: BehindDoor, count: number): Promise<Measured> {
  const { leader } = await cluster.roles();
  await openMatches(leader);
  const servers = [...cluster.nodes, door];
  return await whilePricesMove(leader, async (pages) => {
    const without = await costOf(servers, pages);
    await pages.open(door.port, count, showMessage);
    pages.sendPong();
    const { cores, bytesPerSecond } = await costOf(servers, pages);
    const suspensionsMs = await timeSuspensions(
      pages,
      () => write(leader, "POST", "/api/fixtures/1/suspend", {}),
      () =>
        Promise.all([pages.allReceive("gameResumed"), write(leader, "POST", "/api/fixtures/1/resume", {})]),
    );
    return { cores: cores - without.cores, bytesPerSecond, suspensionsMs };
  });
}

/** The cores that the servers use for the feed and so many pages together. The matches must be open. */
export async function crowdCores(
  { cluster, door }: BehindDoor,
  count: number,
  milliseconds: number,
): Promise<number> {
  return await whilePricesMove((await cluster.roles()).leader, async (pages) => {
    await pages.open(door.port, count, showMessage);
    return (await costOf([...cluster.nodes, door], pages, milliseconds)).cores;
  });
}

async function whilePricesMove<Result>(
  leader: NodeProcess,
  use: (pages: Pages) => Promise<Result>,
): Promise<Result> {
  const stop = new AbortController();
  const feed = movePrices(leader, stop.signal);
  // Its failure is thrown at the end. Unhandled, it would end this process and leave the entry point running.
  feed.catch(() => undefined);
  const pages = new Pages();
  try {
    return await use(pages);
  } finally {
    stop.abort();
    pages.close();
    await feed;
  }
}

/** All pages show the first match, which is the one that gets suspended. */
function showMessage(page: number): string {
  const matches = Array.from({ length: SHOWN }, (_, at) => (at === 0 ? 0 : at + (page % (MATCHES - SHOWN))));
  return JSON.stringify({ type: "show", games: matches.map((match) => match * MARKETS + 1) });
}

async function measureBare(count: number): Promise<Measured> {
  const start = (options: BareOptions) =>
    startChild(join(import.meta.dirname, "crowd/bare-server.ts"), { options });
  const server = start({ shown: SHOWN });
  const proxy = start({ shown: SHOWN, to: Number(await server.ready) });
  const pages = new Pages();
  try {
    await pages.open(Number(await proxy.ready), count, () => "{}");
    const cost = await costOf([server.process, proxy.process], pages);
    return { ...cost, suspensionsMs: await timeSuspensions(pages, () => server.process.send("suspend")) };
  } finally {
    await Promise.all([server.kill(), proxy.kill()]);
    pages.close();
  }
}

/** Each time runs from the trader's request to the arrival at the last page. */
async function timeSuspensions(
  pages: Pages,
  suspend: () => unknown,
  resume?: () => unknown,
): Promise<number[]> {
  const timesMs = [];
  for (let round = 0; round < SUSPENSIONS; round++) {
    const began = performance.now();
    await Promise.all([pages.allReceive("gameSuspended"), suspend()]);
    timesMs.push(performance.now() - began);
    await resume?.();
    await sleep(700);
  }
  return timesMs;
}

/** It first warms up for half of that time. */
async function costOf(
  servers: Parameters<typeof cpuUsOf>[0],
  pages: Pages,
  milliseconds = MEASURE_MS,
): Promise<Cost> {
  await sleep(milliseconds / 2);
  const [us, bytes, began] = [cpuUsOf(servers), pages.bytes, performance.now()];
  await sleep(milliseconds);
  const seconds = (performance.now() - began) / 1_000;
  return {
    cores: (cpuUsOf(servers) - us) / 1e6 / seconds,
    bytesPerSecond: (pages.bytes - bytes) / seconds / pages.count,
  };
}

export async function openMatches(node: NodeProcess): Promise<void> {
  const totals = Array.from({ length: MARKETS - 1 }, (_, at) => ({
    type: "total",
    line: at + 0.5,
    pricing: { odds: [1.9, 1.9] },
  }));
  const fixtures = Array.from({ length: MATCHES }, (_, match) => ({
    ref: `match-${match}`,
    competition: "League",
    participants: [`Home ${match}`, `Away ${match}`],
    startsAt: new Date(Date.now() + 3_600_000).toISOString(),
    markets: [{ type: "1x2", pricing: { odds: [2.1, 3.4, 3.5] } }, ...totals],
  }));
  await write(node, "POST", "/api/fixtures", { fixtures });
}

/** A tenth of the markets moves in each tenth of a second. */
async function movePrices(node: NodeProcess, signal: AbortSignal): Promise<void> {
  const size = (MATCHES * MARKETS) / 10;
  const began = performance.now();
  for (let step = 0; !signal.aborted; step++) {
    const move = (Math.floor(step / 10) % 7) / 100;
    const prices = Array.from({ length: size }, (_, at) => ({
      gameId: (step % 10) * size + at + 1,
      odds: (at % MARKETS === 0 ? [2.11 + move, 3.4, 3.5] : [1.91 + move, 1.8]).map((odds) =>
        Number(odds.toFixed(2)),
      ),
      validMs: 60_000,
    }));
    await write(node, "PUT", "/api/prices", { prices });
    await sleep(Math.max(0, began + (step + 1) * 100 - performance.now()));
  }
}

async function write(node: NodeProcess, method: string, path: string, body: object): Promise<void> {
  const answer = await node.ask(method, path, { as: "admin", key: freshKey(), body });
  if (answer.status >= 300) throw new Error(`${path} was refused: ${JSON.stringify(answer.body)}`);
}
