// Copies the archive's files from a running cluster.
import { setTimeout as pause } from "node:timers/promises";
import type { SegmentName } from "@quorumbook/node-server/archive";
import type { Archive } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import type { Connection } from "../online/connection.ts";
import { Refused } from "../online/refused.ts";

const PAUSE_MS = 500;
/** A node may have to fetch a file before it sends it. */
const FILE_MS = 300_000;

export interface Patience {
  /** How long one request is repeated. */
  readonly waitMs: number;
  readonly progress: (line: string) => void;
}

/** A node that lacks a file asks all members for it. So after a few such answers, nobody has it. */
const UNAVAILABLE_MAX = 3;

interface Receiver {
  receive(segment: SegmentName, pieces: AsyncIterable<Uint8Array>): Promise<void>;
}

/** @param index an entry at which the book had the segments */
export function fromCluster(api: Connection, index: number, patience: Patience, headers = {}) {
  return (segment: SegmentName, target: Receiver): Promise<string | undefined> => {
    let unavailable = 0;
    return patiently(`segment ${segment.number} of the archive`, patience, async () => {
      const path = `/api/cluster/archive/${segment.number}`;
      const response = await api
        .download(path, index, AbortSignal.timeout(FILE_MS), headers)
        .catch((error: unknown) => {
          const isLacking = error instanceof Refused && error.code === "archive_unavailable";
          if (isLacking && (++unavailable === UNAVAILABLE_MAX || patience.waitMs === 0)) return undefined;
          throw error;
        });
      if (response === undefined) return `no reachable node has segment ${segment.number} of the archive`;
      const data = response.body;
      if (data === undefined) throw new CommandError("the file is empty");
      try {
        await target.receive(segment, data);
        return undefined;
      } finally {
        // A failure of the disk can leave the answer unread.
        await data.cancel().catch(() => undefined);
      }
    });
  };
}

export function listArchive(api: Connection, minIndex: number, patience: Patience): Promise<Archive> {
  return patiently("the archive's list", patience, () =>
    api.ask((_, http) => http.get<Archive>("/api/cluster/archive", { minIndex, retries: 0 })),
  );
}

/** Repeats a read after a failure that can pass: a busy or lost node, or a copy that was cut short. */
async function patiently<Result>(
  what: string,
  { waitMs, progress }: Patience,
  read: () => Promise<Result>,
): Promise<Result> {
  const deadline = performance.now() + waitMs;
  for (let lastLine = ""; ; await pause(PAUSE_MS)) {
    try {
      return await read();
    } catch (error) {
      const line = `cannot get ${what}: ${(error as Error).message}`;
      if (isFinal(error as Error) || performance.now() >= deadline)
        throw new CommandError(line, undefined, { cause: error });
      if (line !== lastLine) progress(`${line} (trying again)`);
      lastLine = line;
    }
  }
}

function isFinal(error: Error): boolean {
  if (error instanceof Refused) return error.status !== 503 && error.status !== 429;
  return "syscall" in error;
}
