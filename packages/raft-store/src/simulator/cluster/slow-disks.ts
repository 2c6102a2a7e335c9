// Liveness with disks that stay slow. Other faults are healed before the cluster must serve, but this one is not.
import type { Random } from "../../core/random.ts";
import { between } from "./chance.ts";
import { LivenessViolation, type RecoveryContext } from "./recovery.ts";
import type { SimNode } from "./sim-node.ts";

/** An election and a commit take three syncs. This leaves room for queues, a restart and split votes. */
const SYNCS_MAX = 30;

/** Slows the disks of a healthy cluster, checks that it serves, and heals them. */
export async function checkSlowDisks(context: RecoveryContext, random: Random): Promise<void> {
  const { plan, fleet, time, workload, observer } = context;
  const timeoutMs = 15 * plan.tickMs;
  const slowMs = between(random, 1.2, 5) * timeoutMs;
  const stallMs = 8 * timeoutMs;
  const expect = async (what: string, holds: () => boolean): Promise<void> => {
    if (!(await context.until(time.now + SYNCS_MAX * slowMs, holds))) throw new LivenessViolation(what);
  };
  const expectCommit = (when: string): Promise<void> => {
    const before = observer.commands.length;
    for (const node of fleet.nodes)
      workload.serveAt(node).catch((error: unknown) => observer.violated(error as Error));
    return expect(`nothing is committed ${when}`, () => observer.commands.length > before);
  };
  const term = (): number => fleet.leader?.process?.raft.status().term ?? 0;
  const [leader, firstTerm] = [fleet.leader as SimNode, term()];

  if (plan.slowDisks === "leader") {
    setSyncs([leader], stallMs);
    await expectCommit("while the leader's disk is slow");
    await expect(
      "a leader whose disk alone is slow is not replaced",
      () => term() > firstTerm && !leader.leads,
    );
  } else {
    setSyncs(fleet.nodes, stallMs);
    await expectCommit("after a stall of all disks");
    if (term() !== firstTerm) throw new LivenessViolation("a stall of all disks has deposed the leader");
    setSyncs(fleet.nodes, slowMs);
    leader.kill({ powerLoss: false, silently: false });
    await expect("no leader is elected on slow disks", () => term() > firstTerm);
    await expectCommit("on slow disks");
  }
  for (const { options } of fleet.nodes) Object.assign(options.disk.faults, plan.disk);
  await context.until(time.now + 2 * stallMs, () => false);
}

function setSyncs(nodes: readonly SimNode[], ms: number): void {
  for (const { options } of nodes) Object.assign(options.disk.faults, { syncMsMin: ms, syncMsMax: 1.2 * ms });
}
