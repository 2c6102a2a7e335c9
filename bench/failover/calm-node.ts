// One member of a cluster in calm.ts. It has the tuning of a game node, and writes a little while it leads.
import type * as Library from "@quorumbook/raft-store";

export interface CalmNodeOptions {
  /** What to import raft-store from. */
  readonly library: string;
  readonly nodeId: string;
  readonly members: Readonly<Record<string, string>>;
  readonly dataDir: string;
  readonly hasLongTurns: boolean;
}

const WRITE_EVERY_MS = 200;
const TURN_MS = 400;
const TURN_EVERY_MS = 5_000;

const { library, hasLongTurns, ...member } = JSON.parse(process.argv[2] ?? "") as CalmNodeOptions;
const { RaftStore } = (await import(library)) as typeof Library;
const store = await RaftStore.open<number, void>({
  ...member,
  clusterId: "calm",
  secret: "the secret of a benchmark, which protects nothing",
  tls: false,
  tickMs: 20,
  heartbeatMs: 100,
  lostLeaderMs: 0,
  machine: {
    apply: () => undefined,
    snapshot: () => ({ encode: async function* () {} }),
    restore: async () => undefined,
  },
});
store.on("warning", () => undefined);
const leads = (): boolean => store.status().role === "leader";
// A write fails if its leader is replaced, which the term shows.
setInterval(() => leads() && void store.submit(1).catch(() => undefined), WRITE_EVERY_MS);
if (hasLongTurns) {
  const never = new Int32Array(new SharedArrayBuffer(4));
  setInterval(() => leads() && Atomics.wait(never, 0, 0, TURN_MS), TURN_EVERY_MS);
}
process.on("message", () => process.send?.(store.status()));
process.on("disconnect", () => process.exit());
