// Three processes on loopback under load, and what is done to them: kill -9, SIGSTOP, all at once. Writes must continue
// after each fault. At the end every ledger is compared with the acknowledgements.
import { type Audit, audit } from "../integration/audit.ts";
import { Cluster } from "../integration/cluster.ts";
import { Writers } from "../integration/writers.ts";

export type Fault = "kill-leader" | "kill-follower" | "stop-leader" | "kill-all";

/** Leader and followers in turn, and now and then something worse. */
const ROUND: readonly Fault[] = [
  "kill-leader",
  "kill-follower",
  "kill-leader",
  "kill-follower",
  "stop-leader",
  "kill-leader",
  "kill-follower",
  "kill-all",
];
const CLIENTS = 12;
const PAD_BYTES = 100;
/** Writes between a fault and the node's return, and from then until the next fault. */
const WRITES_AFTER_FAULT = 200;
const WRITES_BEFORE_FAULT = 300;
/** Far beyond any time-out: a longer outage counts as permanent. */
const STUCK_MS = 60_000;
const STOPPED_MS = 5_000;

export interface FaultReport {
  readonly acknowledged: number;
  readonly unknown: number;
  /** For each kind of fault: the longest time without an acknowledged write, in milliseconds. */
  readonly outagesMs: ReadonlyMap<Fault, readonly number[]>;
  readonly audit: Audit;
}

export async function runFaults(forMs: number, tell: (line: string) => void): Promise<FaultReport> {
  // Small files and snapshots often, so that kills fall into every kind of write.
  const cluster = await Cluster.start({
    snapshotAfterBytes: 4 << 20,
    trailingLogBytes: 1 << 20,
    segmentBytes: 1 << 20,
  });
  const outagesMs = new Map<Fault, number[]>();
  try {
    const writers = new Writers(cluster, CLIENTS, PAD_BYTES);
    const until = performance.now() + forMs;
    for (let i = 0; performance.now() < until; i++) {
      const fault = ROUND[i % ROUND.length] as Fault;
      await inTime(writers.progress(WRITES_BEFORE_FAULT), `writes before ${fault}`);
      writers.takeLongestGapMs();
      const outageMs = await inTime(inject(cluster, writers, fault), fault);
      const known = outagesMs.get(fault) ?? [];
      outagesMs.set(fault, known);
      known.push(outageMs);
      tell(
        `${fault}: ${outageMs.toFixed(0)} ms without a write, ${writers.acknowledged.size} acknowledged so far`,
      );
    }
    await inTime(writers.progress(WRITES_BEFORE_FAULT), "the last writes");
    await writers.stop();
    return {
      acknowledged: writers.acknowledged.size,
      unknown: writers.unknown.size,
      outagesMs,
      audit: await audit(cluster, writers),
    };
  } finally {
    await cluster.stop();
  }
}

/** Causes the fault, checks that writes continue, and restores the node. Returns how long no write was acknowledged. */
async function inject(cluster: Cluster, writers: Writers, fault: Fault): Promise<number> {
  const ids = [...cluster.nodes.keys()];
  const leader = await cluster.leader();
  if (fault === "kill-all") {
    await Promise.all(ids.map((id) => cluster.kill(id)));
    await Promise.all(ids.map((id) => cluster.startNode(id)));
    await writers.progress(WRITES_AFTER_FAULT);
    return writers.takeLongestGapMs();
  }
  if (fault === "stop-leader") {
    cluster.node(leader).signal("SIGSTOP");
    const recover = new Promise((resolve) => setTimeout(resolve, STOPPED_MS));
    await cluster.leader(ids.filter((id) => id !== leader));
    await recover;
    const outageMs = writers.takeLongestGapMs();
    cluster.node(leader).signal("SIGCONT");
    await writers.progress(WRITES_AFTER_FAULT);
    return outageMs;
  }
  const followers = ids.filter((id) => id !== leader);
  const hit = fault === "kill-leader" ? leader : (followers[writers.acknowledged.size % 2] as string);
  await cluster.kill(hit);
  await writers.progress(WRITES_AFTER_FAULT);
  const outageMs = writers.takeLongestGapMs();
  await cluster.startNode(hit);
  return outageMs;
}

async function inTime<T>(wait: Promise<T>, what: string): Promise<T> {
  let timer: NodeJS.Timeout | undefined;
  const stuck = new Promise<never>((_, reject) => {
    timer = setTimeout(() => reject(new Error(`stuck for ${STUCK_MS / 1000} s: ${what}`)), STUCK_MS);
  });
  try {
    return await Promise.race([wait, stuck]);
  } finally {
    clearTimeout(timer);
  }
}
