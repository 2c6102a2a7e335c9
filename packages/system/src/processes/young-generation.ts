// V8 lets a busy process keep up to 192 MiB for its newest objects, and few of ours gain from that much.
//
// After a start or a rush, a process with a heap of less than 96 MiB also waits for a quiet moment, collects its
// garbage, and returns the free memory to the system.
import { totalmem } from "node:os";

const MIB = 2 ** 20;

/**
 * The size of a semi-space in MiB. The young generation is three times that. A machine of a cluster keeps V8's size:
 * it runs all parts in one process, where 16 MiB cost about 7 % more CPU time for a bet.
 */
const SEMI_SPACE = {
  /** A book in one process, such as a club's, whose requests leave little garbage. */
  small: 2,
  /** A node, the gateway or the auth server, in a process of its own. */
  part: 16,
} as const;

interface Host {
  /** The environment of the new process. */
  readonly env: NodeJS.ProcessEnv;
  /** Its other flags. */
  readonly flags?: readonly string[];
  readonly memoryBytes?: number;
}

/** The flags for a new process. There are none if the operator has chosen a size, or if V8 might take less by itself. */
export function youngGenerationFlags(kind: keyof typeof SEMI_SPACE, host: Host): string[] {
  const { env, flags = [], memoryBytes = memoryOfThisMachine() } = host;
  const isChosen = /--(?:(?:max|min)[-_]semi[-_]space|max[-_]heap)[-_]size/.test(
    `${env["NODE_OPTIONS"]} ${flags.join(" ")}`,
  );
  const size = SEMI_SPACE[kind];
  return isChosen || size > leastDefault(memoryBytes / MIB) ? [] : [`--max-semi-space-size=${size}`];
}

/** V8 takes at least so much with this memory, as measured on Node 26. */
function leastDefault(memoryMiB: number): number {
  if (memoryMiB <= 512) return 1;
  return memoryMiB <= 1024 ? 4 : 16;
}

/** Without a container's limit, Node reports 0 or a huge number. */
function memoryOfThisMachine(): number {
  return Math.min(totalmem(), process.constrainedMemory() || Infinity);
}
