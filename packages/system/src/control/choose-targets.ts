// Which servers of this machine the words of `quorumbook cluster` mean.
import { confirmOwnNode, otherMember } from "./other-members.ts";
import { isClusterFolder, readMarker } from "../data-folder/data-folder.ts";
import { CommandError } from "../lib/command-error.ts";
import { until } from "../lib/until.ts";
import { hasLeader, OwnNode } from "../supervisor/own-node.ts";
import type { NodeAction, NodeReport, ProcessReport } from "../supervisor/supervisor.ts";
import type { ControlClient } from "./control-client.ts";
import { leaderOf } from "./node-status.ts";

/** How long to wait for an election when the target is `leader`. */
const LEADER_MS = 15_000;

export type Target = ProcessReport & Pick<NodeReport, "nodeId">;

interface Request {
  readonly dataDir: string;
  readonly action: NodeAction;
  readonly targets: readonly string[];
}

/** Checks all names before any server is touched. @throws CommandError if one is unknown, or on another machine */
export async function chooseTargets(
  control: ControlClient,
  { dataDir, action, targets }: Request,
): Promise<Target[]> {
  const { nodes, processes, peers } = await control.report();
  const servers: readonly Target[] = [...nodes, ...processes.filter(({ name }) => name.startsWith("nats"))];
  const machine = isClusterFolder(dataDir) ? nodes[0] : undefined;
  const ownNode = ownNodeOf(dataDir, machine);
  // A running node also knows the learners.
  const known = ((await ownNode?.members())?.members ?? []).map(
    ({ nodeId, address }) => [nodeId, address] as const,
  );

  const leaderId = async (): Promise<string> => {
    if (machine === undefined) return await findLeader(control);
    if (ownNode === undefined)
      throw new CommandError(
        `${machine.nodeId} is not running, so this machine does not know the leader. On another machine, run: quorumbook status`,
      );
    const leader = await until(async () => {
      const view = await ownNode.members();
      return view !== undefined && hasLeader(view) && view.leader;
    }, LEADER_MS);
    if (leader) return leader;
    throw new CommandError(`${machine.nodeId} has found no leader within ${LEADER_MS / 1000} s`);
  };
  const serverOf = async (target: string): Promise<Target> => {
    const id = target === "leader" ? await leaderId() : target;
    const member = servers.find(({ name, nodeId = name }) => nodeId === id);
    if (member !== undefined) return member;
    const inFolder = servers.find(({ name }) => name === target);
    const other = otherMember({ ...peers, ...Object.fromEntries(known) }, id);
    if (other !== undefined)
      await confirmOwnNode(other, inFolder?.nodeId, { command: `cluster ${action}`, verb: action });
    if (inFolder !== undefined) return inFolder;
    const ids = servers.map(({ name, nodeId = name }) => nodeId).join(", ");
    throw new CommandError(`there is no node ${id}; ${machine ? "this machine has" : "there are"} ${ids}`);
  };

  const chosen: Target[] = [];
  for (const target of new Set(targets))
    chosen.push(...(target === "all" ? nodes : [await serverOf(target)]));
  return [...new Set(chosen)];
}

function ownNodeOf(dataDir: string, node: NodeReport | undefined): OwnNode | undefined {
  const marker = readMarker(dataDir);
  return marker && node?.state === "up" ? new OwnNode(node.httpPort, marker.clusterSecret) : undefined;
}

/** The id of the leader among this machine's nodes; waits out an election. */
export async function findLeader(control: ControlClient): Promise<string> {
  const leader = await until(async () => leaderOf(await control.statuses())?.nodeId, LEADER_MS);
  if (leader === undefined) throw new CommandError(`there was no leader within ${LEADER_MS / 1000} s`);
  return leader;
}
