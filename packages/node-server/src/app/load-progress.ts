// What a node that is not ready yet says about its progress, so that no supervisor mistakes it for a hung one.

import { createServer } from "node:http";
import { storageActivity } from "@quorumbook/raft-store/platform";
import type { BettingStateMachine } from "../replication/book/betting-state-machine.ts";

/** A quicker start opens its port only once. */
const LISTEN_AFTER_MS = 3_000;
/** A load that makes no progress for this long fails its liveness probe. */
const STALLED_MS = 300_000;

type Loading = Pick<BettingStateMachine, "loadSteps" | "loadedBytes" | "book">;

/** This number changes while the node reads, receives, loads or replays its book. */
function progressOf({ loadSteps, book }: Loading): number {
  return storageActivity.bytesRead + storageActivity.snapshotBytesWritten + loadSteps + book.index;
}

/** The headers of `/readyz`. `book-loading` completes a sentence that begins with the node's name. */
export function progressHeaders(machine: Loading, isOpening = false): Record<string, string> {
  const { loadedBytes, loadSteps } = machine;
  const mib = (bytes: number): string => `${Math.floor(bytes / 2 ** 20)} MiB`;
  return {
    "book-progress": String(progressOf(machine)),
    ...(isOpening && { "book-loading": `is opening its log (${mib(storageActivity.bytesRead)} read)` }),
    ...(loadedBytes !== undefined && {
      "book-loading": `is loading its book (${mib(loadedBytes)}, step ${loadSteps})`,
    }),
  };
}

/** Serves `/healthz` and `/readyz` on the node's port until `opening` ends. Other requests lose their connection. */
export async function probedWhile<Log>(
  opening: Promise<Log>,
  machine: Loading,
  host: string,
  port: number,
): Promise<Log> {
  let last = { progress: progressOf(machine), at: performance.now() };
  const server = createServer(({ url }, response) => {
    if (url !== "/healthz" && url !== "/readyz") {
      response.destroy();
      return;
    }
    if (progressOf(machine) !== last.progress)
      last = { progress: progressOf(machine), at: performance.now() };
    const liveness = performance.now() - last.at < STALLED_MS ? "ok" : "stalled";
    const status = url === "/healthz" ? liveness : "starting";
    const headers = {
      "content-type": "application/json",
      connection: "close",
      ...progressHeaders(machine, true),
    };
    response.writeHead(status === "ok" ? 200 : 503, headers).end(JSON.stringify({ status }));
  });
  // The node's own `listen` reports a port that is taken.
  server.on("error", () => undefined);
  const timer = setTimeout(() => server.listen(port, host), LISTEN_AFTER_MS);
  try {
    return await opening;
  } finally {
    clearTimeout(timer);
    await new Promise((closed) => server.close(closed).closeAllConnections());
  }
}
