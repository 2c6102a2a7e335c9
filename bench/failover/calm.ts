// Counts needless elections: clusters of the log whose leaders never fail run side by side, each under one hardship.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { StoreStatus } from "@quorumbook/raft-store";
import { sourceFlags, until } from "@quorumbook/system/command";
import { type Row, rowOf } from "../lib/report.ts";
import type { CalmNodeOptions } from "./calm-node.ts";
import { delayedHosts, loseShare } from "./network.ts";

const HARDSHIPS = ["plain", "turns", "loss", "delay"] as const;
type Hardship = (typeof HARDSHIPS)[number];

const NODES = ["a", "b", "c"];
const LOSS_PERCENT = 5;
/** A packet passes two links, so it takes 80 ± 40 ms. */
const LINK = { delayMs: 40, jitterMs: 20 };
/** The network namespace is the bench's own, so these ports are free. */
const FIRST_PORT = 7_000;
const START_MS = 180_000;

/** @param against the folder of another built checkout */
export async function needlessElections(ms: number, folder: string, against?: string): Promise<Row[]> {
  const libraries = ["@quorumbook/raft-store"];
  if (against !== undefined) libraries.push(resolve(against, "dist/raft-store.js"));
  const hosts = await delayedHosts(NODES.length, LINK, folder);
  let nextPort = FIRST_PORT;

  const start = async (hardship: Hardship, library: string): Promise<ChildProcess[]> => {
    const places = hosts.map((host) => ({
      ...(hardship === "delay" ? host : { address: "127.0.0.1", enter: [] }),
      port: nextPort++,
    }));
    if (hardship === "loss")
      await loseShare(
        places.map(({ port }) => port),
        LOSS_PERCENT,
      );
    const members = Object.fromEntries(
      places.map(({ address, port }, at) => [NODES[at], `${address}:${port}`]),
    );
    return places.map(({ enter, port }, at) => {
      const dataDir = join(folder, String(port));
      const hasLongTurns = hardship === "turns";
      const options: CalmNodeOptions = { library, nodeId: NODES[at]!, members, dataDir, hasLongTurns };
      const node = [process.execPath, ...sourceFlags, join(import.meta.dirname, "calm-node.ts")];
      const [program, ...words] = [...enter, ...node, JSON.stringify(options)];
      return spawn(program, words, { stdio: ["ignore", "inherit", "inherit", "ipc"] });
    });
  };

  const clusters = await Promise.all(
    HARDSHIPS.map((hardship) => Promise.all(libraries.map((library) => start(hardship, library)))),
  );
  const terms = () => Promise.all(clusters.map((sides) => Promise.all(sides.map(termOf))));
  try {
    const before = await terms();
    process.stderr.write(`${clusters.flat().length} clusters run for ${ms / 60_000} minutes\n`);
    await sleep(ms);
    const after = await terms();
    return HARDSHIPS.map((hardship, at) => {
      const [ours = [], theirs] = after[at]!.map((term, side) => [term - before[at]![side]!]);
      return rowOf(`failover.calm.${hardship}`, "elections", ours, undefined, theirs);
    });
  } finally {
    for (const node of clusters.flat(2)) node.kill("SIGKILL");
  }
}

/** The cluster's term, once all of its nodes are ready. */
async function termOf(nodes: readonly ChildProcess[]): Promise<number> {
  const look = async (): Promise<StoreStatus[] | false> => {
    const statuses = await Promise.all(
      nodes.map(async (node) => {
        node.send("status");
        const [status] = await once(node, "message", { signal: AbortSignal.timeout(START_MS) });
        return status as StoreStatus;
      }),
    );
    return statuses.every(({ ready }) => ready) && statuses;
  };
  const statuses = await until(look, START_MS, 500);
  if (statuses === undefined) throw new Error(`a cluster was not ready within ${START_MS / 1_000} s`);
  return Math.max(...statuses.map(({ term }) => term));
}
