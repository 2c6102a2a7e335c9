// A node fences itself if its leader lacks entries that it has (raft-store's core/fork.ts). This is what follows for the book.
//
// The leader logs each fence, so payouts still wait after the node is stopped, wiped or removed. A logged fence ends when
// the book notes a restore, or when the node itself has found its entries in this log.
import { isDeepStrictEqual } from "node:util";
import { type Book, type ClusterRecord, SYSTEM } from "@quorumbook/betting-core";
import { lastChangeUntil } from "@quorumbook/betting-core/internal";
import { REQUEST_WAIT_MS } from "./deadline.ts";
import type { LogStatus, ReplicatedLog } from "./replicated-log.ts";

type Fork = NonNullable<LogStatus["fork"]>;

export interface Fence extends Fork {
  readonly nodeId: string;
}

export interface FenceSources {
  readonly machine: { readonly book: Book };
  readonly clusterId: string;
  readonly log?: Pick<ReplicatedLog, "rollback">;
  readonly peerReports: () => ReadonlyMap<string, Pick<LogStatus, "fork">>;
}

const RECORD = "fences";
/** One fence suffices to hold payouts, and one acceptance ends all of them. */
const FENCES_MAX = 16;

/** Returns a function that says whether this node has fenced itself. Every request asks, which `status` is too slow for. */
export function watchFence(log: Pick<ReplicatedLog, "status" | "subscribe">): () => boolean {
  let { fork } = log.status();
  log.subscribe(({ type }) => {
    if (type === "changed") ({ fork } = log.status());
  });
  return () => fork !== undefined;
}

/** Accepting a loss notes a restore. One that the fenced node knows too cannot be later than its last entry. */
export function isAccepted(book: Book, { lastAt }: Fork): boolean {
  return (book.restores().at(-1)?.lacksUntil ?? 0) > lastAt;
}

/** The fences that hold payouts: the logged ones, and those that other nodes have reported since. */
export function unacceptedFences(sources: FenceSources): Fence[] {
  const fences = fencesIn(recordOf(sources));
  const add = (fence: Fence): void => {
    if (!fences.some((known) => isDeepStrictEqual(known, fence))) fences.push(fence);
  };
  for (const [nodeId, { fork }] of sources.peerReports()) if (fork !== undefined) add({ nodeId, ...fork });
  // On NATS the stream has lacked the entries, and not a leader.
  if (sources.log?.rollback !== undefined) add({ ...sources.log.rollback, leader: "", commitIndex: 0 });
  return fences.filter((fence) => !isAccepted(sources.machine.book, fence)).slice(0, FENCES_MAX);
}

/** The time from which the book lacks a fenced node's entries. What it has logged since the rollback is later than all of them. */
export function forkLossFrom(sources: FenceSources): number | undefined {
  const times = unacceptedFences(sources).map(({ lastAt }) => lastAt);
  return times.length === 0 ? undefined : lastChangeUntil(sources.machine.book, Math.min(...times));
}

/** Returns a function that brings the book's record of fences up to date. That function throws `LogError`. */
export function fenceRecorder(
  log: Pick<ReplicatedLog, "status" | "subscribe" | "submit">,
  sources: FenceSources,
): () => Promise<void> {
  let lastOwnFork = log.status().fork;
  log.subscribe(({ type }) => {
    if (type === "changed") lastOwnFork = log.status().fork ?? lastOwnFork;
  });
  /** Sending a refused write again would only fill the log. */
  let refused: string | undefined;
  return async () => {
    const { nodeId, role, ready, fork } = log.status();
    if (!ready || fork !== undefined) return;
    const record = recordOf(sources);
    // A leader that has the entries can log a fence just before its first append lifts it. Only the process that was
    // fenced can tell that from a folder that was emptied or reverted too.
    const fences = (role === "leader" ? unacceptedFences(sources) : fencesIn(record)).filter(
      (fence) => !isDeepStrictEqual(fence, { nodeId, ...lastOwnFork }),
    );
    const text = fences.length === 0 ? "" : JSON.stringify(fences);
    if (text === (record?.text ?? "") || text === refused) return;
    const write = { cluster: sources.clusterId, name: RECORD, ifIndex: record?.index ?? 0, text };
    const { applied } = await log.submit({ type: "putRecord", actor: SYSTEM, ...write }, REQUEST_WAIT_MS);
    refused = applied.outcome.status === "rejected" ? text : undefined;
  };
}

function recordOf({ machine, clusterId }: FenceSources): ClusterRecord | undefined {
  return machine.book.clusterRecords().find(({ cluster, name }) => cluster === clusterId && name === RECORD);
}

function fencesIn(record: ClusterRecord | undefined): Fence[] {
  return record === undefined ? [] : (JSON.parse(record.text) as Fence[]);
}
