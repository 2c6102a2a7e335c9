import { hash } from "node:crypto";
import type { ReplicatedLog } from "../log/replicated-log.ts";

/**
 * Returns the value of the header `Book-Id`.
 *
 * @param history the log's name for its history. Books of older releases have none, and keep the id that they had
 */
export function bookIdOf(clusterId: string, history = ""): string {
  return hash("sha256", history === "" ? clusterId : `${clusterId}\n${history}`).slice(0, 16);
}

/** Returns a function that gives the book's id, cheaply. The id cannot change once the node has caught up. */
export function watchBookId(clusterId: string, log: Pick<ReplicatedLog, "status">): () => string | undefined {
  let settled: string | undefined;
  return () => {
    if (settled !== undefined) return settled;
    const { ready, history } = log.status();
    if (ready) settled = bookIdOf(clusterId, history);
    return history === undefined ? settled : bookIdOf(clusterId, history);
  };
}
