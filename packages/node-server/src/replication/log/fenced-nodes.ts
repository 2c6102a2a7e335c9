// A node fences itself if its leader lacks entries that it has (raft-store's core/fork.ts). This is what follows for the book.
import type { Book } from "@quorumbook/betting-core";
import { lastChangeUntil } from "@quorumbook/betting-core/internal";
import type { LogStatus, ReplicatedLog } from "./replicated-log.ts";

type Fork = NonNullable<LogStatus["fork"]>;
type Reports = ReadonlyMap<string, Pick<LogStatus, "fork">>;

const FENCED =
  "This node serves nothing, because it has entries that its leader lacks. `quorumbook check` says what to do.";

/** Returns a function that says why this node must not serve. Every request asks, which `status` is too slow for. */
export function watchFence(log: Pick<ReplicatedLog, "status" | "subscribe">): () => string | undefined {
  let { fork } = log.status();
  log.subscribe(({ type }) => {
    if (type === "changed") ({ fork } = log.status());
  });
  return () => fork && FENCED;
}

/** Accepting a loss notes a restore. One that the fenced node knows too cannot be later than its last entry. */
export function isAccepted(book: Book, { lastAt }: Fork): boolean {
  return (book.restores().at(-1)?.lacksUntil ?? 0) > lastAt;
}

export function unacceptedFork(book: Book, reports: Reports): Fork | undefined {
  return [...reports.values()].find(({ fork }) => fork !== undefined && !isAccepted(book, fork))?.fork;
}

/** The time from which the book lacks a fenced node's entries. What it has logged since the rollback is later than all of them. */
export function forkLossFrom(book: Book, reports: Reports): number | undefined {
  const fork = unacceptedFork(book, reports);
  return fork && lastChangeUntil(book, fork.lastAt);
}
