// Turns the messages of one stream into the segments that the checks compare.
import type { Segment } from "./history.ts";

export interface Received {
  readonly type: string;
  readonly index?: number;
  readonly seq?: number;
  readonly balance?: number;
  readonly gameId?: number;
  readonly version?: number;
  readonly replay?: boolean;
}

const IN_STREAMS =
  /^(gameCreated|gameSuspended|gameResumed|gameClosed|gameSettled|gameVoided|outcomeWithdrawn|betConfirmed|betSettled|balanceChanged)$/;

export function isSnapshot({ type }: Received): boolean {
  return type === "snapshot" || type === "personalSnapshot";
}

/** The index of the last message that the checks compare, or 0. */
export function lastIndexOf(received: readonly Received[]): number {
  return received.findLast(({ type }) => IN_STREAMS.test(type))?.index ?? 0;
}

/**
 * A snapshot stands for all earlier entries, so each one begins a new segment. A segment may lack a part of its last
 * index, because a cut can fall between two messages of one entry.
 *
 * @param through the index up to which the last segment is known to be whole
 */
export function segmentsOf(
  { node, stream, from, through }: Omit<Segment, "messages">,
  received: readonly Received[],
): Segment[] {
  const parts: { from: number; received: Received[] }[] = [{ from, received: [] }];
  for (const message of received) {
    if (isSnapshot(message)) parts.push({ from: message.index ?? 0, received: [] });
    else if (IN_STREAMS.test(message.type)) parts.at(-1)?.received.push(message);
  }
  return parts
    .filter((part) => part.received.length > 0 || part === parts.at(-1))
    .map((part) => ({
      node,
      stream,
      from: part.from,
      through: Math.max(lastIndexOf(part.received) - 1, part === parts.at(-1) ? through : 0),
      messages: part.received.map((message) => ({
        index: message.index ?? 0,
        text: unmarked(message),
        ...(message.type === "balanceChanged" && { balance: message.balance ?? 0 }),
      })),
    }));
}

/** Removes the mark of a replayed message, so that it compares equal to a live one. */
export function unmarked(message: Received): string {
  return JSON.stringify({ ...message, replay: undefined });
}
