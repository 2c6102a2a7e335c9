// `snapshot`: how fast a snapshot travels over a long link, and how much memory a slow follower costs the leader.
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { freePorts } from "@quorumbook/test-support";
import { type Child, ROOMY_HEAP, startChild } from "./lib/child.ts";
import { type Row, rowOf } from "./lib/report.ts";
import { startStore } from "./lib/start-store.ts";
import { type LinkOptions, openFarLink } from "./raft/far-link.ts";
import type { Loaded, SnapshotRequest, SnapshotServerOptions } from "./raft/snapshot-server.ts";

const PROGRAM = join(import.meta.dirname, "raft/snapshot-server.ts");
const RUNS = 5;
const SIZES = { commandBytes: 200, stateBytes: 64e6 };
const FULL_LOAD = { clients: 1000, milliseconds: 60_000 };
/** Long enough for the leader to delete the start of its log. */
const WARM_UP = { ...FULL_LOAD, milliseconds: 20_000 };
const LONG_LINK: LinkOptions = { delayMs: 50 };
/** The snapshot would take longer than the load lasts. */
const NARROW_LINK: LinkOptions = { delayMs: 50, bytesPerSecond: 1e6 };

export async function benchSnapshot(): Promise<Row[]> {
  const folder = await mkdtemp(join(tmpdir(), "quorumbook-bench-snapshot-"));
  const stops: (() => Promise<void>)[] = [];
  try {
    const [leader] = (await startStore(PROGRAM, folder, stops, SIZES)) as [Child];
    const learners = new Learners(leader, folder);
    const fullLoad = (): Promise<Loaded> => ask(leader, FULL_LOAD);
    await ask(leader, WARM_UP);
    const normal = await fullLoad();
    const narrow = await learners.during(NARROW_LINK, fullLoad);
    const long = await learners.during(LONG_LINK, fullLoad);
    await ask(leader, "snapshot");
    const rates: number[] = [];
    for (let run = 0; run < RUNS; run++) rates.push(await learners.during(LONG_LINK, megabytesPerSecond));
    return [
      rowOf("snapshot.mb_per_s", "MB/s", rates),
      ...Object.entries({ normal, narrow, long }).flatMap(([name, { peakBytes, perSecond }]) => [
        rowOf(`snapshot.leader_mb.${name}`, "MB", [peakBytes / 1e6]),
        rowOf(`snapshot.writes_per_s.${name}`, "writes/s", [perSecond]),
      ]),
    ];
  } finally {
    for (const stop of stops) await stop();
    await rm(folder, { recursive: true, force: true });
  }
}

async function megabytesPerSecond(learner: Child, addedAtMs: number): Promise<number> {
  await ask(learner, "restored");
  return SIZES.stateBytes / 1000 / (performance.now() - addedAtMs);
}

/** Adds empty learners to the cluster, one at a time. */
class Learners {
  readonly #leader: Child;
  readonly #folder: string;
  #count = 0;

  constructor(leader: Child, folder: string) {
    this.#leader = leader;
    this.#folder = folder;
  }

  /** Measures something while a new learner is behind such a link. */
  async during<Result>(
    linkOptions: LinkOptions,
    measure: (learner: Child, addedAtMs: number) => Promise<Result>,
  ): Promise<Result> {
    const nodeId = `learner-${++this.#count}`;
    const [port] = (await freePorts(1)) as [number];
    // It lists nobody else. If it dialled first, the leader would learn its address and bypass the link.
    const members = { [nodeId]: `127.0.0.1:${port}` };
    const dataDir = join(this.#folder, nodeId);
    const options: SnapshotServerOptions = { ...SIZES, nodeId, dataDir, members, join: true };
    const learner = startChild(PROGRAM, { options, nodeFlags: ROOMY_HEAP });
    const link = await openFarLink(port, linkOptions);
    try {
      await learner.ready;
      const addedAtMs = performance.now();
      await ask(this.#leader, { add: nodeId, address: link.address });
      const result = await measure(learner, addedAtMs);
      if (link.bytes < SIZES.stateBytes / 2) throw new Error(`only ${link.bytes} bytes used the link`);
      await ask(this.#leader, { remove: nodeId });
      return result;
    } finally {
      link.close();
      await learner.kill();
      await rm(dataDir, { recursive: true, force: true });
    }
  }
}

function ask<Answer>(node: Child, request: SnapshotRequest): Promise<Answer> {
  return node.ask<Answer>(request);
}
