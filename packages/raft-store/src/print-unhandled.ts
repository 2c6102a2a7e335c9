// What a store prints if its program has no handler for warnings or for the fatal error.
import type { RaftListener } from "./driver/raft-events.ts";

/** A refused peer dials again several times a second, so each window prints a warning once, and only a few in all. */
const WINDOW_MS = 60_000;
const WARNINGS_PER_WINDOW_MAX = 10;
/** A warning may quote what a stranger has sent to the port. */
const LENGTH_MAX = 1000;

export function printUnhandled(nodeId: string, nowMs: () => number): RaftListener {
  const prefix = `raft-store ${nodeId}:`;
  const seen = new Set<string>();
  let windowEndMs = Number.NEGATIVE_INFINITY;
  return (event) => {
    if (event.type === "fatal") console.error(`${prefix} the node has stopped.`, event.error);
    if (event.type !== "warning") return;
    if (nowMs() >= windowEndMs) {
      seen.clear();
      windowEndMs = nowMs() + WINDOW_MS;
    }
    if (seen.has(event.message) || seen.size > WARNINGS_PER_WINDOW_MAX) return;
    seen.add(event.message);
    console.error(
      seen.size > WARNINGS_PER_WINDOW_MAX
        ? `${prefix} further warnings are hidden for up to a minute. To get all, call store.on("warning", handler)`
        : `${prefix} ${event.message.slice(0, LENGTH_MAX).replaceAll(/\p{Cc}/gu, " ")}`,
    );
  };
}
