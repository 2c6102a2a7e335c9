// `screen`: the CPU time of a guest's front page after a bet, in a book of ten times the usual size and in a usual one.
import { importerAt, openMatchday } from "./door/matchday.ts";
import { Visit } from "./door/visit.ts";
import { type BehindDoor, withDoor } from "./lib/behind-door.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { makeBettors } from "./load/bettors.ts";
import { HttpConnection } from "./load/http-connection.ts";

/** The clock of CPU time counts in steps of 10 ms, so a round has many pages. */
const PAGES = 100;

export function benchScreen(rounds = 3): Promise<Row[]> {
  return withDoor((usual) =>
    withDoor(async (large) => {
      const [measureUsual, measureLarge] = [await prepare(usual, 1), await prepare(large, 10)];
      const pairs = [];
      for (let round = 0; round <= rounds; round++)
        pairs.push({ usual: await measureUsual(), large: await measureLarge() });
      // The first pair only warms up.
      const counted = pairs.slice(1);
      return (["cpu_ms", "bytes"] as const).map((field) =>
        rowOf(
          `screen.${field}`,
          field === "bytes" ? "bytes" : "ms",
          counted.map((pair) => pair.large[field]),
          counted.map((pair) => pair.usual[field]),
        ),
      );
    }),
  );
}

/** @returns a function that measures one round */
async function prepare({ cluster, door }: BehindDoor, size: number) {
  const day = await openMatchday(importerAt((await cluster.roles()).leader), size);
  const [token = ""] = await makeBettors(cluster, 1);
  const servers = [...cluster.nodes, door];
  return async () => {
    const connection = await HttpConnection.open(door.port);
    const counts = { requests: 0, lengths: {} as Record<string, number> };
    const before = cpuUsOf(servers);
    for (let page = 0; page < PAGES; page++) {
      // The page must show this bet, so no kept answer will do.
      const visit = new Visit(connection, counts);
      await visit.bet(token, day, 4 * page);
      await visit.readFrontPage(day);
    }
    const cpuUs = cpuUsOf(servers) - before;
    connection.close();
    const read = Object.entries(counts.lengths).filter(([request]) => request.startsWith("GET"));
    return { cpu_ms: cpuUs / 1_000 / PAGES, bytes: read.reduce((sum, [, length]) => sum + length, 0) };
  };
}
