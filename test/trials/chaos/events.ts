import type { Operation, Span, Write } from "../consistency/history.ts";
import { longestWait, type Wait } from "../crowd/outages.ts";

/** An injected fault, with times in ms on the monotonic clock. */
export interface Event {
  readonly fault: string;
  readonly what: string;
  readonly begunAt: number;
  readonly healedAt: number;
  /** When every node served again; never where one did not. */
  readonly recoveredAt: number;
  /** The longest wait among the requests that the fault sent itself. */
  readonly ownWaitMs?: number;
}

/** A fault's impact on clients. */
export interface Impact {
  readonly fault: string;
  readonly what: string;
  readonly heldMs: number;
  /** From its end until every node served. */
  readonly recoveryMs: number;
  /** The longest time without an accepted write, at the entry point. */
  readonly outageMs: number;
  /** The longest time that anybody waited at the entry point. */
  readonly waitedMs: number;
  /** Write attempts that were refused before the log. */
  readonly refused: number;
  /** Write attempts with an unknown outcome. */
  readonly open: number;
}

/** @param place where the outage is measured: the node name of its operations */
export function measureImpact(
  events: readonly Event[],
  operations: readonly Operation[],
  place: string,
): readonly Impact[] {
  const writes = operations.filter((operation): operation is Write => operation.type === "write");
  const waits = waitsOf(writes.filter(({ node }) => node === place));
  const requests = requestsOf(operations.filter(({ node }) => node === place));
  return events.map((event) => {
    const { fault, what, begunAt, healedAt, recoveredAt } = event;
    const overlaps = ({ returnedAt, invokedAt }: Span) => returnedAt > begunAt && invokedAt < recoveredAt;
    const meanwhile = writes.filter(overlaps);
    return {
      fault,
      what,
      heldMs: healedAt - begunAt,
      recoveryMs: recoveredAt - healedAt,
      outageMs: longestWait(waits, begunAt, recoveredAt),
      waitedMs: requests
        .filter(overlaps)
        .reduce(
          (most, { invokedAt, returnedAt }) => Math.max(most, returnedAt - invokedAt),
          event.ownWaitMs ?? 0,
        ),
      refused: meanwhile.filter(({ outcome }) => outcome.type === "nothing").length,
      open: meanwhile.filter(({ outcome }) => outcome.type === "open").length,
    };
  });
}

/** A client that pauses longer has put its write aside until the round ends. It is not waiting. */
const REPEAT_WITHIN_MS = 1_000;

/** A write's wait begins with its first attempt, and includes all repeats until it is decided. */
function requestsOf(operations: readonly Operation[]): readonly Span[] {
  const undecided = new Map<string, Span>();
  return operations.map((operation) => {
    if (operation.type === "read") return operation;
    const key = `${operation.client} ${operation.key}`;
    const before = undecided.get(key);
    const isRepeat = before !== undefined && operation.invokedAt - before.returnedAt <= REPEAT_WITHIN_MS;
    const span = { invokedAt: (isRepeat ? before : operation).invokedAt, returnedAt: operation.returnedAt };
    if ("commandIndex" in operation.outcome) undecided.delete(key);
    else undecided.set(key, span);
    return span;
  });
}

/** The gaps between accepted writes. New writes start continuously, so every gap is a wait. */
function waitsOf(writes: readonly Write[]): readonly Wait[] {
  const accepted = writes.filter(({ outcome }) => outcome.type === "accepted");
  const times = accepted.map(({ returnedAt }) => returnedAt).toSorted((a, b) => a - b);
  return times.slice(1).map((to, at) => ({ from: times[at] ?? 0, to }));
}

/** Counts the keys that had an unknown outcome, and those that a retry resolved. */
export function countUnknown(operations: readonly Operation[]): {
  readonly keys: number;
  readonly found: number;
} {
  const open = new Set<string>();
  const decided = new Set<string>();
  for (const operation of operations) {
    if (operation.type !== "write") continue;
    const key = `${operation.client} ${operation.key}`;
    if (operation.outcome.type === "open") open.add(key);
    else if (operation.outcome.type !== "nothing") decided.add(key);
  }
  return { keys: open.size, found: [...open].filter((key) => decided.has(key)).length };
}
