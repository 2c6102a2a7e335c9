// Node gives V8 four background threads on any machine. On fewer than five cores, they crowd out the event loop while they
// mark a large heap, for long enough to cause an election.
import { availableParallelism } from "node:os";

const NODE_DEFAULT = 4;

/**
 * The flags for a new server process that leave one core to its event loop.
 *
 * @param nodeOptions a size in there is the operator's choice, which a flag would override
 */
export function v8PoolFlags(
  cores: number = availableParallelism(),
  nodeOptions: string = process.env["NODE_OPTIONS"] ?? "",
): string[] {
  if (cores > NODE_DEFAULT || /--v8[-_]pool[-_]size/.test(nodeOptions)) return [];
  return [`--v8-pool-size=${Math.max(1, cores - 1)}`];
}
