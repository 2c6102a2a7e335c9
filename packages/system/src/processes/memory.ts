// What lets the processes of one machine rest in little memory.
import { getHeapStatistics, setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";

/**
 * Without a fixed threshold, glibc keeps the 19 MiB of each password's hash for every thread that has made one
 * (mallopt(3), M_MMAP_THRESHOLD). Other allocators ignore these variables.
 */
export const THRIFTY_ALLOCATOR = { MALLOC_MMAP_THRESHOLD_: "131072", MALLOC_ARENA_MAX: "2" } as const;

const LOOK_EVERY_MS = 4_000;
/** The process counts as quiet if its event loop was busy for less than this part of the time. */
const QUIET_SHARE = 0.05;
/** A start leaves the most garbage, so the first collection does not wait for such a quiet. */
const FIRST_QUIET_SHARE = 0.25;
/** A trickle of requests lets the heap grow again at once, and must not be stopped at every look. */
const PAUSE_MS = 20_000;
/** V8 frees the buffers of dead objects on another thread, after the collection. */
const SWEEP_MS = 500;
const GROWN_BYTES = 6 << 20;
/** The collection stops the process for a time that grows with the heap. With more, a leader would seem to hang. */
const HEAP_BYTES_MAX = 96 << 20;

type Collect = (options: { type: "major"; execution: "sync"; flavor: "last-resort" }) => void;

/** V8 keeps the pages of a start or of a rush. This returns them to the system at the next quiet moment. */
export function giveMemoryBack(): void {
  let before = performance.eventLoopUtilization();
  let restingBytes = 0;
  let collectedAt = Number.NEGATIVE_INFINITY;
  let collect: Collect | undefined;
  setInterval(() => {
    const now = performance.eventLoopUtilization();
    const { utilization } = performance.eventLoopUtilization(now, before);
    before = now;
    if (utilization > (collect === undefined ? FIRST_QUIET_SHARE : QUIET_SHARE)) return;
    if (performance.now() - collectedAt < PAUSE_MS) return;
    const bytes = residentBytes();
    if (bytes === undefined) return;
    restingBytes = Math.min(restingBytes, bytes);
    if (bytes < restingBytes + GROWN_BYTES || getHeapStatistics().used_heap_size > HEAP_BYTES_MAX) return;
    collect ??= collector();
    collect({ type: "major", execution: "sync", flavor: "last-resort" });
    collectedAt = performance.now();
    setTimeout(() => {
      restingBytes = residentBytes() ?? bytes;
    }, SWEEP_MS).unref();
  }, LOOK_EVERY_MS).unref();
}

/** On Linux this opens a file, which fails while clients hold all of the process's descriptors. */
function residentBytes(): number | undefined {
  try {
    return process.memoryUsage.rss();
  } catch {
    return undefined;
  }
}

function collector(): Collect {
  setFlagsFromString("--expose-gc");
  return runInNewContext("gc") as Collect;
}
