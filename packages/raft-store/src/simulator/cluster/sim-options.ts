// The options of one simulated process. In a mixed run they are drawn again at every start.
import { type ResolvedTuning, resolveTuning } from "../../config.ts";
import type { Random } from "../../core/random.ts";
import { chance, pick } from "./chance.ts";
import type { Plan } from "./plan.ts";

/** How far clocks may drift in a run with leases. */
export const SIM_CLOCK_DRIFT = 0.1;
/** Far more than a run writes, so that a disk with less room does not fill up. */
export const SIM_LOW_SPACE_BYTES = 1 << 30;
export const SIM_MACHINE_VERSION_MAX = 9;

export function drawTuning(plan: Plan, random: Random): ResolvedTuning {
  const differs = (): boolean => plan.mixed && chance(random, 0.3);
  const leaseReads = plan.leaseReads && !differs();
  return resolveTuning({
    tickMs: plan.tickMs,
    heartbeatMs: 3 * plan.tickMs,
    electionTimeoutMs: (plan.mixed ? pick(random, [10, 15, 30]) : 15) * plan.tickMs,
    // Runs with the shortest tick cover the election without time slots.
    lostLeaderMs: plan.tickMs < 20 ? 0 : 20,
    timeoutMs: 2000,
    // A list can be corrected only while the term is 0, and only PreVote keeps it there.
    preVote: plan.start === "wrong-list" || plan.preVote !== differs(),
    checkQuorum: leaseReads || plan.checkQuorum !== differs(),
    leaseReads,
    pulses: plan.pulses !== undefined && !differs(),
    maxClockDriftPpm: SIM_CLOCK_DRIFT * 1e6,
    lowSpaceBytes: (plan.weights.get("disk-low") ?? 0) === 0 ? 0 : SIM_LOW_SPACE_BYTES,
    snapshotAfterBytes: plan.snapshotAfterBytes,
    snapshotAfterShare: 0,
    trailingLogBytes: plan.trailingLogBytes,
    segmentBytes: plan.segmentBytes,
    appendBytesMax: differs() ? 500 : plan.appendBytesMax,
    pipelineMessagesMax: plan.pipelineMessagesMax,
    uncommittedBytesMax: plan.uncommittedBytesMax,
    digestEveryEntries: differs() ? 100 : 50,
  });
}

export function beginsWithAll({ start }: Plan): boolean {
  return start === "all" || start === "wrong-list";
}
