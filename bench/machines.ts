// `machines`: what five and seven voters bring beside three. A machine is a node with its own entry point, and each is held
// to the same share of a core, so that another one adds capacity as a real machine would.
import { tmpdir } from "node:os";
import { CommandError } from "@quorumbook/system/command";
import type { NodeProcess } from "../packages/node-server/test/integration/support/cluster.ts";
import { importerAt, type Matchday, openMatchday } from "./door/matchday.ts";
import { type Login, Visit } from "./door/visit.ts";
import { type BehindDoor, withDoorTo } from "./lib/behind-door.ts";
import { sized } from "./lib/brief.ts";
import { holdToShare, whyNoCoreShares } from "./lib/core-share.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { makeBettors } from "./load/bettors.ts";
import { HttpConnection } from "./load/http-connection.ts";
import { SocketConnection } from "./load/socket-connection.ts";
import { playVisit } from "./visit/whole-visit.ts";
import { Nodes } from "./years/nodes.ts";

const SIZES = sized([3, 5, 7], [3]);
/** On two cores, seven machines leave enough for their clients. */
const CORE_SHARE = 0.2;
/** Each size gets the same number of clients, and can share them out evenly. */
const CLIENTS = sized(105, 7);

type Door = BehindDoor["door"];

interface Client {
  readonly port: number;
  readonly visit: Visit;
  readonly token: string;
}

const LOADS = {
  bets: ({ visit, token }: Client, day: Matchday, number: number) => visit.betSingle(token, day, number),
  visits: ({ port, visit, token }: Client, day: Matchday, number: number) => {
    const login = number % 2 === 0 ? { cookie: "", token } : undefined;
    return playVisit({ visit, login, number, openSocket: () => SocketConnection.open(port) }, day);
  },
};

export async function benchMachines(rounds = sized(3, 1), seconds = sized(5, 0.2)): Promise<Row[]> {
  const whyNot = whyNoCoreShares();
  if (whyNot !== undefined) throw new CommandError(whyNot);
  const rates: number[][][] = [];
  for (const count of SIZES) {
    process.stderr.write(`${count} machines\n`);
    rates.push(
      await Nodes.with({ data: tmpdir(), count }, (cluster) =>
        withDoors(cluster.nodes, (doors) => measure(cluster, doors, rounds, seconds)),
      ),
    );
  }
  return Object.keys(LOADS).flatMap((name, load) =>
    SIZES.map((count, size) =>
      rowOf(`machines.${count}.${name}_per_s`, `${name}/s`, rates[size]![load]!, rates[0]![load]),
    ),
  );
}

function withDoors<Result>(
  [node, ...others]: readonly NodeProcess[],
  work: (doors: readonly Door[]) => Promise<Result>,
): Promise<Result> {
  if (node === undefined) return work([]);
  return withDoorTo([node], (door) => withDoors(others, (doors) => work([door, ...doors])));
}

/** @returns for each load, its rate in each round */
async function measure(
  cluster: Nodes,
  doors: readonly Door[],
  rounds: number,
  seconds: number,
): Promise<number[][]> {
  const day = await openMatchday(importerAt(cluster.first));
  const tokens = await makeBettors(cluster, CLIENTS);
  const loads = Object.values(LOADS);
  const rateOf = async (load: (typeof loads)[number]): Promise<number> => {
    const began = performance.now();
    let done = 0;
    const play = async (token: string, client: number): Promise<void> => {
      const { port } = doors[client % doors.length]!;
      const connection = await HttpConnection.open(port);
      while (performance.now() - began < seconds * 1_000) {
        const visit = new VisitWithoutAccounts(connection, { requests: 0, lengths: {} });
        await load({ port, visit, token }, day, done++);
      }
      connection.close();
    };
    await Promise.all(tokens.map(play));
    return (done * 1_000) / (performance.now() - began);
  };
  // Each machine must have compiled its code before it is held back.
  for (const load of doors.flatMap(() => loads)) await rateOf(load);
  const releases = doors.map((door, at) => holdToShare([door.pid!, cluster.nodes[at]!.pid!], CORE_SHARE));
  try {
    const rates = loads.map((): number[] => []);
    for (let round = 0; round < rounds; round++)
      for (const [at, load] of loads.entries()) rates[at]!.push(await rateOf(load));
    return rates;
  } finally {
    for (const release of releases) release();
  }
}

/** Machines share their accounts' database, which is no part of this bench. */
class VisitWithoutAccounts extends Visit {
  override readFrame(): Promise<void> {
    return Promise.resolve();
  }

  override renew({ token }: Login): Promise<string> {
    return Promise.resolve(token);
  }
}
