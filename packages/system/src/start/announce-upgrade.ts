// After a new release is installed, `start` says when the book will upgrade itself, and who holds that up.
import type { Cluster } from "@quorumbook/client";
import { HOST } from "../config/ports.ts";
import { httpJson } from "../lib/http-json.ts";
import { until } from "../lib/until.ts";
import type { Say } from "../processes/launcher-log.ts";
import type { Supervisor } from "../supervisor/supervisor.ts";

/** The nodes need a few seconds to learn each other's releases. */
const SETTLE_MS = 10_000;
const POLL_MS = 250;
const ANSWER_MS = 5_000;

export async function announceUpgrade(supervisor: Supervisor, say: Say, stop: AbortSignal): Promise<void> {
  let upgrade: Cluster["upgrade"];
  await until(
    async () => {
      const cluster = await clusterOf(supervisor);
      if (cluster === undefined) return stop.aborted;
      upgrade = cluster.upgrade;
      const isSettled =
        upgrade === undefined || (upgrade.dueAt !== undefined && upgrade.waitsFor.length === 0);
      return stop.aborted || isSettled;
    },
    SETTLE_MS,
    POLL_MS,
  );
  if (upgrade === undefined || stop.aborted) return;
  if (upgrade.newRules !== undefined) say(upgrade.newRules.join("\n  "));
  say(upgrade.text);
}

async function clusterOf(supervisor: Supervisor): Promise<Cluster | undefined> {
  for (const { httpPort } of supervisor.report().nodes) {
    const call = { headers: { "book-details": "1" }, timeoutMs: ANSWER_MS };
    const answer = await httpJson(`http://${HOST}:${httpPort}/api/cluster`, call).catch(() => undefined);
    if (answer?.status === 200) return answer.json as Cluster;
  }
  return undefined;
}
