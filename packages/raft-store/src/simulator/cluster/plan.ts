// What a run does to its cluster: every size and probability is itself drawn from the seed ("swarm testing"), so
// that runs differ in kind and not only in detail.
import { below, type Random } from "../../core/random.ts";
import { between, chance, pick } from "./chance.ts";
import { type DiskFaults, HEALTHY_DISK } from "./sim-disk.ts";
import { HEALTHY_LINK, type LinkFaults } from "./sim-network.ts";
import type { PulseFaults } from "./sim-pulses.ts";
import type { TempoPlan } from "./tempo.ts";

/** The faults that the nemesis injects. A plan's weights set how often each is chosen; 0 is never. */
export const FAULTS = [
  /** The process is killed. Its unsynced writes survive in the page cache. */
  "kill",
  /** The machine loses its power. */
  "power-loss",
  /** The process is suspended for a while, or its main thread is busy. */
  "pause",
  /** The node transfers leadership, shuts down and restarts. */
  "graceful-restart",
  /** One node can neither send nor receive. */
  "isolate",
  /** One node can send but not receive. */
  "deaf",
  /** One node can receive but not send. */
  "mute",
  /** The cluster is partitioned in two. */
  "split",
  /** One link is cut. Both ends still reach the other nodes. */
  "cut-link",
  /** A connection breaks, losing the frames in flight. */
  "reset",
  /** The links of a node, or one of them, are cut and healed again and again. */
  "flap",
  /** A voter is demoted to a learner, or a learner promoted; the leader itself, too. */
  "membership",
  /** Leadership is handed over. */
  "transfer",
  /** A member is removed, and comes back later with the data it has. */
  "remove",
  /** A new machine takes a member's place. */
  "replace",
  /** Like `replace`, while a third node is down. That node returns with an outdated configuration. */
  "replace-while-away",
  /** A member changes its address; the others' options stay the same. */
  "move",
  /** All members change their addresses. */
  "move-all",
  /** A machine's disk is lost, and it comes back empty under its old id, until a new machine takes its place. */
  "wipe",
  /** A bit flips on the disk of a machine that is down. */
  "rot",
  /** A snapshot is taken now. */
  "snapshot",
  /** A machine's clock runs at another rate, or its wall clock jumps. */
  "clock",
  /** Syncs of one disk take very long. */
  "disk-stall",
  /** A sync of one disk fails. */
  "disk-error",
  /** One disk is full. */
  "disk-full",
  /** One or two disks have less room than the nodes want to keep free. */
  "disk-low",
  /** A disk is rolled back, at a moment when the others have all the entries that it loses. */
  "older-disk",
  /** A bit flips in a machine's memory, so that its digest differs. */
  "diverge",
  /** The leader dies, and another member is removed as soon as there is a new one. */
  "remove-after-election",
  /** The machine's version is raised. */
  "raise-version",
] as const;

export type Fault = (typeof FAULTS)[number];

export interface Plan {
  readonly nodes: number;
  readonly clients: number;
  /** The length of the fault phase, in virtual time. */
  readonly troubledMs: number;
  /** The tick length. A heartbeat interval is 3 ticks, the election time-out 15. */
  readonly tickMs: number;
  readonly tempo: TempoPlan;
  /** Mean time between a client's operations, and between faults, while the run is busy. */
  readonly thinkMs: number;
  readonly calmMs: number;
  readonly readProbability: number;
  /** Bytes that a command is padded with, at most. */
  readonly paddingMax: number;
  readonly preVote: boolean;
  readonly checkQuorum: boolean;
  /** Options differ between nodes, and from one start of a node to the next. */
  readonly mixed: boolean;
  /** Padding added to every snapshot. */
  readonly ballastBytes: number;
  readonly snapshotAfterBytes: number;
  readonly trailingLogBytes: number;
  readonly segmentBytes: number;
  readonly appendBytesMax: number;
  readonly pipelineMessagesMax: number;
  readonly uncommittedBytesMax: number;
  readonly link: LinkFaults;
  readonly disk: DiskFaults;
  readonly weights: ReadonlyMap<Fault, number>;
  /** The probability that a fault targets the leader rather than a random node. */
  readonly aimAtLeader: number;
  /** The maximum number of operations that a client starts at once. Simultaneous writes form one run in the log. */
  readonly burstMax: number;
  readonly leaseReads: boolean;
  /**
   * How the cluster starts. `all` and `majority` are the option `begin`. With a `wrong-list`, one node has other first
   * members until its list is corrected.
   */
  readonly start: "all" | "majority" | "wrong-list";
  /** Undefined if the nodes send no pulses. */
  readonly pulses: PulseFaults | undefined;
  /** After the faults are healed, these disks become slow, and the cluster must still serve. */
  readonly slowDisks?: "all" | "leader";
}

export function drawPlan(random: Random): Plan {
  /** 0 in half of the runs, so that a run has only some kinds of fault, but plenty of each. */
  const sometimes = (max: number): number => (chance(random, 0.5) ? 0 : between(random, 0, max));
  const slowNet = chance(random, 0.2);
  return {
    nodes: chance(random, 0.2) ? 5 : 3,
    clients: 2 + below(random, 4),
    troubledMs: between(random, 60_000, 66_000),
    tickMs: pick(random, [15, 25, 40]),
    tempo: {
      busyMs: between(random, 500, 2500),
      quietMs: between(random, 4000, 16_000),
      slowdown: between(random, 10, 40),
    },
    thinkMs: between(random, 10, 80),
    calmMs: between(random, 80, 700),
    readProbability: between(random, 0, 0.6),
    paddingMax: pick(random, [0, 0, 40, 700]),
    preVote: chance(random, 0.85),
    checkQuorum: chance(random, 0.85),
    mixed: chance(random, 0.4),
    ballastBytes: pick(random, [0, 0, 0, 20_000, 200_000]),
    snapshotAfterBytes: pick(random, [600, 2500, 10_000, 1 << 20]),
    trailingLogBytes: pick(random, [1, 500, 4000]),
    segmentBytes: pick(random, [4096, 16_384, 1 << 16]),
    appendBytesMax: pick(random, [1, 200, 2000, 1 << 20]),
    pipelineMessagesMax: pick(random, [1, 3, 64]),
    uncommittedBytesMax: pick(random, [600, 1 << 20, 1 << 20]),
    link: {
      ...HEALTHY_LINK,
      latencyMsMin: between(random, 0.05, 1),
      latencyMsMax: between(random, 1, slowNet ? 60 : 8),
      slowProbability: sometimes(0.05),
      slowMs: between(random, 20, chance(random, 0.3) ? 1500 : 400),
      lossProbability: sometimes(0.1),
      duplicateProbability: sometimes(0.1),
      reorderProbability: sometimes(0.2),
      lateProbability: sometimes(0.06),
    },
    disk: {
      ...HEALTHY_DISK,
      syncMsMax: between(random, 0.3, chance(random, 0.3) ? 40 : 5),
      stallProbability: sometimes(0.01),
      stallMs: between(random, 50, 900),
      tearProbability: sometimes(0.5),
    },
    weights: new Map(FAULTS.map((fault) => [fault, chance(random, 0.5) ? 0 : below(random, 10)])),
    aimAtLeader: between(random, 0, 1),
    burstMax: pick(random, [1, 3, 12]),
    leaseReads: chance(random, 0.25),
    start: pick(random, ["all", "all", "majority", "majority", "wrong-list"] as const),
    pulses: chance(random, 0.5)
      ? undefined
      : { lossProbability: sometimes(0.3), lateProbability: sometimes(0.1), lieProbability: sometimes(0.02) },
  };
}
