// A raft-store node whose snapshot has a given size. It adds and removes learners, and watches its memory under load.
import { RaftStore, type StateMachine } from "@quorumbook/raft-store";
import { childOptions } from "../lib/child.ts";
import { closedLoop, type Load } from "../lib/closed-loop.ts";
import type { MemberOptions, StoreStatus } from "../lib/start-store.ts";

export interface SnapshotServerOptions extends MemberOptions {
  readonly commandBytes: number;
  readonly stateBytes: number;
  readonly join?: boolean;
}

export type SnapshotRequest =
  | "status"
  | "snapshot"
  /** Answered once this node has restored a snapshot. */
  | "restored"
  | { readonly add: string; readonly address: string }
  | { readonly remove: string }
  | Load;

/** The answer to a load. */
export interface Loaded {
  readonly perSecond: number;
  /** The highest resident memory. */
  readonly peakBytes: number;
}

const SAMPLE_MS = 20;
const CHUNK = new Uint8Array(64 << 10).fill(1);

const { commandBytes, stateBytes, ...options } = childOptions() as SnapshotServerOptions;

/** It has no state, so all memory is the store's. */
const machine: StateMachine<Uint8Array, undefined> = {
  apply: () => undefined,
  snapshot: () => ({
    async *encode() {
      for (let bytes = 0; bytes < stateBytes; bytes += CHUNK.length) yield CHUNK;
    },
  }),
  async restore(chunks) {
    let bytes = 0;
    for await (const chunk of chunks) bytes += chunk.length;
    if (bytes < stateBytes) throw new Error(`the snapshot has only ${bytes} bytes`);
  },
};

const codec = { encode: (bytes: Uint8Array) => bytes, decode: (bytes: Uint8Array) => bytes };
const store = await RaftStore.open({ ...options, clusterId: "bench", machine, codec });
const restored = new Promise<void>((resolve) => {
  store.on((event) => {
    if (event.type === "fatal") throw event.error;
    if (event.type === "snapshot-restored") resolve();
  });
});

process.on("message", (request: SnapshotRequest) => {
  void answerTo(request).then((answer) => process.send?.(answer ?? null));
});
process.send?.("open");

async function answerTo(request: SnapshotRequest): Promise<unknown> {
  if (request === "status") return { leader: store.status().leader } satisfies StoreStatus;
  if (request === "snapshot") return store.takeSnapshot();
  if (request === "restored") return restored;
  if ("add" in request) return store.addLearner(request.add, request.address);
  if ("remove" in request) return store.removeMember(request.remove);
  return load(request);
}

/** One second at a time, so that the list of latencies does not count as the store's memory. */
async function load({ clients, milliseconds }: Load): Promise<Loaded> {
  const command = new Uint8Array(commandBytes).fill(1);
  const failed = (error: unknown): void => {
    throw error;
  };
  let peakBytes = 0;
  let count = 0;
  const sampling = setInterval(() => (peakBytes = Math.max(peakBytes, process.memoryUsage.rss())), SAMPLE_MS);
  const began = performance.now();
  while (performance.now() - began < milliseconds) {
    const answered = await closedLoop(
      { clients, milliseconds: 1000 },
      () => (applied) => store.submitWith(command, { applied, failed }),
    );
    count += answered.count;
  }
  clearInterval(sampling);
  return { perSecond: (1000 * count) / (performance.now() - began), peakBytes };
}
