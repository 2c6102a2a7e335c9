// `embedded`: the book on raft-store in three processes, with the bettors in the leader's. Compared with the same log
// under an empty state machine, and with TigerBeetle if it is installed.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { BetLoad } from "./embedded/book-server.ts";
import { startTigerBeetle } from "./embedded/tigerbeetle.ts";
import type { Child } from "./lib/child.ts";
import { type Answered, type Load, type Measured, together } from "./lib/closed-loop.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { startStore } from "./lib/start-store.ts";

const RUNS = 5;
const LOAD_MS = 1_000;
/** The approximate size of a bet in the log. */
const COMMAND_BYTES = 80;
const CASES = [
  { name: "c1", clients: 1, batch: 1 },
  { name: "c128", clients: 128, batch: 1 },
  { name: "c1000", clients: 1_000, batch: 1 },
  { name: "b1000", clients: 4, batch: 1_000 },
] as const;

export async function benchEmbedded(): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-embedded-"));
  const stops: (() => Promise<void>)[] = [];
  const program = (name: string): string => join(import.meta.dirname, name);
  try {
    const [book] = await startStore(program("embedded/book-server.ts"), join(folder, "book"), stops);
    const options = { commandBytes: COMMAND_BYTES };
    const [log] = await startStore(program("raft/store-server.ts"), join(folder, "log"), stops, options);
    const { TIGERBEETLE } = process.env;
    const peer =
      TIGERBEETLE === undefined ? undefined : await startTigerBeetle(TIGERBEETLE, join(folder, "peer"));
    if (peer !== undefined) stops.push(() => peer.stop());
    await book?.ask("open");
    const rows: Row[] = [];
    for (const { name, clients, batch } of CASES) {
      const bets: Measured[] = [];
      const writes: Measured[] = [];
      const transfers: number[] = [];
      for (let run = 0; run <= RUNS; run++) {
        const measured = await loadOn(book as Child, { clients, batch, milliseconds: LOAD_MS });
        const limit = await loadOn(log as Child, { clients: clients * batch, milliseconds: LOAD_MS });
        const taken = await peer?.perSecond(clients * batch);
        // The first run only warms up.
        if (run === 0) continue;
        bets.push({ ...measured, perSecond: measured.perSecond * batch });
        writes.push(limit);
        if (taken !== undefined) transfers.push(taken);
      }
      const rates = (measured: readonly Measured[]): number[] => measured.map(({ perSecond }) => perSecond);
      const peers = peer === undefined ? undefined : transfers;
      rows.push(
        rowOf(`embedded.per_s.${name}`, "bets/s", rates(bets), rates(writes), peers),
        rowOf(
          `embedded.p99_ms.${name}`,
          "ms",
          bets.map(({ p99Ms }) => p99Ms),
        ),
      );
    }
    return rows;
  } finally {
    for (const stop of stops) await stop();
    await rm(folder, { recursive: true, force: true });
  }
}

async function loadOn(leader: Child, load: Load | BetLoad): Promise<Measured> {
  return together([await leader.ask<Answered>(load)]);
}
