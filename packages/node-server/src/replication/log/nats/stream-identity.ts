export interface StreamIdentity {
  readonly name: string;
  /** The creation time, which distinguishes streams of the same name. */
  readonly created: string;
  /** The random name of its history. Streams of release 0.1.0 have none. */
  readonly history?: string;
}

/** The time that servers report for a stream that they are still creating. */
const NOT_YET = "0001-01-01T00:00:00Z";

export function isMade({ created }: Pick<StreamIdentity, "created">): boolean {
  return created !== NOT_YET;
}

/** Whether two streams of one name are known to differ. */
export function isAnother(
  one: Pick<StreamIdentity, "created">,
  other: Pick<StreamIdentity, "created">,
): boolean {
  return isMade(one) && isMade(other) && one.created !== other.created;
}

/** What a stream's description says about it. Servers before 2.10 have no other place for that. */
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
