// `footprint`: the memory of a club's book in one process, and of three nodes on one machine.
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { builtProgram } from "@quorumbook/test-support/programs";
import { sized } from "./lib/brief.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { type Book, PASSWORD, withBook } from "./lib/started-book.ts";

const CLUB = { matches: sized(380, 20), members: 20, bets: sized(10_000, 200) };
const [REST_MS, IDLE_MS, SAMPLE_MS] = [sized(30_000, 100), sized(10_000, 100), 100];
/** The rush of three nodes. Its first bets only warm them up. */
const RUSH = { warming: sized(10_000, 200), bets: sized(30_000, 200), connections: 128 };

interface Offer {
  readonly tokens: readonly string[];
  readonly games: readonly number[];
}

export async function benchFootprint(options: {
  readonly against?: string;
  readonly only?: readonly string[];
}): Promise<Row[]> {
  const { against, only = ["club", "three"] } = options;
  const rows: Row[] = [];
  for (const [name, nodes, measure] of [
    ["club", 1, club],
    ["three", 3, three],
  ] as const) {
    if (!only.includes(name)) continue;
    const own: Figures = await withBook(builtProgram("main"), nodes, measure);
    const peer =
      against === undefined
        ? undefined
        : await withBook(join(resolve(against), "dist/main.js"), nodes, measure);
    for (const [at, [what, unit, value]] of own.entries())
      rows.push(rowOf(`footprint.${name}.${what}`, unit, [value], undefined, peer && [peer[at]?.[2] ?? 0]));
  }
  return rows;
}

type Figures = readonly (readonly [name: string, unit: string, value: number])[];

export async function club(book: Book): Promise<Figures> {
  let peak = 0;
  const sampling = setInterval(() => (peak = Math.max(peak, book.mib())), SAMPLE_MS);
  try {
    const offer = await fill(book, CLUB.matches, CLUB.members);
    await bet(book, offer, CLUB.bets, 32);
    for (const token of offer.tokens) await book.call("fixtures?state=scheduled&limit=200", token);
    return [...(await rest(book)), ["peak_mib", "MiB", peak]];
  } finally {
    clearInterval(sampling);
  }
}

async function three(book: Book): Promise<Figures> {
  const offer = await fill(book, 10, 4);
  await bet(book, offer, 1, 1);
  const resting = await rest(book);
  await bet(book, offer, RUSH.warming, RUSH.connections);
  const before = book.cpuUs();
  await bet(book, offer, RUSH.bets, RUSH.connections);
  return [...resting, ["bet_cpu_us", "µs", (book.cpuUs() - before) / RUSH.bets]];
}

async function rest(book: Book): Promise<Figures> {
  await sleep(REST_MS);
  const before = book.cpuUs();
  await sleep(IDLE_MS);
  return [
    ["rest_mib", "MiB", book.mib()],
    ["idle_cores", "cores", (book.cpuUs() - before) / 1_000 / IDLE_MS],
  ];
}

/** Each match has a market for its result, and nine for its goals. */
async function fill(book: Book, matches: number, members: number): Promise<Offer> {
  const signIn = async (how: string, username: string): Promise<string> =>
    (await book.call<{ accessToken: string }>(`auth/${how}`, undefined, { username, password: PASSWORD }))
      .accessToken;
  const admin = await signIn("login", "admin");
  const tokens = [];
  for (let member = 0; member < members; member++) {
    const token = await signIn("register", `member${member}`);
    await book.call("deposits", token, { amount: 100_000_000 });
    tokens.push(token);
  }
  const markets = [
    { type: "1x2", pricing: { odds: [2.8, 2.8, 2.8], margin: 1_000_000 } },
    ...Array.from({ length: 9 }, (_, goals) => ({
      type: "total",
      line: goals + 0.5,
      pricing: { odds: [1.9, 1.9], margin: 100_000 },
    })),
  ];
  const all = Array.from({ length: matches }, (_, at) => ({
    ref: `match-${at}`,
    competition: "League",
    participants: [`Hosts ${at}`, `Guests ${at}`],
    startsAt: new Date(Date.now() + (at + 2) * 3_600_000).toISOString(),
    markets,
  }));
  for (let at = 0; at < matches; at += 100)
    await book.call("fixtures", admin, { fixtures: all.slice(at, at + 100) });
  const games: number[] = [];
  for (let cursor: string | null = ""; cursor !== null;) {
    const page: { items: { gameIds: number[] }[]; nextCursor: string | null } = await book.call(
      `fixtures?limit=200${cursor && `&cursor=${cursor}`}`,
    );
    games.push(...page.items.flatMap(({ gameIds }) => gameIds.slice(0, 1)));
    cursor = page.nextCursor;
  }
  return { tokens, games };
}

/** The bets take the outcomes in turn, so that no limit of the house is reached. */
async function bet(book: Book, { tokens, games }: Offer, count: number, connections: number): Promise<void> {
  let next = 0;
  const place = async (): Promise<void> => {
    for (let at = next++; at < count; at = next++) {
      const outcome = `opt${(Math.floor(at / games.length) % 3) + 1}`;
      const body = { gameId: games[at % games.length], outcome, stake: 100, odds: 2.8, accept: "any" };
      await book.call("bets", tokens[at % tokens.length], body);
    }
  };
  await Promise.all(Array.from({ length: connections }, place));
}
