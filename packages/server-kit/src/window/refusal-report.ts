// The gateway has no metrics of its own, so it reports what its queues have refused to a node, with a probe of `/readyz`.
// It sends a report until the node returns the header, and the node counts each report once.

export const REFUSAL_REPORT_HEADER = "quorumbook-queue-refusals";

export interface RefusalCounts {
  readonly bet: number;
  readonly handshake: number;
}

/** @param id is new for each report */
export function writeRefusalReport(id: string, { bet, handshake }: RefusalCounts): string {
  return `${id} ${bet} ${handshake}`;
}

/** A later release may append further numbers. */
export function readRefusalReport(text: string): RefusalCounts | undefined {
  const found = /^[\w-]{1,64} (\d{1,9}) (\d{1,9})(?: \d{1,9}){0,8}$/.exec(text);
  return found === null ? undefined : { bet: Number(found[1]), handshake: Number(found[2]) };
}
