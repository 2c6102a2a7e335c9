// Which files of the archive the removal of a member would put at risk.

export interface Holder {
  readonly nodeId: string;
  readonly voter: boolean;
  /** One byte for each segment, 1 if it has the file; undefined if the member does not answer. */
  readonly files: Uint8Array | undefined;
}

/** The segments, counted from 0, of which `leaving` takes a copy away while no majority of the other voters has one. */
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
