// A game node with its log in memory, to measure a bet without replication. It answers "cpu" with its CPU time in µs.
import { childOptions } from "../lib/child.ts";
import { type OneNodeOptions, startOneNode } from "../lib/one-node.ts";

const { port } = await startOneNode(childOptions() as OneNodeOptions);
process.on("message", () => {
  const { user, system } = process.cpuUsage();
  process.send?.(user + system);
});
process.send?.(port);
