// Settles the drill's game, and reads everything again. The checks during the run are not enough, because a later fault
// could lose a bet that they have already seen.
import type { Answer, Balance, Bet, Cluster, Commands, Page } from "@quorumbook/client";
import { ask } from "@quorumbook/sources";
import type { Bettor } from "../../demo/bettors.ts";
import { until } from "../../lib/until.ts";
import type { DrillLoad } from "./drill-load.ts";
import { type Check, compareDigests, type Evidence, type Slip } from "./verdict.ts";

const WINNER = "opt1";
const PAGE = 200;
const DIGESTS_EVERY_MS = 250;

type Ask = <Value>(send: (key: string) => Promise<Answer<Value>>) => Promise<Value>;

/** What cannot be read within `patienceMs` is reported as an obstacle. @param atStart the cluster before the faults */
export async function gatherEvidence(
  { game, customers }: DrillLoad,
  admin: Commands,
  atStart: Cluster,
  patienceMs: number,
): Promise<Evidence> {
  const obstacles = new Set<string>();
  const patiently: Ask = (send) => ask(send, AbortSignal.timeout(patienceMs));
  const attempt = <Value>(what: string, work: Promise<Value>): Promise<Value | undefined> =>
    work.catch((error: Error) => void obstacles.add(`cannot ${what}: ${error.message}`));

  const settled = await attempt(`settle game ${game.id}`, settle(admin, game.id, patiently));
  const accounts = await Promise.all(
    [...customers].map(async ([customer, records]) => {
      const bets = await attempt("read the bets", readBets(customer, patiently));
      const readBalance = () => customer.client.http.get<Balance>("/api/balance?consistency=linearizable");
      const own = settled && (await attempt("read a balance", patiently(readBalance)));
      return { records, bets, balance: own?.balance };
    }),
  );
  // The reads came after the settlement, so this index includes it.
  const index = Math.max(...[...customers.keys()].map(({ client }) => client.http.seenIndex));
  const digests = await awaitDigests(admin, atStart, index, patienceMs);
  return { accounts, winner: WINNER, digests, obstacles: [...obstacles] };
}

async function settle(admin: Commands, id: number, patiently: Ask): Promise<object> {
  await patiently((key) => admin.call("POST /api/games/:id/close", { params: { id }, body: {} }, key));
  const { previewHash } = await patiently(() => admin.previewSettlement(id, WINNER));
  return await patiently((key) => admin.settle(id, WINNER, previewHash, key));
}

async function readBets({ client }: Bettor, patiently: Ask): Promise<Slip[]> {
  const slips: Slip[] = [];
  for (let cursor: string | null = ""; cursor !== null;) {
    const path: string = `/api/bets?limit=${PAGE}&consistency=linearizable${cursor && `&cursor=${cursor}`}`;
    const page = await patiently(() => client.http.get<Page<Bet>>(path));
    for (const { id, outcome, stake, odds } of page.items) slips.push({ id, outcome, stake, odds });
    cursor = page.nextCursor;
  }
  return slips;
}

/** A node reports its newest digest once the book is idle, and the others learn it a second later. */
async function awaitDigests(
  admin: Commands,
  atStart: Cluster,
  index: number,
  patienceMs: number,
): Promise<Check> {
  // On NATS, a dead node drops out of the list. With Raft, only an operator removes one.
  const expected = atStart.stream === undefined ? [] : atStart.nodes;
  let check = compareDigests([], index);
  const isDecided = async (): Promise<boolean> => {
    const answer = await admin.cluster().catch(() => undefined);
    if (answer?.ok !== true) return false;
    const { nodes } = answer.value;
    const gone = expected.filter(({ nodeId }) => !nodes.some((node) => node.nodeId === nodeId));
    check = compareDigests([...nodes, ...gone.map((node) => ({ ...node, reachable: false }))], index);
    return check.result !== "incomplete";
  };
  await until(isDecided, patienceMs, DIGESTS_EVERY_MS);
  return check;
}
