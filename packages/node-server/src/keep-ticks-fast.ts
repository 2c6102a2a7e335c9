// Works around a trap in V8 that costs a node 4 % of its bets over HTTP. A collection that finds none of the records of
// `process.nextTick` alive, as during a restore, forgets their shape. V8 then makes each later record the slow way.
import { executionAsyncResource } from "node:async_hooks";

const held = new Set<object>();

/** Keeps one such record alive for good. Call it at the start of the process. */
export function keepTicksFast(): void {
  process.nextTick(() => held.add(executionAsyncResource()));
}
