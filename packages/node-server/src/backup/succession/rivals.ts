// The other books at an address that have the same customers' money. Only one of them all may go on.
import type { KeyObject } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { BookCopy } from "../book-copy.ts";
import type { Place } from "../places/port.ts";
import { BookNotes, type Notes } from "./notes.ts";
import { IDLE_SIGN_MS, RELEASED_SIGN_MS } from "./signs-of-life.ts";

/** A sign that states a longer interval cannot keep a restore waiting. A later release may state up to this. */
const SIGN_MS_MAX = 10 * IDLE_SIGN_MS;
/** Release 0.2.0 writes no sign of life, and reads no mark. It copies the accounts at least this often. */
const COPY_MS = 40_000;
/** A watch looks at the store so many times, but at most once a second. */
const LOOKS = 30;
const LOOK_MS_MIN = 1_000;

/** A book last wrote to the store at this time. Without a sign, it runs release 0.2.0. */
interface Life {
  readonly at: number;
  readonly sign?: Notes["alive"];
}

/** A sign in the old rhythm counts unless the accounts were copied long after it, as after a return to release 0.2.0. */
export async function lifeOf(notes: BookNotes): Promise<Life | undefined> {
  const sign = await notes.lastSign();
  if (sign?.everyMs !== undefined) return { at: sign.at, sign };
  const copied = (await new BookCopy(notes.place, notes.id).accounts()).at(-1);
  if (sign !== undefined && sign.at + COPY_MS >= (copied?.at ?? 0)) return { at: sign.at, sign };
  return copied && { at: copied.at };
}

export interface Rival {
  readonly notes: BookNotes;
  /** The book obeys a mark that this key has signed. */
  readonly key: KeyObject;
  readonly life: Life | undefined;
  /** A restore has ended it already, and has named no successor. */
  readonly isMarked: boolean;
}

/**
 * Finds the books that sign with one of the keys, and have no successor yet. Books of strangers may share the address.
 *
 * @param from this book counts also without a sign of life, with the first key
 */
export async function rivalsIn(
  place: Place,
  keys: readonly KeyObject[],
  { from, except }: { readonly from?: string | undefined; readonly except?: string },
): Promise<Rival[]> {
  const rivals: Rival[] = [];
  for (const notes of await BookNotes.allIn(place)) {
    if (notes.id === except) continue;
    const sign = await notes.read("alive");
    const key = keys.find((one) => sign?.isSignedBy(one)) ?? (notes.id === from ? keys[0] : undefined);
    if (key === undefined) continue;
    const mark = await notes.mark(key);
    if (mark?.successor === undefined)
      rivals.push({ notes, key, life: await lifeOf(notes), isMarked: mark !== undefined });
  }
  return rivals;
}

/** Says how long a rival must be silent to count as dead. */
export function silenceOf({ life, isMarked }: Rival, watchMs?: number): number {
  if (life === undefined || isMarked) return 0;
  // No clocks are compared, because two sites may disagree. Only the slow release is not watched in full.
  if (life.sign === undefined) return Math.max(0, COPY_MS - Math.max(0, Date.now() - life.at));
  const { everyMs = 0 } = life.sign;
  return watchMs ?? 2 * (everyMs > 0 ? Math.min(everyMs, SIGN_MS_MAX) : RELEASED_SIGN_MS);
}

/** Returns the first book that shows life again. */
export async function livingAmong(rivals: readonly Rival[], watchMs?: number): Promise<Rival | undefined> {
  const watched = rivals.filter((rival) => silenceOf(rival, watchMs) > 0);
  const longestMs = Math.max(0, ...watched.map((rival) => silenceOf(rival, watchMs)));
  const lookMs = Math.max(LOOK_MS_MIN, longestMs / LOOKS);
  for (let leftMs = longestMs; leftMs > 0; leftMs -= lookMs) {
    await sleep(Math.min(lookMs, leftMs));
    for (const rival of watched) {
      const life = await lifeOf(rival.notes);
      if (life !== undefined && life.at !== rival.life?.at) return rival;
    }
  }
  return undefined;
}

export async function endBook(
  { notes, key }: Pick<Rival, "notes" | "key">,
  mark: Notes["ended"],
): Promise<void> {
  // A mark with the time of a lifted one would count as lifted.
  const lifted = (await notes.read("began"))?.says.lifts;
  await notes.write("ended", { ...mark, at: mark.at === lifted ? mark.at + 1 : mark.at }, key);
}

/** The mark stays in the store, because a bucket may forbid deleting. */
export async function liftMark(
  { notes, key }: Pick<Rival, "notes" | "key">,
  lift: Pick<Notes["began"], "at" | "replaced" | "hasGap">,
): Promise<void> {
  const [ended, began] = await Promise.all([notes.read("ended"), notes.read("began")]);
  if (ended === undefined) return;
  await notes.write("began", { ...lift, from: began?.says.from, lifts: ended.says.at }, key);
}
