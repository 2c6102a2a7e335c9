export interface StreamIdentity {
  readonly name: string;
  /** The time of creation tells streams of the same name apart. */
  readonly created: string;
  /** The stream's history has this random name. Streams of release 0.1.0 have none. */
  readonly history?: string;
}

/** Servers report this time for a stream that they are still creating. */
const NOT_YET = "0001-01-01T00:00:00Z";

export function isMade({ created }: Pick<StreamIdentity, "created">): boolean {
  return created !== NOT_YET;
}

/** Says whether two streams of one name are known to differ. */
export function isAnother(
  one: Pick<StreamIdentity, "created">,
  other: Pick<StreamIdentity, "created">,
): boolean {
  return isMade(one) && isMade(other) && one.created !== other.created;
}

/** What the servers say about a stream, as far as its identity depends on it. */
export interface Sighting {
  readonly created: string;
  readonly config: { readonly description?: string | undefined };
  readonly state: { readonly last_seq: number };
}

/**
 * Says whether a node may tie its data to the stream that it sees now. When several nodes create a stream at the same
 * moment, the servers accept each request, and the later one may replace the time and description of the earlier. So an
 * empty stream has to look the same twice. One with a message has passed this test at the node that wrote it.
 */
export function hasSettled(now: Sighting, before: Sighting | undefined): boolean {
  if (now.state.last_seq > 0) return true;
  return now.created === before?.created && now.config.description === before.config.description;
}

/** A stream's description says where its book came from. Servers before 2.10 have no other place for that. */
export interface Origin {
  readonly history: string;
  /** The book begins with a snapshot in the object store, not with the first message. */
  readonly isRestored: boolean;
}

export function describe({ history, isRestored }: Origin): string {
  return `A book of Quorumbook, ${isRestored ? "restored" : "begun"} as history ${history}. Only its nodes may take messages out of it.`;
}

export function originOf(description = ""): Origin | undefined {
  const [, how, history] = /(restored|begun) as history ([0-9a-f]+)/.exec(description) ?? [];
  return history === undefined ? undefined : { history, isRestored: how === "restored" };
}
