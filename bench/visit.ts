// `visit`: whole visits a second at a book of one process and at one of three nodes, each beside a bare server.
import { join } from "node:path";
import { CommandError } from "@quorumbook/system/command";
import { type Matchday, openMatchday } from "./door/matchday.ts";
import { type Login, Visit } from "./door/visit.ts";
import { sized } from "./lib/brief.ts";
import { startChild } from "./lib/child.ts";
import { cpuUsOf } from "./lib/cpu-time.ts";
import { programOf } from "./lib/program-of.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { type Book, PASSWORD, withBook } from "./lib/started-book.ts";
import { MONEY } from "./load/bettors.ts";
import { HttpConnection } from "./load/http-connection.ts";
import { SocketConnection } from "./load/socket-connection.ts";
import { register } from "./visit/register.ts";
import { playVisit } from "./visit/whole-visit.ts";

const NODES = new Map([
  ["one", 1],
  ["three", 3],
]);
const CONNECTIONS = sized(64, 4);
const CUSTOMERS = 2 * CONNECTIONS;
const WARM_MS = sized(15_000, 500);
const ROUND_MS = sized(4_000, 300);
/** A system that rests gives up its compiled code, so the bare server's turn is short. */
const BARE_MS = sized(1_500, 200);

type Server = Pick<Book, "port" | "cpuUs">;

interface Crowd {
  readonly day: Matchday;
  /** The customers who are not on a visit. A cookie works only once, so nobody makes two visits at a time. */
  readonly logins: Login[];
  readonly readsInParts: boolean;
}

export async function benchVisit(
  rounds = sized(5, 1),
  only: readonly string[] = [...NODES.keys()],
): Promise<Row[]> {
  const unknown = only.find((name) => !NODES.has(name));
  if (unknown !== undefined) throw new CommandError(`--only has ${unknown}, but takes one or three`);
  const rows: Row[] = [];
  for (const [name, nodes] of NODES) {
    if (!only.includes(name)) continue;
    const { ours, floor } = await withBook(programOf("main"), nodes, (book) => takeTurns(book, rounds));
    const row = (what: string, unit: string, of: (run: Run) => number): Row =>
      rowOf(`visit.${name}.${what}`, unit, ours.map(of), floor.map(of));
    rows.push(
      row("per_s", "visits/s", ({ visits, seconds }) => visits / seconds),
      row("requests_per_s", "requests/s", ({ requests, seconds }) => requests / seconds),
      row("cpu_ms", "ms", ({ cpuUs, visits }) => cpuUs / 1_000 / visits),
    );
  }
  return rows;
}

async function takeTurns(book: Book, rounds: number): Promise<Record<"ours" | "floor", Run[]>> {
  const crowd = await gather(book);
  const { lengths } = await play(book, crowd, WARM_MS);
  const child = startChild(join(import.meta.dirname, "door/bare-server.ts"), { options: lengths });
  try {
    const bare = { port: Number(await child.ready), cpuUs: () => cpuUsOf([child.process]) };
    const [ours, floor]: [Run[], Run[]] = [[], []];
    for (let round = 0; round <= rounds; round++) {
      ours.push(await play(book, crowd, ROUND_MS));
      floor.push(await play(bare, crowd, BARE_MS));
    }
    // The first pair only warms up.
    return { ours: ours.slice(1), floor: floor.slice(1) };
  } finally {
    await child.kill();
  }
}

export async function gather(book: Book): Promise<Crowd> {
  const admin = { username: "admin", password: PASSWORD };
  const { accessToken } = await book.call<{ accessToken: string }>("auth/login", undefined, admin);
  const day = await openMatchday((body) => book.call("fixtures", accessToken, body));
  const logins = [];
  for (let number = 0; number < CUSTOMERS; number++) {
    const login = await register(`http://127.0.0.1:${book.port}`, `customer${number}`);
    await book.call("deposits", login.token, { amount: MONEY });
    logins.push(login);
  }
  const { status } = await fetch(`http://127.0.0.1:${book.port}${day.firstScreenPath}`, { method: "HEAD" });
  return { day, logins, readsInParts: status === 404 };
}

type Run = Awaited<ReturnType<typeof play>>;

/** Every second visitor is a customer. @throws Error if any request is refused */
export async function play(
  server: Server,
  { day, logins, readsInParts }: Crowd,
  milliseconds: number,
  visitsMax = Infinity,
) {
  const { port } = server;
  const connections = await Promise.all(Array.from({ length: CONNECTIONS }, () => HttpConnection.open(port)));
  const openSocket = () => SocketConnection.open(port);
  const counts = { visits: 0, requests: 0, lengths: {} };
  const [began, usBefore] = [performance.now(), server.cpuUs()];
  const visitInTurn = async (connection: HttpConnection): Promise<void> => {
    while (performance.now() - began < milliseconds && counts.visits < visitsMax) {
      const number = Math.floor(counts.visits / 2);
      const login = counts.visits++ % 2 === 0 ? logins.shift() : undefined;
      await playVisit({ visit: new Visit(connection, counts), openSocket, login, number, readsInParts }, day);
      if (login !== undefined) logins.push(login);
    }
  };
  try {
    await Promise.all(connections.map(visitInTurn));
  } finally {
    for (const connection of connections) connection.close();
  }
  return { ...counts, seconds: (performance.now() - began) / 1_000, cpuUs: server.cpuUs() - usBefore };
}
