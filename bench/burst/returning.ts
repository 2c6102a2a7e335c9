// A crowd of guests who open their sockets, as after a restart, with the client's own time limits and pauses.
import { setTimeout as sleep } from "node:timers/promises";
import { EventStream, type Socket } from "@quorumbook/client";
import type { Release } from "../compare/release.ts";
import { withDoor } from "../lib/behind-door.ts";
import { type Row, rowOf } from "../lib/report.ts";
import { openGames } from "../load/bettors.ts";
import { SocketConnection } from "../load/socket-connection.ts";

const LIVE_SHARE = 0.99;
const GIVE_UP_MS = 60_000;
/** In an orderly arrival, only so many pages connect at a time. */
const ORDERLY = 100;
const LOOK_EVERY_MS = 10;

interface Arrival {
  readonly ms: number;
  readonly live: number;
  readonly attempts: number;
}

export async function returningRows(
  pages: number,
  rounds: number,
  own: Release,
  other?: Release,
): Promise<Row[]> {
  const [ours, theirs, orderly]: [Arrival[], Arrival[], Arrival[]] = [[], [], []];
  for (let round = 1; round <= rounds; round++) {
    process.stderr.write(`return: round ${round} of ${rounds}\n`);
    ours.push(await arrive(own, pages, pages));
    if (other) theirs.push(await arrive(other, pages, pages));
    orderly.push(await arrive(own, pages, ORDERLY));
  }
  const row = (name: string, unit: string, of: (arrival: Arrival) => number): Row =>
    rowOf(`burst.return.${name}`, unit, ours.map(of), orderly.map(of), other && theirs.map(of));
  return [
    row("live_ms", "ms", ({ ms }) => ms),
    row("live_pages", "pages", ({ live }) => live),
    row("attempts_per_page", "attempts", ({ attempts }) => attempts / pages),
  ];
}

function arrive(release: Release, pages: number, atOnce: number): Promise<Arrival> {
  return withDoor(
    async ({ cluster, door }) => {
      const games = await openGames((await cluster.roles()).leader, 1);
      const streams: EventStream[] = [];
      let [live, attempts] = [0, 0];
      const openSocket = (): Socket => {
        attempts += 1;
        return socketTo(door.port);
      };
      const began = performance.now();
      while (live < LIVE_SHARE * pages && performance.now() - began < GIVE_UP_MS) {
        while (streams.length < Math.min(pages, live + atOnce)) streams.push(watch(games, openSocket));
        await sleep(LOOK_EVERY_MS);
        live = streams.reduce((sum, { state }) => sum + Number(state.type === "live"), 0);
      }
      const ms = performance.now() - began;
      for (const stream of streams) stream.stop();
      return { ms, live, attempts };
    },
    release.built,
    { QUORUMBOOK_CONNECTIONS_PER_ADDRESS: String(2 * pages) },
  );
}

function watch(games: readonly number[], openSocket: () => Socket): EventStream {
  const nothing = (): void => undefined;
  const stream = new EventStream(
    {
      openSocket,
      token: async () => null,
      now: Date.now,
      random: Math.random,
      after(ms, work) {
        const timer = setTimeout(work, ms);
        return () => clearTimeout(timer);
      },
    },
    {
      onPublic: nothing,
      onPersonal: nothing,
      onState: nothing,
      onAuthenticated: nothing,
      onIndex: nothing,
      onServerTime: nothing,
      onStateChanged: nothing,
    },
  );
  stream.show({ games, inFull: games });
  stream.start();
  return stream;
}

function socketTo(port: number): Socket {
  const { connection, opened } = SocketConnection.begin(port);
  const socket: Socket = {
    send: (text) => connection.send(text),
    close: () => connection.close(),
    onopen: null,
    onmessage: null,
    onclose: null,
  };
  connection.onText = (text) => socket.onmessage?.({ data: text.toString() });
  connection.onClose = () => socket.onclose?.();
  opened.catch(() => connection.close());
  return socket;
}
