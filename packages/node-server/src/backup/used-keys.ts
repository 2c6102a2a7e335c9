// Which backup keys a book has used. A change of key may be a mistake, so it overwrites nothing: the book adds a note, and
// whatever it has uploaded before still needs the earlier key.
//
// The notes are in the names of small objects. That needs no entry in the log, and stays right when the backup moves.
import { hash } from "node:crypto";
import { type Item, itemOf, keyEndings } from "@quorumbook/server-kit";
import type { BookCopy, KeyNote } from "./book-copy.ts";
import type { Secrets } from "./secrets.ts";
import { BookNotes } from "./succession/notes.ts";

/** A chain of restores is followed back this far. */
const PREDECESSORS_MAX = 16;
/** Nodes that disagree on the key add a note with each change of leader. */
const NOTES_KEPT = 100;

export interface KeySources {
  readonly secrets: Secrets;
  readonly publicKeys: readonly string[];
  /** How far the log and the archive have come. */
  readonly present: Pick<KeyNote, "index" | "segments">;
}

/** What in the storage was encrypted to other keys than the present ones. */
export interface EarlierKeyUse {
  /** The endings of those keys. */
  readonly keys: readonly string[];
  /** No snapshot has the present keys yet, so even the newest state needs the earlier ones. */
  readonly lacksSnapshot: boolean;
  /** The storage still has states from before the change. */
  readonly hasRestorePoints: boolean;
  readonly archiveFiles: number;
}

/**
 * Stores the receipt key under the present backup keys, unless the storage has that already.
 *
 * @param refreshes whether to write it again all the same, which repairs a corrupt object
 * @returns the book's notes. The last one is that of the present keys
 */
export async function storeKeys(copy: BookCopy, from: KeySources, refreshes: boolean): Promise<KeyNote[]> {
  const { secrets } = from;
  const wereUnsent = secrets.areKeysUnsent;
  // A rotation during the upload sets it again.
  secrets.areKeysUnsent = false;
  try {
    return await writeKeys(copy, from, refreshes);
  } catch (error) {
    secrets.areKeysUnsent ||= wereUnsent;
    throw error;
  }
}

async function writeKeys(
  copy: BookCopy,
  { secrets, publicKeys, present }: KeySources,
  refreshes: boolean,
): Promise<KeyNote[]> {
  const { notes, hasMain } = await copy.keyNotes();
  const last = notes.at(-1);
  const keys = keyEndings(publicKeys);
  const content = hash("sha256", secrets.keysText).slice(0, 16);
  const put = async (name: string): Promise<void> => {
    const data = secrets.keys();
    if (data !== undefined) await copy.place.put(name, data);
  };
  const isChanged = last !== undefined && last.keys.join() !== keys.join();
  const hadOtherKeys = notes.some((note) => note.keys.join() !== keys.join());
  // An older release has written this one, perhaps with another key.
  const unnoted = hasMain && last === undefined ? await copy.place.get(copy.keysName) : undefined;
  if (unnoted !== undefined) await copy.place.put(copy.unnotedKeysName, unnoted);
  // This object always has the newest receipt key, because a restore reads it too.
  if (!hasMain || last?.content !== content) await put(copy.keysName);
  else if (refreshes && !isChanged) await put(hadOtherKeys ? last.name : copy.keysName);
  if (last?.content === content && !isChanged) return notes;
  // The next snapshot must not have the name of a stored one.
  const stored = isChanged ? (await copy.snapshots()).at(-1) : undefined;
  const since = isChanged
    ? { ...present, index: Math.max(present.index, (stored?.index ?? 0) + 1) }
    : (last ?? { ...present, index: 0 });
  const note = copy.keyNote({ ...since, number: (last?.number ?? 0) + 1, keys, content });
  await put(note.name);
  const spare = notes.splice(0, Math.max(0, notes.length + 1 - NOTES_KEPT));
  // Pruning reports a storage that forbids deleting.
  if (spare.length > 0) await copy.place.remove(spare.map(({ name }) => name)).catch(() => undefined);
  return [...notes, note];
}

