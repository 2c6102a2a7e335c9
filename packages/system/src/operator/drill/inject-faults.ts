// The faults that a drill causes in its temporary book. Each begins with a healthy cluster, and is repaired afterwards.
import { setTimeout as sleep } from "node:timers/promises";
import { hasSignals } from "@quorumbook/raft-store/platform";
import { leaderOf, readNodeStatuses } from "../../control/node-status.ts";
import { until } from "../../lib/until.ts";
import type { NodeAction, Supervisor } from "../../supervisor/supervisor.ts";
import type { DrillOptions } from "./run-drill.ts";

const CALM_MS = 3_000;
/** Longer than any election, and than the time after which peers give up a silent connection. */
const FAULT_MS = 4_000;
/** Generous, because a busy machine is slow to start processes. */
const RECOVERY_MS = 120_000;
/** A node that lacks more entries is still catching up. */
const BEHIND_ENTRIES_MAX = 100;
const LOOK_EVERY_MS = 250;

interface Roles {
  readonly leader: string;
  readonly followers: readonly string[];
}

interface Fault {
  readonly name: string;
  /** Bets must then continue before anything is repaired. */
  readonly keepsQuorum: boolean;
  readonly cause: Step;
  readonly repair: Step;
}

type Step = readonly [words: string, run: () => Promise<unknown>];

export function injectFaults(
  supervisor: Supervisor,
  print: (line: string) => void,
  signal: AbortSignal,
): DrillOptions["faults"] {
  const perform = ([words, run]: Step): Promise<unknown> => {
    signal.throwIfAborted();
    print(`>> ${words}`);
    return run();
  };
  return async (load, onPause) => {
    for (const faultFor of faultsOf(supervisor, signal)) {
      await sleep(CALM_MS, undefined, { signal });
      const { name, keepsQuorum, cause, repair } = faultFor(await healthyRoles(supervisor));
      if (name === "pause-leader" && !hasSignals) {
        print(">> this system cannot freeze a process, so that fault is left out");
        continue;
      }
      const at = new Date().toISOString();
      let [pauseMs, struckAt, hasResumed] = [0, Number.POSITIVE_INFINITY, false];
      load.onAcknowledged = (sentAt, sinceLastMs) => {
        pauseMs = Math.max(pauseMs, sinceLastMs);
        // The response to an earlier bet may have left the node before the fault.
        if (hasResumed || sentAt < struckAt) return;
        hasResumed = true;
        onPause({ fault: name, at, pauseMs });
        print(`>> bets continue after a pause of ${pauseMs} ms`);
      };
      const awaitBets = async (): Promise<void> => {
        if (!(await until(() => hasResumed, RECOVERY_MS)))
          throw new Error(`no bet was acknowledged within ${RECOVERY_MS / 1000} s after ${cause[0]}`);
      };
      await perform(cause);
      struckAt = performance.now();
      await sleep(FAULT_MS, undefined, { signal });
      if (keepsQuorum) await awaitBets();
      else if (hasResumed) throw new Error(`a bet was acknowledged without a quorum, after ${cause[0]}`);
      await perform(repair);
      await awaitBets();
    }
    await sleep(CALM_MS, undefined, { signal });
    const crashed = supervisor.report().processes.filter(({ restarts }) => restarts > 0);
    if (crashed.length > 0)
      throw new Error(`${crashed.map(({ name }) => name).join(", ")} crashed, which was not planned`);
  };
}

function faultsOf(supervisor: Supervisor, signal: AbortSignal): readonly ((roles: Roles) => Fault)[] {
  const act =
    (action: NodeAction, ...nodes: readonly string[]) =>
    () =>
      Promise.all(nodes.map((node) => supervisor.act(action, node)));
  return [
    ({ leader }) => ({
      name: "kill-leader",
      keepsQuorum: true,
      cause: [`killing the leader, ${leader}`, act("kill", leader)],
      repair: [`restarting ${leader}`, act("restart", leader)],
    }),
    ({ leader }) => ({
      name: "pause-leader",
      keepsQuorum: true,
      cause: [`freezing the leader, ${leader}, which closes no connection`, act("pause", leader)],
      repair: [`resuming ${leader}`, act("resume", leader)],
    }),
    ({ followers }) => ({
      name: "lose-quorum",
      keepsQuorum: false,
      cause: [`killing ${followers.join(" and ")}, which leaves no quorum`, act("kill", ...followers)],
      repair: [`restarting ${followers.join(" and ")}`, act("restart", ...followers)],
    }),
    () => ({
      name: "kill-all",
      keepsQuorum: false,
      cause: ["killing all nodes, the auth server and the gateway at once", () => supervisor.killAll()],
      repair: ["restarting everything", () => supervisor.start(signal)],
    }),
  ];
}

async function healthyRoles(supervisor: Supervisor): Promise<Roles> {
  const look = async (): Promise<Roles | false> => {
    const nodes = await readNodeStatuses(supervisor.report().nodes);
    const leader = leaderOf(nodes);
    if (leader === undefined) return false;
    const followers = nodes.filter(
      ({ role, appliedIndex }) =>
        role === "follower" && (appliedIndex ?? 0) >= (leader.appliedIndex ?? 0) - BEHIND_ENTRIES_MAX,
    );
    return (
      followers.length === nodes.length - 1 && {
        leader: leader.nodeId,
        followers: followers.map(({ nodeId }) => nodeId),
      }
    );
  };
  const roles = await until(look, RECOVERY_MS, LOOK_EVERY_MS);
  if (roles === undefined) throw new Error(`the nodes have not recovered within ${RECOVERY_MS / 1000} s`);
  return roles;
}
