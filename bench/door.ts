// `door`: bets through the entry point, beside the same load straight at the nodes.
import { withDoor } from "./lib/behind-door.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { makeBettors, openGames } from "./load/bettors.ts";
import { loadOverHttp } from "./load/http-load.ts";

const ROUND_MS = 3_000;
const WARM_BETS = 15_000;

export function benchDoor(rounds = 3): Promise<Row[]> {
  return withDoor(async ({ cluster, door }) => {
    const { leader } = await cluster.roles();
    const [tokens, games] = [await makeBettors(cluster, 200), await openGames(leader, 100)];
    const all = [...cluster.nodes, door, process];
    const measure = async (ports: readonly number[]) => {
      const [allUs, doorUs] = [cpuUsOf(all), cpuUsOf([door])];
      const load = {
        ports,
        tokens,
        games,
        policy: "any",
        connections: 128,
        warmMs: 0,
        measureMs: ROUND_MS,
      } as const;
      const { acceptedPerSecond: perSecond, refusals } = await loadOverHttp(load);
      if (perSecond === 0) throw new Error(`no bet was accepted: ${JSON.stringify(refusals)}`);
      const bets = (perSecond * ROUND_MS) / 1_000;
      return {
        perSecond,
        perCpuSecond: (bets * 1e6) / (cpuUsOf(all) - allUs),
        doorUs: (cpuUsOf([door]) - doorUs) / bets,
      };
    };
    // The code is compiled after a number of bets, however long a busy machine needs for them.
    for (let bets = 0; bets < WARM_BETS; )
      bets += ((await measure([door.port])).perSecond * ROUND_MS) / 1_000;
    const runs = [];
    for (let round = 0; round <= rounds; round++)
      runs.push({
        through: await measure([door.port]),
        direct: await measure(cluster.nodes.map(({ httpPort }) => httpPort)),
      });
    const counted = runs.slice(1);
    const row = (name: string, field: "perSecond" | "perCpuSecond"): Row =>
      rowOf(
        name,
        "bets/s",
        counted.map(({ through }) => through[field]),
        counted.map(({ direct }) => direct[field]),
      );
    return [
      row("door.per_s", "perSecond"),
      row("door.per_cpu_s", "perCpuSecond"),
      rowOf(
        "door.entry_point_us",
        "µs",
        counted.map(({ through }) => through.doorUs),
      ),
    ];
  });
}
