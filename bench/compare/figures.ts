// What two releases are compared by. Each figure is the load of another bench, cut into turns.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Rates, SAMPLE } from "../core/measure.ts";
import { crowdCores, openMatches } from "../crowd.ts";
import { club } from "../footprint.ts";
import { type BehindDoor, withDoor } from "../lib/behind-door.ts";
import { startChild } from "../lib/child.ts";
import type { Answered } from "../lib/closed-loop.ts";
import { cpuUsOf } from "../lib/cpu-time.ts";
import { programOf } from "../lib/program-of.ts";
import { startNats } from "../lib/start-nats.ts";
import { startStore } from "../lib/start-store.ts";
import { withBook } from "../lib/started-book.ts";
import { betRequest, betsOn, OddsSeen } from "../load/bets.ts";
import { makeBettors, openGames } from "../load/bettors.ts";
import { HttpConnection } from "../load/http-connection.ts";
import { gather, play } from "../visit.ts";
import type { Load } from "./lock-step.ts";
import type { Turn, Values } from "./pairs.ts";
import type { Release } from "./release.ts";

const SINGLES = { bettors: 200, games: 100, connections: 128 };
const RAFT = { clients: 256, commandBytes: 200 };

/** A wave takes a few tenths of a second. */
const WAVE = { bets: 1_024, visits: 128, raftMs: 200 };

type Size = Readonly<Record<"turnMs" | "pages" | "bets", number>>;
/** Starts one side, and keeps it running while it is measured. With a load, its CPU time is compared in lock step. */
type Prepare = (
  release: Release,
  size: Size,
  use: (turn: Turn, load?: Load) => Promise<void>,
) => Promise<void>;

const core: Prepare = async ({ checkout }, _size, use) => {
  const book = startChild(join(import.meta.dirname, "book-server.ts"), { options: { checkout } });
  try {
    await book.ready;
    return await use(async () => [["per_s", "bets/s", (await book.ask<Rates>("bet")).perSecond[0]!]], {
      wave: () => book.ask("bet").then(() => SAMPLE),
      cpuUs: () => cpuUsOf([book.process]),
    });
  } finally {
    await book.kill();
  }
};

const singlesWith =
  (settings: Record<string, string>, areRefused = false): Prepare =>
  ({ built }, { turnMs }, use) =>
    withDoor(
      async (system) => {
        const betWhile = await bettingAt(system, areRefused);
        return await use(
          () =>
            rateOf("bets", () => {
              const until = performance.now() + turnMs;
              return betWhile(() => performance.now() < until);
            }),
          {
            wave: () => betWhile((sent) => sent < WAVE.bets),
            cpuUs: () => cpuUsOf([...system.cluster.nodes, system.door]),
          },
        );
      },
      built,
      settings,
    );

const nats: Prepare = async (release, size, use) => {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-nats-"));
  const started = await startNats(folder, true);
  try {
    if (started === undefined) throw new Error("install nats-server, or name the other figures with --only");
    return await singlesWith({ QUORUMBOOK_LOG: started.servers.url })(release, size, use);
  } finally {
    await started?.servers.stop();
    await rm(folder, { recursive: true, force: true });
  }
};

const visits: Prepare = ({ built }, { turnMs }, use) =>
  withBook(programOf("main", built), 1, async (book) => {
    const visitors = await gather(book);
    return await use(() => rateOf("visits", async () => (await play(book, visitors, turnMs)).visits), {
      wave: async () => (await play(book, visitors, Infinity, WAVE.visits)).visits,
      cpuUs: () => book.cpuUs(),
    });
  });

const crowd: Prepare = ({ built }, { turnMs, pages }, use) =>
  withDoor(async (system) => {
    await openMatches((await system.cluster.roles()).leader);
    return await use(async () => [
      ["pages_per_core", "pages", pages / (await crowdCores(system, pages, turnMs))],
    ]);
  }, built);

