// The snapshot in the object store. The stream is cut behind it, and a node whose data end before the cut starts from it.
import { createReadStream } from "node:fs";
import { join } from "node:path";
import { Readable } from "node:stream";
import { ARCHIVE_FOLDER, ArchiveFolder } from "../../../segments/archive-folder.ts";
import { checkSnapshot, DataDamaged, type DataFolder } from "./data-folder.ts";
import type { BookObjects } from "./object-store.ts";

export const ARCHIVE_PREFIX = "archive/";
/** This object shows that there was a book, if the stream is lost before the first snapshot. */
const MARKER = "history";
/** Each chunk waits for the servers' disks, so a restore sends several files at once. */
const FILES_AT_ONCE = 8;
const PROGRESS_MS = 10_000;

/** The bucket may outlive a stream, so the name of each snapshot includes the stream's history. */
function prefixOf(history: string): string {
  return `snapshot/${history}/`;
}

function nameOf(history: string, position: number): string {
  return prefixOf(history) + String(position).padStart(16, "0");
}

/** This also creates the bucket early, because NATS cannot place three replicas while a server is down. */
export async function markBucket(objects: BookObjects, history: string): Promise<void> {
  if (!(await objects.has(MARKER))) await objects.put(MARKER, Readable.from([Buffer.from(`${history}\n`)]));
}

export async function hasBook(objects: BookObjects): Promise<boolean> {
  return (await objects.list("snapshot/")).size > 0 || (await objects.has(MARKER));
}

/** Names the whole snapshots that reach the stream's message `next`, newest first. */
export async function storedSnapshots(
  objects: BookObjects,
  history: string,
  next: number,
): Promise<string[]> {
  const oldest = nameOf(history, Math.max(0, next - 1));
  return [...(await objects.list(prefixOf(history)))]
    .flatMap(([name, isWhole]) => (isWhole && name >= oldest ? name : []))
    .toSorted()
    .toReversed();
}

/** Reads every byte of a stored snapshot. @throws if the servers do not deliver it */
export async function isSound(objects: BookObjects, name: string): Promise<boolean> {
  try {
    await checkSnapshot(objects.get(name), name);
    return true;
  } catch (error) {
    if (error instanceof DataDamaged) return false;
    throw error;
  }
}

/**
 * Sends this node's snapshot, reads it back, and deletes older ones. The stream is cut only after that, so the stored
 * snapshot always covers the cut.
 *
 * @returns its position in the stream; undefined if the node has no snapshot
 */
export async function sendSnapshot(
  folder: DataFolder,
  objects: BookObjects,
  history: string,
): Promise<number | undefined> {
  const snapshot = await folder.openSnapshot();
  if (snapshot === undefined) return undefined;
  try {
    const { position } = (await snapshot.read()).state;
    const name = nameOf(history, position);
    if (!(await objects.has(name)) || !(await isSound(objects, name))) {
      await objects.put(name, snapshot.bytes());
      if (!(await isSound(objects, name))) throw new Error(`${name} came back damaged from the object store`);
    }
    for (const older of (await objects.list(prefixOf(history))).keys())
      if (older < name) await objects.remove(older);
    return position;
  } finally {
    await snapshot.close();
  }
}

/**
 * Puts the newest sound snapshot of the object store into the folder.
 *
 * @param next the snapshot must reach this message of the stream
 * @throws if there is none
 */
export async function fetchSnapshot(
  folder: DataFolder,
  objects: BookObjects,
  history: string,
  next: number,
): Promise<void> {
  let failure: unknown = new Error("the object store has no snapshot from which the stream continues");
  for (const name of await storedSnapshots(objects, history, next)) {
    try {
      return await folder.receiveSnapshot(objects.get(name));
    } catch (error) {
      failure = error instanceof DataDamaged ? new Error(`${name} in the object store is damaged`) : error;
    }
  }
  throw failure;
}

/** Sends a restored book. Its stream is made afterwards, so no node can begin with half of it. */
export async function sendRestored(
  folder: DataFolder,
  objects: BookObjects,
  history: string,
  onProgress: (line: string) => void,
): Promise<void> {
  const archive = join(folder.path, ARCHIVE_FOLDER);
  const stored = await objects.list(ARCHIVE_PREFIX);
  const waiting = (await new ArchiveFolder(archive).list()).filter(
    (name) => stored.get(ARCHIVE_PREFIX + name) !== true,
  );
  const send = async (name: string | undefined): Promise<void> => {
    if (name !== undefined) await objects.put(ARCHIVE_PREFIX + name, createReadStream(join(archive, name)));
  };
  // The first file creates the bucket.
  await send(waiting.pop());
  for (let toldAt = performance.now(); waiting.length > 0;) {
    if (performance.now() - toldAt > PROGRESS_MS) {
      onProgress(
        `this node is not ready until the NATS servers have the archive: ${waiting.length} files remain`,
      );
      toldAt = performance.now();
    }
    const ends = await Promise.allSettled(waiting.splice(-FILES_AT_ONCE).map(send));
    for (const end of ends) if (end.status === "rejected") throw end.reason;
  }
  if ((await sendSnapshot(folder, objects, history)) === undefined)
    throw new Error("it waits for the node that has the restored book");
}
