// The node of the bench `embedded-year`. It opens the book, places the bets if there are any, and reports the time of both.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type * as Core from "@quorumbook/betting-core";
import type * as Raft from "@quorumbook/raft-store";
import type { Library } from "../../test/released/releases.ts";
import { childOptions } from "../lib/child.ts";

export interface YearOptions {
  readonly dataDir: string;
  /** The folder of the bundled libraries. */
  readonly bundles: string;
  readonly bets: number;
}

export interface YearReport {
  readonly seconds: number;
  readonly cpuSeconds: number;
  readonly entriesAfterSnapshot: number;
  readonly digest: string;
}

const [CUSTOMERS, BETS_PER_QUESTION, QUESTIONS_PER_DAY] = [2000, 50, 20];

const { dataDir, bundles, bets } = childOptions() as YearOptions;
const load = (name: Library): Promise<unknown> => import(pathToFileURL(join(bundles, `${name}.mjs`)).href);
const { openReplicatedBookmaker } = (await load("betting-core")) as typeof Core;
const { RaftStore } = (await load("raft-store")) as typeof Raft;

const [startMs, startCpu] = [performance.now(), process.cpuUsage()];
const node = { clusterId: "year", nodeId: "a", members: { a: "127.0.0.1:0" }, dataDir, timeoutMs: 600_000 };
let now = Date.UTC(2030, 0);
let store!: Raft.RaftStore<unknown, unknown>;
const book = await openReplicatedBookmaker({
  log: async (machine) => (store = await RaftStore.open({ ...machine, ...node })),
  welcomeCents: 20_000,
  clock: () => now,
});
for (let placed = 0; placed < bets; placed += BETS_PER_QUESTION) {
  now += 86_400_000 / QUESTIONS_PER_DAY;
  const question = await book.ask({ text: `Question ${placed}?`, answers: ["Yes", "No"] });
  const orders = Array.from({ length: Math.min(BETS_PER_QUESTION, bets - placed) }, (_, at) => ({
    customer: `player-${(placed + at) % CUSTOMERS}`,
    question,
    pick: at % 2 ? "Yes" : "No",
    stakeCents: 10,
    key: `message-${placed + at}`,
  }));
  await Promise.all(orders.map((order) => book.bet(order)));
  await book.settle({ question, answer: placed % 3 ? "Yes" : "No" });
}
const { user, system } = process.cpuUsage(startCpu);
const seconds = (performance.now() - startMs) / 1000;
const digest = await book.query((core) => core.digest());
await book.close();
const { lastIndex, snapshotIndex } = store.status();
process.send?.({
  seconds,
  cpuSeconds: (user + system) / 1e6,
  entriesAfterSnapshot: lastIndex - snapshotIndex,
  digest,
} satisfies YearReport);
