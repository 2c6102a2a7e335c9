// Checks both sides of a lease: voters keep their promises, and leaders rely on nothing else.
import type { Effects, Input } from "../../core/effects.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import { check } from "./cluster-log.ts";

/** What one data directory has promised and was promised, over all its processes. */
export class LeaseChecks {
  readonly #node: string;
  /** In simulator time, without clock drift. */
  #promisedUntilMs = 0;
  #longestPromiseMs = 0;

  constructor(node: string) {
    this.#node = node;
  }

  stepped(core: RaftCore, input: Input, effects: Effects, trueMs: number): void {
    if (input.type === "readIndex" && effects.reads.some(({ outcome }) => outcome === "ready"))
      this.#checkRead(core, input.monotonicMs ?? 0);
    // A completed write releases messages that were decided earlier.
    if (input.type === "persisted") return;
    if (input.type === "message" && input.message.type === "AppendEntriesReply")
      this.#longestPromiseMs = Math.max(this.#longestPromiseMs, input.message.promisedMs);
    for (const { message } of effects.send) {
      if (input.type === "message" && message.type === "AppendEntriesReply" && message.success)
        this.#promisedUntilMs = Math.max(this.#promisedUntilMs, trueMs + message.promisedMs);
      if (message.type === "PreVote" || (message.type === "PreVoteReply" && message.granted))
        check(trueMs >= this.#promisedUntilMs, `${this.#node} offers its vote before its promise ends`);
    }
  }

  /** A read was answered without a round of messages. */
  #checkRead(core: RaftCore, nowMs: number): void {
    if (core.status().members.filter(({ voter }) => voter).length === 1) return;
    const leftMs = core.leaseEnd - nowMs;
    check(leftMs > 0, `${this.#node} answers a read without a round and without a lease`);
    check(leftMs <= this.#longestPromiseMs, `${this.#node} has a longer lease than any voter has promised`);
  }
}
