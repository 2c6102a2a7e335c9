import { httpJson } from "../lib/http-json.ts";
import { HOST } from "../config/ports.ts";
import type { NodeReport } from "../supervisor/supervisor.ts";

export type NodeRole = "leader" | "follower" | "candidate" | "learner" | "unknown";

/** One row of `cluster status`: the supervisor's view of a node, and the node's own status. */
export interface NodeStatus {
  readonly nodeId: string;
  /** Null while it is down. */
  readonly pid: number | null;
  /** `unknown` while the node does not answer; the other fields are then null. */
  readonly role: NodeRole;
  readonly term: number | null;
  readonly httpPort: number;
  readonly wsPort: number;
  readonly raftPort: number;
  readonly commitIndex: number | null;
  readonly appliedIndex: number | null;
  readonly digest: { readonly index: number; readonly value: string } | null;
}

/** A node's process, and where it listens. */
type NodeProcess = Pick<NodeReport, "name" | "pid" | "httpPort" | "raftPort" | "nodeId"> &
  Partial<Pick<NodeReport, "state">>;

/** How long a node may take to report its status to a caller that keeps asking. */
const ANSWER_MS = 1_500;

/** The fields of `GET /api/cluster` that are used here. */
interface ClusterView {
  readonly nodeId: string;
  readonly term: number;
  readonly nodes: readonly {
    readonly nodeId: string;
    readonly role: NodeRole;
    readonly commitIndex: number;
    readonly appliedIndex: number;
    readonly digest: { readonly index: number; readonly value: string } | null;
  }[];
}

/** Asks every node at once, so that a silent one does not delay the others. */
export function readNodeStatuses(
  nodes: readonly NodeProcess[],
  hostOf: (nodeId: string) => string = () => HOST,
  timeoutMs = ANSWER_MS,
): Promise<NodeStatus[]> {
  return Promise.all(nodes.map((node) => readNodeStatus(node, hostOf(node.name), timeoutMs)));
}

async function readNodeStatus(node: NodeProcess, host: string, timeoutMs: number): Promise<NodeStatus> {
  const known = {
    nodeId: node.nodeId ?? node.name,
    pid: node.pid,
    httpPort: node.httpPort,
    wsPort: node.httpPort,
    raftPort: node.raftPort,
  };
  const view =
    node.pid === null || node.state === "paused" ? undefined : await readView(node, host, timeoutMs);
  const self = view?.nodes.find((one) => one.nodeId === known.nodeId);
  if (view === undefined || self === undefined) {
    return { ...known, role: "unknown", term: null, commitIndex: null, appliedIndex: null, digest: null };
  }
  return {
    ...known,
    role: self.role,
    term: view.term,
    commitIndex: self.commitIndex,
    appliedIndex: self.appliedIndex,
    digest: self.digest,
  };
}

async function readView(
  node: NodeProcess,
  host: string,
  timeoutMs: number,
): Promise<ClusterView | undefined> {
  try {
    const answer = await httpJson(`http://${host}:${node.httpPort}/api/cluster`, { timeoutMs });
    return answer.status === 200 ? (answer.json as ClusterView) : undefined;
  } catch (error) {
    // No answer: the node is starting, paused or stopping.
    if (error instanceof Error && "code" in error) return undefined;
    throw error;
  }
}

/**
 * The leader among the nodes. A deposed leader that does not know yet may claim the role too; the one of the
 * highest term is right (§5.2: at most one leader in a term).
 */
export function leaderOf(statuses: readonly NodeStatus[]): NodeStatus | undefined {
  return statuses
    .filter(({ role }) => role === "leader")
    .toSorted((a, b) => (b.term ?? 0) - (a.term ?? 0))[0];
}
