// Which server of a Galera cluster gets the queries. These functions are pure, so all auth-servers that see the same choose the same.

/** What a server says about itself. */
export interface ServerState {
  /** The id of the cluster's history. It is empty on a server without Galera. */
  readonly cluster: string;
  /** How many servers its part of the cluster has. */
  readonly size: number;
  /** Whether it belongs to the majority, and has caught up. */
  readonly isReady: boolean;
  /** It sends a whole copy to another server, which can hold its writes up. */
  readonly isDonor: boolean;
  readonly flushesCommits: boolean;
  /** Why it takes no writes, although it may be a sound member. */
  readonly refusal?: string | undefined;
}

/** In the order of DATABASE_URL; undefined for a server that does not answer. */
type States = readonly (ServerState | undefined)[];

/** The cluster to which most of the ready servers belong. */
export function commonCluster(states: States): string | undefined {
  const clusters = states.flatMap((state) => (state?.isReady === true ? state.cluster : []));
  return clusters.find((one) => 2 * clusters.filter((other) => other === one).length > clusters.length);
}

/**
 * The place of the first ready server of this cluster. A server that somebody has bootstrapped next to the running cluster
 * has the same id, so the larger part wins. One that refuses writes is the last choice, because it still answers reads.
 */
export function chooseServer(states: States, cluster: string | undefined): number | undefined {
  const ready = states.flatMap((state, place) =>
    state?.isReady === true && state.cluster === cluster ? { ...state, place } : [],
  );
  const flawOf = ({ refusal, isDonor }: ServerState): number => (refusal === undefined ? Number(isDonor) : 2);
  return ready.toSorted((a, b) => b.size - a.size || flawOf(a) - flawOf(b))[0]?.place;
}
