// The snapshot in the object store. The stream is cut behind it, and a node whose data end before the cut starts from it.
import { createReadStream } from "node:fs";
import { join } from "node:path";
import { ARCHIVE_FOLDER, ArchiveFolder } from "../../../archive/archive-folder.ts";
import { checkSnapshot, type DataFolder } from "./data-folder.ts";
import type { BookObjects } from "./object-store.ts";

export const ARCHIVE_PREFIX = "archive/";
/**
 * From this version of the book on, no node of release 0.1.0 reads the stream. Those know neither the object store nor
 * signs of life outside the stream.
 */
export const OBJECTS_FROM_VERSION = 3;

/** The bucket may outlive a stream, so the name of each snapshot includes the stream's history. */
function prefixOf(history: string): string {
  return `snapshot/${history}/`;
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
    const name = prefixOf(history) + String(position).padStart(16, "0");
    if (!(await objects.has(name))) await objects.put(name, snapshot.bytes());
    await checkSnapshot(objects.get(name), name);
    for (const older of await objects.names(prefixOf(history))) if (older < name) await objects.remove(older);
    return position;
  } finally {
    await snapshot.close();
  }
}

/**
 * Puts the newest sound snapshot of the object store into the folder.
 *
 * @throws if there is none
 */
export async function fetchSnapshot(
  folder: DataFolder,
  objects: BookObjects,
  history: string,
): Promise<void> {
  let failure: unknown = new Error("the object store has no snapshot of this stream");
  for (const name of (await objects.names(prefixOf(history))).toSorted().toReversed()) {
    try {
      return await folder.receiveSnapshot(objects.get(name));
    } catch (error) {
      failure = error;
    }
  }
  throw failure;
}

/** Sends a restored book. Its stream is made afterwards, so no node can begin with half of it. */
export async function sendRestored(folder: DataFolder, objects: BookObjects, history: string): Promise<void> {
  const archive = join(folder.path, ARCHIVE_FOLDER);
  for (const name of await new ArchiveFolder(archive).list())
    if (!(await objects.has(ARCHIVE_PREFIX + name)))
      await objects.put(ARCHIVE_PREFIX + name, createReadStream(join(archive, name)));
  if ((await sendSnapshot(folder, objects, history)) === undefined)
    throw new Error("it waits for the node that has the restored book");
}
