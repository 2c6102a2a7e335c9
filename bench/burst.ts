// `burst`: distinct customers, who all watch one game, bet on it at the same moment. Or a crowd connects at once.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { movingPricing } from "@quorumbook/betting-core/internal";
import { CommandError } from "@quorumbook/system/command";
import { Customer, type SocketBetsClass } from "./burst/customer.ts";
import { returningRows } from "./burst/returning.ts";
import { ownRelease, type Release, withRelease } from "./compare/release.ts";
import { withDoor } from "./lib/behind-door.ts";
import { sized } from "./lib/brief.ts";
import { startChild } from "./lib/child.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { forEach, freshKey, MONEY } from "./load/bettors.ts";

const WAYS = ["http", "socket", "return"];
const STAKE = 1_000;
/** The length of a response to a bet. */
const RESPONSE_BYTES = 560;
/** Late copies reach the log within this time. */
const QUIET_MS = sized(2_000, 200);
const UNITS = {
  last_bet_ms: "ms",
  cpu_ms: "ms",
  entries_per_bet: "entries",
  status_502: "responses",
  status_503: "responses",
  closed_sockets: "sockets",
  elections: "terms",
  peak_mib: "MiB",
  next_bet_ms: "ms",
};

type Figures = Record<keyof typeof UNITS, number>;

interface BurstOptions {
  readonly bets?: number;
  readonly pages?: number;
  readonly rounds?: number;
  readonly only?: readonly string[];
  readonly against?: string;
}

export async function benchBurst({
  bets = sized(2_000, 40),
  pages = sized(7_000, 200),
  rounds = sized(5, 1),
  only = WAYS,
  against,
}: BurstOptions): Promise<Row[]> {
  const unknown = only.find((way) => !WAYS.includes(way));
  if (unknown !== undefined)
    throw new CommandError(`--only has ${unknown}, but takes http, socket or return`);
  const measure = async (other?: Release): Promise<Row[]> => {
    const rows: Row[] = [];
    for (const way of only) {
      if (way === "return") {
        rows.push(...(await returningRows(pages, rounds, ownRelease(), other)));
        continue;
      }
      const [ours, theirs, bare]: [Figures[], Figures[], number[]] = [[], [], []];
      for (let round = 1; round <= rounds; round++) {
        process.stderr.write(`${way}: round ${round} of ${rounds}\n`);
        ours.push(await atBook(ownRelease(), way, bets));
        if (other) theirs.push(await atBook(other, way, bets));
        bare.push(await atBareServer(way, bets));
      }
      for (const [name, unit] of Object.entries(UNITS)) {
        const of = (figures: Figures): number => figures[name as keyof Figures];
        rows.push(
          rowOf(
            `burst.${way}.${name}`,
            unit,
            ours.map(of),
            name === "last_bet_ms" ? bare : undefined,
            other && theirs.map(of),
          ),
        );
      }
    }
    return rows;
  };
  return await (against === undefined ? measure() : withRelease(against, measure));
}

/** Each burst meets a new book, which has taken no bet yet. Only the node of a customer's socket knows their token. */
function atBook(release: Release, way: string, count: number): Promise<Figures> {
  return withDoor(
    async ({ cluster, door }) => {
      const { leader } = await cluster.roles();
      const body = {
        question: "Which?",
        category: "real",
        outcomes: ["A", "B", "C"],
        pricing: movingPricing(9 * STAKE * count),
      };
      const gameId = Number(
        (await leader.ask("POST", "/api/games", { as: "admin", body, key: freshKey() })).body["id"],
      );
      const customers: Customer[] = [];
      await forEach(namesOf(count), async (name) => {
        await leader.ask("POST", "/api/deposits", {
          as: name,
          body: { amount: MONEY / 1_000 },
          key: freshKey(),
        });
        const token = await cluster.issuer.token(name, "bettor", {
          expires: Math.floor(Date.now() / 1_000) + 3_600,
        });
        customers.push(await Customer.watch(door.port, token, gameId));
      });
      const servers = [...cluster.nodes, door];
      const look = async () => {
        await sleep(QUIET_MS);
        const game = await leader.ask("GET", `/api/games/${gameId}?consistency=linearizable`);
        const { term } = (await leader.ask("GET", "/api/cluster")).body;
        return {
          index: game.bookIndex,
          staked: game.body["totalStaked"],
          term: Number(term),
          cpuUs: cpuUsOf(servers),
        };
      };
      const before = await look();
      const lastBetMs = await betAtOnce(customers, gameId, way, release);
      const after = await look();
      if (after.staked !== count * STAKE)
        throw new Error(`${count} bets of ${STAKE} have staked ${String(after.staked)}`);
      const statuses = customers.flatMap((customer) => customer.statuses);
      const figures = {
        last_bet_ms: lastBetMs,
        cpu_ms: (after.cpuUs - before.cpuUs) / 1_000,
        entries_per_bet: (after.index - before.index) / count,
        status_502: statuses.filter((status) => status === 502 || status === 504).length,
        status_503: statuses.filter((status) => status === 503).length,
        closed_sockets: customers.filter(({ socket }) => socket.isClosed).length,
        elections: after.term - before.term,
        peak_mib: Math.max(
          ...servers.map(
            ({ pid }) =>
              Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1_024,
          ),
        ),
        next_bet_ms: await betAtOnce(customers.slice(0, 1), gameId, way, release),
      };
      for (const customer of customers) customer.leave();
      return figures;
    },
    release.built,
    { QUORUMBOOK_CONNECTIONS_PER_ADDRESS: String(count) },
  );
}

async function atBareServer(way: string, count: number): Promise<number> {
  const server = startChild(join(import.meta.dirname, "door/bare-server.ts"), {
    options: { "POST /api/bets": RESPONSE_BYTES },
  });
  const customers: Customer[] = [];
  try {
    const port = Number(await server.ready);
    await forEach(
      namesOf(count),
      async (name) => void customers.push(await Customer.watch(port, name.padEnd(300, "x"), 1)),
    );
    return await betAtOnce(customers, 1, way, ownRelease());
  } finally {
    for (const customer of customers) customer.leave();
    await server.kill();
  }
}

/** @returns the milliseconds until the last bet is accepted */
async function betAtOnce(
  customers: readonly Customer[],
  gameId: number,
  way: string,
  { checkout }: Release,
): Promise<number> {
  const { SocketBets } = (await import(
    pathToFileURL(join(checkout, "packages/client/src/socket-bets.ts")).href
  )) as { SocketBets: SocketBetsClass };
  const began = performance.now();
  await Promise.all(
    customers.map((customer, at) =>
      customer.bet(
        { gameId, outcome: `opt${1 + (at % 3)}`, stake: STAKE, odds: 1.01, accept: "any" },
        way === "socket" ? SocketBets : undefined,
      ),
    ),
  );
  return performance.now() - began;
}

function namesOf(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `customer-${at}`);
}
