// A focus replaces parts of a drawn plan, so that a situation which is rare in ordinary runs happens in most.
import type { Plan, Fault } from "./plan.ts";
import { HEALTHY_DISK } from "./sim-disk.ts";
import { HEALTHY_LINK } from "./sim-network.ts";

const QUICK = {
  nodes: 3,
  tickMs: 15,
  calmMs: 300,
  start: "majority",
  leaseReads: false,
  pulses: undefined,
  mixed: false,
  ballastBytes: 0,
  paddingMax: 0,
  uncommittedBytesMax: 1 << 20,
  link: HEALTHY_LINK,
  disk: HEALTHY_DISK,
} satisfies Partial<Plan>;
const IDLE = { ...QUICK, clients: 1, thinkMs: 300, burstMax: 1 };
const CALM = { ...IDLE, troubledMs: 2000, preVote: true, snapshotAfterBytes: 1 << 20, weights: only() };
const UNRELIABLE = {
  ...HEALTHY_LINK,
  latencyMsMax: 8,
  lossProbability: 0.1,
  duplicateProbability: 0.1,
  reorderProbability: 0.2,
  lateProbability: 0.1,
};
const DEPOSED = { ...QUICK, aimAtLeader: 0.8, checkQuorum: false, thinkMs: 80, link: UNRELIABLE };

/** A situation that a run can concentrate on. */
export type Focus =
  | "elections"
  | "conflicts"
  | "snapshots"
  | "runs"
  | "crashes"
  | "compactions"
  | "lost-answers"
  | "absences"
  | "members"
  | "leases"
  | "pulses"
  | "restarts"
  | "disks"
  | "slow-disks"
  | "slow-leader";

export const FOCUSES: Readonly<Record<Focus, Partial<Plan>>> = {
  /** Votes arrive terms later. */
  elections: {
    ...IDLE,
    preVote: false,
    aimAtLeader: 1,
    link: { ...UNRELIABLE, lateProbability: 0.6 },
    weights: only("kill", "isolate"),
  },
  /** Deposed leaders have entries that are overwritten. */
  conflicts: {
    ...DEPOSED,
    appendBytesMax: 1,
    snapshotAfterBytes: 1 << 20,
    disk: { ...HEALTHY_DISK, syncMsMax: 40, stallMs: 600 },
    weights: only("isolate", "deaf", "mute", "disk-stall", "transfer"),
  },
  /** Followers receive snapshots that overlap their logs. */
  snapshots: {
    ...DEPOSED,
    burstMax: 12,
    readProbability: 0,
    snapshotAfterBytes: 100,
    trailingLogBytes: 1,
    weights: only("isolate", "mute", "cut-link", "power-loss"),
  },
  /** A deposed leader has sent only a part of a run. */
  runs: {
    ...DEPOSED,
    burstMax: 12,
    readProbability: 0,
    appendBytesMax: 1,
    pipelineMessagesMax: 1,
    snapshotAfterBytes: 1 << 20,
    weights: only("isolate"),
  },
  /** The power fails during slow writes. */
  crashes: {
    ...IDLE,
    preVote: false,
    disk: { ...HEALTHY_DISK, stallProbability: 0.1, stallMs: 300 },
    weights: only("power-loss", "transfer"),
  },
  /** The power fails while snapshots are written. */
  compactions: {
    ...QUICK,
    thinkMs: 80,
    paddingMax: 700,
    segmentBytes: 4096,
    snapshotAfterBytes: 10_000,
    disk: { ...HEALTHY_DISK, syncMsMax: 40 },
    weights: only("power-loss"),
  },
  /** A follower is sent a snapshot of entries that it has, because its answers were lost. */
  "lost-answers": {
    ...IDLE,
    clients: 3,
    thinkMs: 100,
    burstMax: 3,
    readProbability: 0,
    calmMs: 60,
    aimAtLeader: 0,
    snapshotAfterBytes: 50,
    trailingLogBytes: 1,
    pipelineMessagesMax: 64,
    appendBytesMax: 1 << 20,
    link: { ...HEALTHY_LINK, latencyMsMin: 10, latencyMsMax: 50 },
    weights: only("reset"),
  },
  /** Members return to a cluster of nodes that they do not know. */
  absences: { ...IDLE, aimAtLeader: 1, weights: only("replace-while-away") },
  /** Members change while leaders do. */
  members: {
    ...IDLE,
    nodes: 5,
    calmMs: 150,
    checkQuorum: false,
    aimAtLeader: 0.6,
    weights: only("membership", "isolate", "remove-after-election", "replace-while-away"),
  },
  /** Leases depend on members with different time-outs. */
  leases: {
    ...IDLE,
    tickMs: 40,
    leaseReads: true,
    mixed: true,
    link: UNRELIABLE,
    weights: only("cut-link", "deaf", "isolate", "move", "transfer"),
  },
  /** Leaders fail in silence or are only busy, while pulses are lost, late and lying. */
  pulses: {
    ...IDLE,
    tickMs: 40,
    calmMs: 1500,
    preVote: true,
    aimAtLeader: 0.8,
    pulses: { lossProbability: 0.05, lateProbability: 0.02, lieProbability: 0.003 },
    weights: only("power-loss", "pause", "isolate", "mute", "cut-link"),
  },
  /** All members restart with other time-outs while their promises last. */
  restarts: { ...IDLE, calmMs: 700, leaseReads: true, mixed: true, preVote: true, weights: only("move-all") },
  /** Disks are lost, damaged and short of room. */
  disks: { ...IDLE, thinkMs: 60, aimAtLeader: 0, weights: only("wipe", "rot", "disk-low", "older-disk") },
  /** All nodes share a disk whose syncs outlast the election time-out. */
  "slow-disks": { ...CALM, slowDisks: "all" },
  /** Only the leader's disk is slow. */
  "slow-leader": { ...CALM, slowDisks: "leader" },
};

/** Every focus, by name. */
export const FOCUS_NAMES = Object.keys(FOCUSES) as readonly Focus[];

function only(...faults: Fault[]): Plan["weights"] {
  return new Map(faults.map((fault) => [fault, 1]));
}
