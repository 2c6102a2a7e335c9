import type { ClusterNode } from "@quorumbook/client";

export interface Agreement {
  /** The newest entry for which at least two nodes report a hash. */
  readonly index: number;
  /** Whether these hashes are the same. */
  readonly same: boolean;
  /** How many nodes were compared. The others are unreachable or report another entry. */
  readonly compared: number;
}

/** @returns null if no two nodes can be compared */
export function agreementOf(nodes: readonly Pick<ClusterNode, "reachable" | "digest">[]): Agreement | null {
  const digests = nodes.flatMap(({ reachable, digest }) => (reachable && digest ? [digest] : []));
  const common = digests
    .map((digest) => digest.index)
    // At 0 there is nothing yet to agree on.
    .filter((index) => index > 0 && digests.filter((digest) => digest.index === index).length > 1);
  if (common.length === 0) return null;
  const index = Math.max(...common);
  const values = digests.filter((digest) => digest.index === index).map((digest) => digest.value);
  return { index, same: new Set(values).size === 1, compared: values.length };
}
