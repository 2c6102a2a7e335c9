import { coreTuning } from "../config.ts";
import type { CoreOptions } from "../core/core-options.ts";
import type { RaftNodeOptions } from "../raft-node-options.ts";
import type { Runtime } from "../runtime.ts";

/** The options of a node's core, for one process. */
export function coreOptionsOf(options: RaftNodeOptions): CoreOptions {
  const { nodeId, runtime, data, tuning, machineVersions, begin } = options;
  return {
    ...coreTuning(tuning),
    nodeId,
    session: sessionOf(runtime),
    random: runtime.random,
    bootstrap: data.bootstrap,
    incarnation: data.identity.incarnation,
    beginsWithAll: begin !== "majority",
    promisedTicksAtStart: Math.ceil(data.promisedMs / tuning.tickMs),
    machineVersionMax: machineVersions.max,
    machineVersionInitial: machineVersions.initial,
  };
}

/** A random safe integer of at least 1. */
function sessionOf({ random }: Runtime): number {
  return (random.uint32() & 0x1f_ffff) * 0x1_0000_0000 + random.uint32() || 1;
}
