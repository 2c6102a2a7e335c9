// After a clock was ahead, the accounts' objects have names in the future, and pruning by name would keep erased people
// until then. So the leader notes the time by which such a name existed:
//
//   ID/account-times/NAME-TIME   all full copies up to the name of this time were stored by that time
//
// A note counts only while its name is still in the future. Otherwise it may have been the note's clock that was wrong.
//
// An object's name is never earlier than one that is stored already, so names stay ahead until the real time has caught
// up. A restore chains the changes by their numbers, and `--accounts-time` goes by the time at which a change was
// copied, so neither depends on the names.
import { Readable } from "node:stream";
import type { BookCopy, StoredAccounts } from "./book-copy.ts";

/** A name that is less far ahead delays an erasure by too little to matter. */
const AHEAD_MS_MIN = 3_600_000;

/** Returns the copies with the time at which each was stored, as far as that is known. */
export async function withStoredTimes(
  copy: BookCopy,
  copies: readonly StoredAccounts[],
  now: number,
): Promise<StoredAccounts[]> {
  const folder = `${copy.id}/account-times/`;
  const all = (await Array.fromAsync(copy.place.list(folder))).flatMap((name) => {
    const [, named, at] = /^(\d+)-(\d+)$/.exec(name) ?? [];
    return named === undefined ? [] : { name: folder + name, named: Number(named), at: Number(at) };
  });
  const ahead = copies.map(({ at }) => at).filter((at) => at > now + AHEAD_MS_MIN);
  const notes = all.filter(({ named }) => ahead.some((at) => at <= named));
  const newest = Math.max(0, ...ahead);
  if (newest > Math.max(0, ...notes.map(({ named }) => named))) {
    const at = Math.floor(now);
    const name = `${folder}${newest}-${at}`;
    await copy.place.put(name, Readable.from([Buffer.from("\n")]));
    notes.push({ name, named: newest, at });
  }
  const spent = all.filter((note) => !notes.includes(note));
  if (spent.length > 0) await copy.place.remove(spent.map(({ name }) => name));
  return copies.map((stored) => {
    const covering = ahead.includes(stored.at) ? notes.filter(({ named }) => named >= stored.at) : [];
    return { ...stored, at: Math.min(stored.at, ...covering.map(({ at }) => at)) };
  });
}
