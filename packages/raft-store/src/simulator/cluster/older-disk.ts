// A member returns with an older disk. No Raft survives that if the disk forgets a vote, or an entry that a majority needs.
// So the disk is put back only if its term is still the same and all other members have every entry that it forgets.
import type { CoreView } from "../../core/invariants.ts";
import type { Fleet } from "./fleet.ts";
import type { SimNode } from "./sim-node.ts";

const POWER_LOSS = { powerLoss: true, silently: false };

/** @param wait lets some time pass; false if the faults have ended meanwhile */
export async function rollBackDisk(
  victim: SimNode,
  fleet: Fleet,
  wait: () => Promise<boolean>,
): Promise<void> {
  const { disk, observer, trace, plan } = victim.options;
  const before = settledView(victim);
  // An older disk would also forget promises, and the incarnations that were met.
  if (before === undefined || plan.leaseReads || !observer.cluster.isBound) return;
  victim.kill(POWER_LOSS);
  const putBack = disk.backUp();
  victim.start();
  if (!(await wait())) return;
  const last = settledView(victim);
  if (last?.currentTerm !== before.currentTerm || last.votedFor !== before.votedFor) return;
  victim.kill(POWER_LOSS);
  victim.held = true;
  if ((await wait()) && fleet.nodes.every((node) => node === victim || covers(node, last))) {
    putBack();
    observer.wiped(victim.id);
    trace.tally("older disk brought back");
  }
  victim.held = false;
  victim.start();
}

/** The state of a follower that has an entry of its leader on disk. */
function settledView({ process }: SimNode): CoreView | undefined {
  const core = process?.raft.core;
  const view = core?.view();
  return view?.role === "follower" && core?.log.termAt(view.durableIndex) === view.currentTerm
    ? view
    : undefined;
}

function covers({ process }: SimNode, { currentTerm, lastIndex }: CoreView): boolean {
  const view = process?.raft.core.view();
  return view?.currentTerm === currentTerm && view.deliveredIndex >= lastIndex;
}
