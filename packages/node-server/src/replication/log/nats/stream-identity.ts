export interface StreamIdentity {
  readonly name: string;
  /** The creation time, which distinguishes streams of the same name. */
  readonly created: string;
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
