// Which files of the archive the removal of a member would put at risk.

export interface Holder {
  readonly nodeId: string;
  readonly voter: boolean;
  readonly reachable?: boolean;
  /** One byte for each segment, 1 if it has the file; undefined if the member does not answer. */
  readonly files: Uint8Array | undefined;
}

/**
 * Lists the segments, counted from 0, that would lose a copy with `leaving` while no majority of the other voters has
 * one.
 */
export function shortOfCopies(members: readonly Holder[], leaving: string, segments: number[]): number[] {
  const staying = members.filter(({ voter, nodeId }) => voter && nodeId !== leaving);
  const member = members.find(({ nodeId }) => nodeId === leaving);
  // The log itself refuses to remove a stranger or the last voter.
  if (member === undefined || staying.length === 0) return [];
  // A silent voter counts as having each file that the others can still copy.
  const sources = member.voter && member.files === undefined ? members : [member];
  const copies = (among: readonly Holder[], segment: number): number =>
    among.filter(({ files }) => files?.[segment] === 1).length;
  return segments.filter(
    (segment) => copies(sources, segment) > 0 && copies(staying, segment) * 2 <= staying.length,
  );
}

/** New segments keep coming, so a learner is always a few behind. */
const RECENT_SEGMENTS = 4;

/** The segments, counted from 0, that a learner must copy before it may vote. */
export function stillToCopy(members: readonly Holder[], learner: string, segments: number[]): number[] {
  const member = members.find(({ nodeId }) => nodeId === learner);
  // The log itself refuses to promote a stranger or a voter.
  if (member === undefined || member.voter) return [];
  const voters = members.filter(({ voter }) => voter);
  // A voter that runs but has not answered in time may have the only copies.
  const isUnsure = voters.some(({ reachable, files }) => reachable === true && files === undefined);
  const recentFrom = (segments.at(-1) ?? 0) - RECENT_SEGMENTS + 1;
  return segments.filter((segment) => {
    const copies = voters.filter(({ files }) => files?.[segment] === 1).length;
    if ((copies === 0 && !isUnsure) || member.files?.[segment] === 1) return false;
    return segment < recentFrom || copies * 2 <= voters.length + 1;
  });
}
