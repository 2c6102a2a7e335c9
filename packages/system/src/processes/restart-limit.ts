// A node that distrusts its state is restarted, because most causes pass. It is not restarted without end.
import { freeBytesIn } from "@quorumbook/server-kit";
import { until } from "../lib/until.ts";

/** After so many such exits in a row a node stays down. The waits between them add up to 8 s. */
export const FAILURES_MAX = 6;
/** A node that has run this long has recovered. The replay of a long log takes less. */
export const FAILURES_FORGOTTEN_MS = 10 * 60_000;

/** Nodes take no bets with less. */
export const ROOM_BYTES_MIN = 64 << 20;
const LOOK_FOR_ROOM_MS = 1_000;

export async function hasRoom(folder: string, bytes: number): Promise<boolean> {
  return ((await freeBytesIn(folder)) ?? bytes) >= bytes;
}

/** A node needs a little room to start. A restart without it would only use up a try. @returns whether it waited */
export async function waitForRoom(
  folder: string,
  say: (line: string) => void,
  stop: AbortSignal,
): Promise<boolean> {
  const mayStart = async () => stop.aborted || (await hasRoom(folder, 1 << 20));
  if (await mayStart()) return false;
  say(
    `the disk of ${folder} is full. Free some space, but do not delete any file of the book. The node then starts again`,
  );
  await until(mayStart, Number.POSITIVE_INFINITY, LOOK_FOR_ROOM_MS);
  return true;
}
