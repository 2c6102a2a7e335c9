// What `Bookmaker` costs on raft-store, against `createBook` on the same store.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@quorumbook/test-support";
import type { NodeOptions } from "./embedded/node.ts";
import { sized } from "./lib/brief.ts";
import { type Child, ROOMY_HEAP, startChild } from "./lib/child.ts";
import { type Answered, together } from "./lib/closed-loop.ts";
import { type Row, rowOf } from "./lib/report.ts";

const CALLERS = [86, 85, 85];

export async function benchEmbedded(rounds: number = sized(5, 1)): Promise<Row[]> {
  const folder = mkdtempSync(join(tmpdir(), "embedded-"));
  const clusters = [await startCluster("bookmaker", folder), await startCluster("core", folder)];
  try {
    await Promise.all(clusters.flat().map(({ ready }) => ready));
    const rows: Row[] = [];
    for (const subject of ["question", "match"]) {
      const samples: [number[], number[]] = [[], []];
      const perCpu: typeof samples = [[], []];
      // Round 0 warms up.
      for (let round = 0; round <= rounds; round++) {
        for (const [side, nodes] of clusters.entries()) {
          const loads = nodes.map((node, at) =>
            node.ask<Answered & NodeJS.CpuUsage>({
              subject,
              clients: CALLERS[at],
              milliseconds: sized(2000, 100),
            }),
          );
          const parts = await Promise.all(loads);
          if (round === 0) continue;
          const cpuSeconds = parts.reduce((sum, { user, system }) => sum + user + system, 0) / 1e6;
          samples[side]!.push(together(parts).perSecond);
          perCpu[side]!.push(parts.reduce((sum, { count }) => sum + count, 0) / cpuSeconds);
        }
      }
      rows.push(
        rowOf(`embedded.${subject}.c256`, "bets/s", ...samples),
        rowOf(`embedded.${subject}.per_cpu`, "bets/CPU s", ...perCpu),
      );
    }
    return rows;
  } finally {
    await Promise.all(clusters.flat().map((node) => node.kill()));
    rmSync(folder, { recursive: true });
  }
}

async function startCluster(clusterId: NodeOptions["clusterId"], folder: string): Promise<Child[]> {
  const members = Object.fromEntries(
    (await freePorts(3)).map((port, at) => [`node${at}`, `127.0.0.1:${port}`]),
  );
  return Object.keys(members).map((nodeId) => {
    const options: NodeOptions = { clusterId, nodeId, members, dataDir: join(folder, clusterId, nodeId) };
    return startChild(join(import.meta.dirname, "embedded/node.ts"), { options, nodeFlags: ROOMY_HEAP });
  });
}
