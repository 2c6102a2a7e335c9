export interface Rotated {
  readonly kid: string;
  readonly signsFrom: string;
  /** Keys that were revoked, with their tokens. */
  readonly withdrawn: readonly string[];
  /** The old keys had another QUORUMBOOK_KEYS_SECRET, so a running server cannot read the new one. */
  readonly hasNewSecret?: true;
}

/** The command's output. */
export function describeRotation({ kid, signsFrom, withdrawn, hasNewSecret }: Rotated): string {
  const revokedText = withdrawn.length === 0 ? "" : `; revoked, with their tokens: ${withdrawn.join(", ")}`;
  const advice = hasNewSecret
    ? "\nQUORUMBOOK_KEYS_SECRET is new. The old keys work until you restart every auth-server with it"
    : "";
  return `key ${kid} signs from ${signsFrom}${revokedText}${advice}`;
}
