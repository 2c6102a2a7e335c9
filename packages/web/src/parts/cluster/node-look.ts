import type { ClusterNode, DemoNode } from "@quorumbook/client";
import { operators } from "../../strings/operators.ts";
import type { Standing } from "../cluster-picture/ring.tsx";

export interface NodeLook {
  readonly standing: Standing;
  readonly word: string;
}

/**
 * How a member is drawn.
 *
 * @param node as the node that serves the page sees it
 * @param process as the launcher sees it, if the reader may know. Only that tells a dead node from one that is cut off
 */
export function lookOf({ role, reachable }: ClusterNode, process: DemoNode | undefined): NodeLook {
  const { roles, states } = operators.cluster;
  if (process?.state === "paused") return { standing: "paused", word: states.paused };
  if (process !== undefined && process.state !== "up") return { standing: "down", word: states.down };
  if (process?.isStarting === true) return { standing: "paused", word: states.starting };
  if (!reachable || role === "unknown") return { standing: "down", word: states.silent };
  return { standing: role === "learner" ? "follower" : role, word: roles[role] };
}
