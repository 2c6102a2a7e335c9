import { basename } from "node:path";
import { encodeBackup, logIndex, term, unixMillis } from "@quorumbook/raft-store";
import type { Backup } from "../log-administration.ts";
import { DataFolder, type OpenSnapshot } from "./data-folder.ts";
import { HighWaterMark } from "./high-water-mark.ts";

/**
 * The snapshot of a stopped node as a backup, or undefined if it has none.
 * `appliedIndex` says how far the node had got at least. Releases before 0.7.0 do not record that.
 */
export async function backupOfNatsFolder(
  dataDir: string,
): Promise<(Backup & { readonly appliedIndex: number | undefined }) | undefined> {
  const folder = new DataFolder(dataDir);
  const identity = await folder.identity();
  const snapshot = identity && (await folder.openSnapshot());
  if (identity === undefined || snapshot === undefined) return undefined;
  const clusterId = identity.name.replace(/^quorumbook_/, "");
  const names = { clusterId, nodeId: basename(dataDir), history: identity.history ?? "" };
  return { ...(await backupOf(snapshot, names)), appliedIndex: new HighWaterMark(dataDir).stored?.index };
}

/** A node's snapshot in the format of raft-store's backups, so that both engines restore it. It closes the snapshot. */
export async function backupOf(
  snapshot: OpenSnapshot,
  names: { readonly clusterId: string; readonly nodeId: string; readonly history: string },
): Promise<Backup> {
  const encode = async () => {
    const { state, parts } = await snapshot.read();
    const head = {
      ...names,
      index: logIndex(state.index),
      term: term(1),
      at: unixMillis(state.at),
      machineVersion: state.version ?? 1,
    };
    return { ...head, data: encodeBackup({ ...head, data: parts }) };
  };
  try {
    // A first pass finds the length, and finds any damage before the answer begins.
    let bytes = 0;
    for await (const chunk of (await encode()).data) bytes += chunk.length;
    const { index, at, data: chunks } = await encode();
    const end = async (): Promise<IteratorResult<Uint8Array>> => {
      await snapshot.close();
      return { done: true, value: undefined };
    };
    const data: AsyncIterableIterator<Uint8Array> = {
      next: async () => {
        const next = await chunks.next();
        return next.done === true ? end() : next;
      },
      return: end,
      [Symbol.asyncIterator]: () => data,
    };
    return { index, at, bytes, data };
  } catch (error) {
    await snapshot.close();
    throw error;
  }
}