/** Returns undefined if each of the present keys restores everything that the notes know of. */
export async function earlierKeyUse(
  copy: BookCopy,
  own: readonly KeyNote[],
  forgotten: number,
  restoredFrom: string | undefined,
): Promise<EarlierKeyUse | undefined> {
  const present = own.at(-1);
  if (present === undefined) return undefined;
  const all = [...(await inheritedNotes(copy, restoredFrom)), ...own];
  const periods = all.slice(0, -1).flatMap((note, at) => {
    const next = all[at + 1] ?? present;
    if (present.keys.every((key) => note.keys.includes(key))) return [];
    const archiveFiles = Math.max(0, next.segments - Math.max(forgotten, at === 0 ? 0 : note.segments));
    // The restore points of a replaced book are not this book's.
    return { keys: note.keys, archiveFiles, untilIndex: own.includes(note) ? next.index : 0 };
  });
  if (periods.length === 0) return undefined;
  const [snapshots, { index: oldest }] = await Promise.all([copy.snapshots(), copy.beginning()]);
  const needed = periods.filter(({ archiveFiles, untilIndex }) => archiveFiles > 0 || oldest < untilIndex);
  if (needed.length === 0) return undefined;
  return {
    keys: [...new Set(needed.flatMap(({ keys }) => keys))],
    lacksSnapshot: needed.some(({ untilIndex }) => (snapshots.at(-1)?.index ?? 0) < untilIndex),
    hasRestorePoints: needed.some(({ untilIndex }) => oldest < untilIndex),
    archiveFiles: needed.reduce((sum, { archiveFiles }) => sum + archiveFiles, 0),
  };
}

/** A restored book shares the archive's objects with the books before it. */
async function inheritedNotes(copy: BookCopy, restoredFrom: string | undefined): Promise<KeyNote[]> {
  const predecessorOf = async (id: string) => (await new BookNotes(copy.place, id).read("began"))?.says.from;
  const notes: KeyNote[] = [];
  let id = restoredFrom ?? (await predecessorOf(copy.id));
  for (let count = 0; id !== undefined && count < PREDECESSORS_MAX; count++) {
    notes.unshift(...(await copy.keyNotes(id)).notes);
    id = await predecessorOf(id);
  }
  return notes;
}

export function earlierKeyItem({ keys, lacksSnapshot, hasRestorePoints, archiveFiles }: EarlierKeyUse): Item {
  const needing = [
    ...(lacksSnapshot ? ["every restore, until a new snapshot has been uploaded"] : []),
    ...(hasRestorePoints ? ["a restore to a time before the change"] : []),
    ...(archiveFiles > 0
      ? [`the old bets in ${archiveFiles} archive ${archiveFiles === 1 ? "file" : "files"}`]
      : []),
  ];
  return itemOf(
    "earlier-backup-key",
    `The backup key has changed. You still need the earlier key (${keyWords(keys)}) for ${needing.join(", and for ")}.`,
    "If the change was a mistake, put the earlier QUORUMBOOK_BACKUP_KEY back. Otherwise keep both keys in one file, and restore with that. For a whole backup that needs only the new key, move it to an empty place: quorumbook settings set BACKUP_URL=ADDRESS",
  );
}

/** Separate programs have a setting each. Returns nothing if each of the nodes' keys also opens the accounts. */
export function accountsKeyItems(
  publicKeys: readonly string[],
  ofAccounts: readonly string[] | undefined,
): Item[] {
  const own = keyEndings(publicKeys);
  if (ofAccounts === undefined || own.every((key) => ofAccounts.includes(key))) return [];
  return [
    itemOf(
      "two-backup-keys",
      `A restore needs two keys, because the book is encrypted to one (${keyWords(own)}), and its accounts to another (${keyWords(ofAccounts)}).`,
      "Give auth-server and all nodes the same QUORUMBOOK_BACKUP_KEY, and restart those that have changed.",
    ),
  ];
}

function keyWords(endings: readonly string[]): string {
  return endings.map((ending) => `age1…${ending}`).join(", ");
}
