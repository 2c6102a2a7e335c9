// `door`: a Saturday's mix through the entry point, and single bets alone, each beside a bare `node:http` server.
import { join } from "node:path";
import type { AnswerLengths } from "./door/bare-server.ts";
import { Customers, importerAt, openMatchday } from "./door/matchday.ts";
import { type Played, playSaturday } from "./door/saturday.ts";
import { type BehindDoor, withDoor } from "./lib/behind-door.ts";
import { sized } from "./lib/brief.ts";
import { startChild } from "./lib/child.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { makeBettors, openGames } from "./load/bettors.ts";
import { loadOverHttp } from "./load/http-load.ts";

const CONNECTIONS = 128;
const CUSTOMERS = sized(5_000, 200);
const ROUND_MS = sized(3_000, 1_000);
/** The code is compiled after these rounds. */
const WARM_ROUNDS = sized(3, 1);

interface Bare {
  readonly port: number;
  readonly pid: number | undefined;
}

export function benchDoor(rounds = sized(3, 1)): Promise<Row[]> {
  return withDoor(async (system) => {
    const day = await openMatchday(importerAt((await system.cluster.roles()).leader));
    const customers = await Customers.fund(system.cluster, CUSTOMERS);
    const play: Play = async (port, servers) => {
      await customers.signIn();
      // The bare server checks no token, so it uses none up.
      const tokens = port === system.door.port ? customers.tokens : [...customers.tokens];
      const before = cpuUsOf(servers);
      const played = await playSaturday({
        port,
        day,
        tokens,
        connections: CONNECTIONS,
        milliseconds: ROUND_MS,
      });
      return { ...played, cpuUs: cpuUsOf(servers) - before };
    };
    let lengths: AnswerLengths = {};
    for (let round = 0; round < WARM_ROUNDS; round++) ({ lengths } = await play(system.door.port, []));
    const child = startChild(join(import.meta.dirname, "door/bare-server.ts"), { options: lengths });
    try {
      const bare = { port: Number(await child.ready), pid: child.process.pid };
      // The games of the single bets have no fixture, so a front page would read them. They are opened afterwards.
      return [
        ...(await saturdayRows(system, bare, play, rounds)),
        ...(await singlesRows(system, bare, rounds)),
      ];
    } finally {
      await child.kill();
    }
  });
}

type Run = Played & { readonly cpuUs: number };
type Play = (port: number, servers: Parameters<typeof cpuUsOf>[0]) => Promise<Run>;

async function saturdayRows(
  { cluster, door }: BehindDoor,
  bare: Bare,
  play: Play,
  rounds: number,
): Promise<Row[]> {
  const [ours, floor]: [Run[], Run[]] = [[], []];
  await play(bare.port, []);
  for (let round = 0; round < rounds; round++) {
    ours.push(await play(door.port, [...cluster.nodes, door]));
    floor.push(await play(bare.port, [bare]));
  }
  const row = (name: string, unit: string, of: (run: Run) => number): Row =>
    rowOf(`door.saturday.${name}`, unit, ours.map(of), floor.map(of));
  return [
    row("visits_per_s", "visits/s", ({ visits, seconds }) => visits / seconds),
    row("requests_per_s", "requests/s", ({ requests, seconds }) => requests / seconds),
    row("bets_per_s", "bets/s", ({ bets, seconds }) => bets / seconds),
    row("bet_p99_ms", "ms", ({ betP99Ms }) => betP99Ms),
    row("cpu_us_per_request", "µs", ({ cpuUs, requests }) => cpuUs / requests),
  ];
}

async function singlesRows({ cluster, door }: BehindDoor, bare: Bare, rounds: number): Promise<Row[]> {
  const { leader } = await cluster.roles();
  const [tokens, games] = [await makeBettors(cluster, 200), await openGames(leader, 100)];
  const load = {
    tokens,
    games,
    policy: "any",
    connections: CONNECTIONS,
    warmMs: 0,
    measureMs: ROUND_MS,
  } as const;
  const measure = async (entry: Bare, behind: Parameters<typeof cpuUsOf>[0] = []) => {
    const [entryUs, behindUs] = [cpuUsOf([entry]), cpuUsOf(behind)];
    const { acceptedPerSecond: perSecond, refusals } = await loadOverHttp({ ...load, ports: [entry.port] });
    if (perSecond === 0) throw new Error(`no bet was accepted: ${JSON.stringify(refusals)}`);
    const bets = (perSecond * ROUND_MS) / 1_000;
    const entryPointUs = (cpuUsOf([entry]) - entryUs) / bets;
    return { perSecond, entryPointUs, allUs: entryPointUs + (cpuUsOf(behind) - behindUs) / bets };
  };
  for (let round = 0; round < WARM_ROUNDS; round++) await measure(door);
  const runs: Record<"ours" | "floor", Awaited<ReturnType<typeof measure>>>[] = [];
  for (let round = 0; round < rounds; round++)
    runs.push({ ours: await measure(door, cluster.nodes), floor: await measure(bare) });
  const row = (name: string, unit: string, field: "perSecond" | "entryPointUs" | "allUs"): Row =>
    rowOf(
      `door.singles.${name}`,
      unit,
      runs.map(({ ours }) => ours[field]),
      runs.map(({ floor }) => floor[field]),
    );
  return [
    row("per_s", "bets/s", "perSecond"),
    row("cpu_us", "µs", "allUs"),
    row("entry_point_us", "µs", "entryPointUs"),
  ];
}
