// A focus replaces parts of a drawn plan, so that a situation which is rare in ordinary runs happens in most.
import type { Plan, Trouble } from "./plan.ts";
import { HEALTHY_DISK } from "./sim-disk.ts";
import { HEALTHY_LINK } from "./sim-network.ts";

const QUICK = {
  nodes: 3,
  tickMs: 15,
  calmMs: 300,
  start: "majority",
  leaseReads: false,
  mixed: false,
  ballastBytes: 0,
  paddingMax: 0,
  uncommittedBytesMax: 1 << 20,
  link: HEALTHY_LINK,
  disk: HEALTHY_DISK,
} satisfies Partial<Plan>;
const IDLE = { ...QUICK, clients: 1, thinkMs: 300, togetherMax: 1 };
const UNRELIABLE = {
  ...HEALTHY_LINK,
  latencyMsMax: 8,
  lossProbability: 0.1,
  duplicateProbability: 0.1,
  reorderProbability: 0.2,
  lateProbability: 0.1,
};
const DEPOSED = { ...QUICK, aimAtLeader: 0.8, checkQuorum: false, thinkMs: 80, link: UNRELIABLE };

export const FOCUSES = {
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
  /** Snapshots meet logs that reach as far. */
  snapshots: {
    ...DEPOSED,
    togetherMax: 12,
    readProbability: 0,
    snapshotAfterBytes: 100,
    trailingLogBytes: 1,
    weights: only("isolate", "mute", "cut-link", "power-loss"),
  },
  /** Members change while leaders do. */
  members: {
    ...IDLE,
    nodes: 5,
    calmMs: 150,
    checkQuorum: false,
    aimAtLeader: 0.6,
    weights: only("membership", "isolate", "remove-after-election", "replace-while-away"),
  },
  /** Leases rest on members with different time-outs, which restart. */
  leases: {
    ...IDLE,
    tickMs: 40,
    leaseReads: true,
    mixed: true,
    link: UNRELIABLE,
    weights: only("cut-link", "deaf", "isolate", "move", "transfer"),
  },
  /** Disks are lost, damaged and short of room. */
  disks: { ...IDLE, thinkMs: 60, aimAtLeader: 0, weights: only("wipe", "rot", "disk-low", "older-disk") },
} satisfies Record<string, Partial<Plan>>;

function only(...troubles: Trouble[]): Plan["weights"] {
  return new Map(troubles.map((trouble) => [trouble, 1]));
}
