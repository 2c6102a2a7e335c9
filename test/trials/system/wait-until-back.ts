import { until } from "@quorumbook/system/command";
import type { TrialSystem } from "./trial-system.ts";

/** How long a node may take to catch up, in ms. */
const CATCH_UP_MS = 90_000;

/** Waits until a node that was killed or paused answers again. @throws Error where it does not */
export async function waitUntilBack(system: Pick<TrialSystem, "nodes">, nodeId: string): Promise<void> {
  const back = await until(async () => {
    const nodes = await system.nodes();
    return nodes.find((one) => one.nodeId === nodeId)?.role !== "unknown";
  }, CATCH_UP_MS);
  if (back !== true) throw new Error(`${nodeId} did not come back within ${CATCH_UP_MS / 1000} s`);
}
