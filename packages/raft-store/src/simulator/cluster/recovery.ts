// The liveness check at the end of a run: after all faults are healed, the cluster must recover within a bound.
import { majority } from "../../core/quorum.ts";
import type { RaftCore } from "../../core/raft-core.ts";
import type { Fleet } from "./fleet.ts";
import type { History } from "./history.ts";
import { HEALED_LATENCY_MS } from "./nemesis.ts";
import type { Observer } from "./observer.ts";
import type { Plan } from "./plan.ts";
import { SIM_ELECTION_TIMEOUT_MS, type SimNode, type SimProcess } from "./sim-node.ts";
import type { VirtualTime } from "./virtual-time.ts";
import type { Workload } from "./workload.ts";

/** A healed cluster has to serve again within this time: five of the longest election time-outs, and the retries of clients. */
const RECOVERY_MS = 5 * SIM_ELECTION_TIMEOUT_MS + 4000;
/** How often stopped nodes are restarted. */
const ROUND_MS = 200;
/** What a command counts in an append, without its padding. */
const COMMAND_BYTES = 100;

export class LivenessViolation extends Error {}

export interface RecoveryContext {
  readonly plan: Plan;
  readonly fleet: Fleet;
  readonly time: VirtualTime;
  readonly workload: Workload;
  readonly history: History;
  readonly observer: Observer;
  /** Runs the simulation until `timeMs` or until `done`; false if it is not done by then. */
  until(timeMs: number, done: () => boolean): Promise<boolean>;
}

/**
 * Waits until all members with intact data follow one leader, and each serves a new write and read. All clients must
 * have an answer, and all machines the same state.
 *
 * @returns those members' processes; none if a majority has lost its data, which Raft cannot survive
 */
export async function recover(context: RecoveryContext): Promise<readonly SimProcess[]> {
  const { plan, fleet, time, workload, history, observer } = context;
  const allowedMs = RECOVERY_MS + catchUpMs(plan, observer.commands.length);
  const deadline = time.now + allowedMs;
  for (let at = 0; at < allowedMs + RECOVERY_MS; at += ROUND_MS) time.after(at, () => supervise(fleet));
  const agreed = await context.until(deadline, () => agree(fleet.required));
  if (!agreed) {
    if (quorumLost(fleet)) return [];
    throw new LivenessViolation("no leader that all members follow, long after all is healed");
  }
  // A pending removal may still be committed. The removed member need not serve.
  const unserved = new Set(fleet.required);
  for (const node of fleet.required) {
    workload
      .serveAt(node)
      .then(() => unserved.delete(node))
      .catch((error: unknown) => observer.violated(error as Error));
  }
  if (!(await context.until(deadline, () => unserved.size === 0))) {
    if (quorumLost(fleet)) return [];
    throw new LivenessViolation("a fresh write or read was not served, long after all is healed");
  }
  if (!(await context.until(deadline, () => history.openOperations === 0))) {
    throw new LivenessViolation("a client was left without any answer");
  }
  if (!(await context.until(deadline + RECOVERY_MS, () => equal(fleet.required)))) {
    throw new LivenessViolation("the machines do not converge");
  }
  return processesOf(fleet.required);
}

/** How long an empty member may need for so many commands. Some plans allow only one entry per round trip. */
function catchUpMs(plan: Plan, commands: number): number {
  const perAppend = Math.max(1, Math.floor(plan.appendBytesMax / (COMMAND_BYTES + plan.paddingMax)));
  const roundTripMs = 2 * HEALED_LATENCY_MS + plan.disk.syncMsMax;
  return (roundTripMs * commands) / (perAppend * plan.pipelineMessagesMax);
}

/** Restarts stopped nodes, because a pending sync may still fail. Retires nodes whose removal is committed. */
function supervise(fleet: Fleet): void {
  for (const node of fleet.nodes) node.start();
  const status = fleet.leader?.process?.raft.status();
  const core = fleet.leader?.process?.raft.core;
  if (status === undefined || core === undefined) return;
  if (hasPendingChange(core)) return;
  const members = new Set(status.members.map(({ nodeId }) => nodeId));
  for (const node of fleet.nodes.slice()) {
    if (node.lost || !members.has(node.id)) fleet.retire(node);
  }
}

/** Whether the core's log has an uncommitted membership change. */
export function hasPendingChange(core: RaftCore): boolean {
  const { commitIndex, lastIndex } = core.view();
  return core.configurationAt(commitIndex).index !== core.configurationAt(lastIndex).index;
}

function agree(required: readonly SimNode[]): boolean {
  const processes = processesOf(required);
  if (required.length === 0 || processes.length < required.length) return false;
  const leaders = new Set(processes.map(({ raft }) => raft.status().leader));
  return leaders.size === 1 && !leaders.has(null);
}

function equal(required: readonly SimNode[]): boolean {
  return new Set(processesOf(required).map(({ machine }) => machine.image)).size === 1;
}

/** Whether the nodes with intact data are a minority in any configuration that may be in force. */
function quorumLost(fleet: Fleet): boolean {
  const alive = new Map(fleet.nodes.filter((node) => !node.lost).map((node) => [node.id, node]));
  return processesOf([...alive.values()]).some(({ raft }) => {
    const voters = raft.status().members.filter(({ voter }) => voter);
    return voters.filter(({ nodeId }) => alive.has(nodeId)).length < majority(voters.length);
  });
}

function processesOf(nodes: readonly SimNode[]): SimProcess[] {
  return nodes.flatMap((node) => node.process ?? []);
}
