import { encodeBackup, logIndex, term, unixMillis } from "@quorumbook/raft-store";
import type { Backup } from "../log-administration.ts";
import type { OpenSnapshot } from "./data-folder.ts";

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
