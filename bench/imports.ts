// `imports`: the CPU time of previewing a file that the book has already, with 380 matches and with 3 800.
import { Commands, HttpClient, newKey } from "@quorumbook/client";
import { previewImport, readSourceFile } from "@quorumbook/sources";
import { type KeyServer, startKeyServer } from "./lib/key-server.ts";
import { startOneNode } from "./lib/one-node.ts";
import { type Row, rowOf } from "./lib/report.ts";

const DAY_MS = 86_400_000;
const CLUBS = 20;
const ROUNDS = 2 * (CLUBS - 1);
/** Ten leagues play on the same days. Ten seasons have the same sides again and again. */
const SHAPES = ["leagues", "seasons"] as const;

export async function benchImports(rounds = 3): Promise<Row[]> {
  const keys = await startKeyServer();
  try {
    const rows: Row[] = [];
    for (const shape of SHAPES) {
      const books = [await imported(keys, shape, 1), await imported(keys, shape, 10)];
      const times: number[][] = [[], []];
      for (let round = 0; round <= rounds; round++) {
        for (const [at, { preview }] of books.entries()) times[at]?.push(await cpuMsOf(preview));
      }
      for (const { close } of books) await close();
      const [small = [], large = []] = times.map((all) => all.slice(1));
      rows.push(rowOf(`imports.second_preview_ms.${shape}`, "ms", large, small));
    }
    return rows;
  } finally {
    keys.close();
  }
}

/** Imports so many seasons or leagues into a new book. `preview` previews the same file again. */
async function imported(keys: KeyServer, shape: (typeof SHAPES)[number], times: number) {
  const { port, close } = await startOneNode({ sockets: "ws", jwksUrl: keys.jwksUrl, bankroll: 1e13 });
  const http = new HttpClient({
    fetch: (path, init) => fetch(`http://127.0.0.1:${port}${path}`, init),
    token: () => keys.issuer.token("admin", "admin"),
    renew: () => Promise.resolve(false),
    wait: () => Promise.resolve(),
    random: Math.random,
  });
  const commands = new Commands(http, newKey);
  const lines = Array.from({ length: times }, (_, at) =>
    shape === "leagues" ? seasonOf(at, 0) : seasonOf(0, at),
  );
  const listing = await readSourceFile(["competition,date,home,away,1,X,2", ...lines.flat()].join("\n"));
  await (await previewImport(commands, listing)).apply();
  const preview = async (): Promise<void> => {
    const { summary } = await previewImport(commands, listing);
    if (summary !== `0 created, 0 changed, ${listing.matches.length} same, 0 refused`)
      throw new Error(summary);
  };
  return { preview, close };
}

/** Each club meets each other at home and away, and plays once a week. */
function seasonOf(league: number, year: number): string[] {
  const firstDay = (Math.ceil(Date.now() / DAY_MS) + 7 + 364 * year) * DAY_MS;
  return Array.from({ length: (ROUNDS * CLUBS) / 2 }, (_, match) => {
    const [round, place] = [Math.floor(match / (CLUBS / 2)), match % (CLUBS / 2)];
    const clubs = [
      (round + place) % (CLUBS - 1),
      place === 0 ? CLUBS - 1 : (round + CLUBS - 1 - place) % (CLUBS - 1),
    ];
    const sides = (round < ROUNDS / 2 ? clubs : clubs.toReversed()).map((club) => `Club ${league}-${club}`);
    const start = new Date(firstDay + 7 * round * DAY_MS + DAY_MS / 2).toISOString();
    return `League ${league},${start},${sides.join()},2.5,3.4,2.8`;
  });
}

async function cpuMsOf(work: () => Promise<void>): Promise<number> {
  const before = process.cpuUsage();
  await work();
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}