const raft: Prepare = async ({ checkout }, { turnMs }, use) => {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-raft-"));
  const stops: (() => Promise<void>)[] = [];
  try {
    const program = join(import.meta.dirname, "../raft/store-server.ts");
    const library = join(checkout, "packages/raft-store/src/index.ts");
    const nodes = await startStore(program, folder, stops, { commandBytes: RAFT.commandBytes, library });
    const write = async (milliseconds: number): Promise<number> =>
      (await nodes[0]!.ask<Answered>({ clients: RAFT.clients, milliseconds })).count;
    return await use(() => rateOf("writes", () => write(turnMs)), {
      wave: () => write(WAVE.raftMs),
      cpuUs: () => cpuUsOf(nodes.map((node) => node.process)),
    });
  } finally {
    for (const stop of stops) await stop();
    await rm(folder, { recursive: true, force: true });
  }
};

const memory: Prepare = ({ built }, _size, use) => use(() => withBook(programOf("main", built), 1, club));

/** The node has a snapshot of all bets, or the figure would depend on when it took its last one. */
const restart: Prepare = ({ built }, { bets }, use) =>
  withDoor(async (system) => {
    const betWhile = await bettingAt(system);
    await betWhile((sent) => sent < bets);
    const { leader } = await system.cluster.roles();
    const node = system.cluster.nodes.find((each) => each !== leader)!;
    const taken = await node.ask("POST", "/api/cluster/snapshot", { as: "admin", body: {} });
    if (taken.status >= 300) throw new Error(`no snapshot was taken: ${JSON.stringify(taken.body)}`);
    return await use(async () => {
      await node.end("SIGKILL");
      const began = performance.now();
      node.start();
      await node.ready();
      return [
        ["ready_ms", "ms", performance.now() - began],
        ["cpu_ms", "ms", cpuUsOf([node]) / 1_000],
      ];
    });
  }, built);

/**
 * Each has its number of pairs that only warm up, and of pairs that count by default. One with a load has
 * `sampleTurns`: a sample in lock step lasts that many turns, and at least one wave.
 */
export const FIGURES = new Map<
  string,
  { prepare: Prepare; warming: number; pairs: number; swaps?: false; sampleTurns?: number }
>([
  ["core", { prepare: core, warming: 3, pairs: 40, sampleTurns: 0 }],
  ["singles", { prepare: singlesWith({}), warming: 3, pairs: 8, sampleTurns: 3 }],
  ["refusals", { prepare: singlesWith({}, true), warming: 3, pairs: 8, sampleTurns: 3 }],
  // A book in one process gives up its compiled code if it rests for four seconds.
  ["visits", { prepare: visits, warming: 8, pairs: 8, swaps: false, sampleTurns: 3 }],
  ["crowd", { prepare: crowd, warming: 1, pairs: 8 }],
  ["raft", { prepare: raft, warming: 1, pairs: 8, sampleTurns: 3 }],
  ["memory", { prepare: memory, warming: 0, pairs: 3 }],
  ["restart", { prepare: restart, warming: 1, pairs: 8 }],
  ["nats", { prepare: nats, warming: 3, pairs: 8, sampleTurns: 3 }],
]);

/** Returns a function that places singles through the entry point, and gives their number. An unexpected status ends the bench. */
async function bettingAt({ cluster, door }: BehindDoor, areRefused = false) {
  const tokens = await makeBettors(cluster, SINGLES.bettors);
  const games = await openGames((await cluster.roles()).leader, SINGLES.games);
  const next = betsOn(games, tokens.length, areRefused ? "exact" : "any", new OddsSeen());
  const bet = (connection: HttpConnection): Promise<void> =>
    new Promise((resolve, reject) => {
      const { bettor, body } = next();
      connection.ask(betRequest(tokens[bettor]!, body), (status, answer) =>
        status === (areRefused ? 409 : 201)
          ? resolve()
          : reject(new Error(`a bet got ${status}: ${answer.toString()}`)),
      );
    });
  let connections: HttpConnection[] | undefined;
  return async (goesOn: (sent: number) => boolean): Promise<number> => {
    connections ??= await Promise.all(
      Array.from({ length: SINGLES.connections }, () => HttpConnection.open(door.port)),
    );
    let sent = 0;
    const betInTurn = async (connection: HttpConnection): Promise<void> => {
      while (goesOn(sent)) {
        sent++;
        await bet(connection);
      }
    };
    await Promise.all(connections.map(betInTurn));
    return sent;
  };
}

async function rateOf(what: string, work: () => Promise<number>): Promise<Values> {
  const began = performance.now();
  const count = await work();
  return [["per_s", `${what}/s`, (1_000 * count) / (performance.now() - began)]];
}
