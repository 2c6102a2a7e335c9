// A raft-store node with clients in its process. It answers "status" with the leader's id, and a load with its results.
import type * as Library from "@quorumbook/raft-store";
import { childOptions } from "../lib/child.ts";
import { type Answered, closedLoop, type Load } from "../lib/closed-loop.ts";
import type { MemberOptions, StoreStatus } from "../lib/start-store.ts";
import { Level } from "level";

type StoreOptions = MemberOptions & {
  readonly commandBytes: number;
  readonly inLevel?: true;
  /** The file of another release's raft-store. */
  readonly library?: string;
};
type StoreRequest = "status" | Load;

/** A trivial state machine, so that the bench measures only the store. */
class Counter implements Library.StateMachine<Uint8Array, number> {
  #count = 0;

  apply(): number {
    this.#count += 1;
    return this.#count;
  }

  snapshot(): { encode(): AsyncIterable<Uint8Array> } {
    const bytes = new Uint8Array(Float64Array.of(this.#count).buffer);
    return {
      async *encode() {
        yield bytes;
      },
    };
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const bytes = Buffer.concat(await Array.fromAsync(chunks));
    this.#count = bytes.readDoubleLE();
  }
}

const {
  commandBytes,
  inLevel,
  library = "@quorumbook/raft-store",
  ...options
} = childOptions() as StoreOptions;
const { RaftStore } = (await import(library)) as typeof Library;
const bytesAsTheyAre = { encode: (bytes: Uint8Array) => bytes, decode: (bytes: Uint8Array) => bytes };
const store = await RaftStore.open({
  ...options,
  ...(inLevel && { level: new Level(`${options.dataDir}.level`) }),
  clusterId: "bench",
  machine: new Counter(),
  codec: bytesAsTheyAre,
});
store.on((event) => {
  if (event.type === "fatal") throw event.error;
});

process.on("message", (request: StoreRequest) => {
  if (request === "status") process.send?.({ leader: store.status().leader } satisfies StoreStatus);
  else void load(request).then((answered) => process.send?.(answered));
});
process.send?.("open");

function load(request: Load): Promise<Answered> {
  const failed = (error: unknown): void => {
    throw error;
  };
  return closedLoop(request, () => {
    const command = new Uint8Array(commandBytes).fill(1);
    return (applied) => store.submitWith(command, { applied, failed });
  });
}
