// The other books at an address that have the same customers' money. Only one of them all may go on.
import type { KeyObject } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { BookCopy } from "../book-copy.ts";
import type { Place } from "../places/port.ts";
import { BookNotes, type Notes } from "./notes.ts";
import type { OffSiteKey } from "./off-site-key.ts";
import { IDLE_SIGN_MS, UNSTATED_SIGN_MS } from "./signs-of-life.ts";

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
  /** This receipt key signs its mark. */
  readonly key: KeyObject;
  readonly life: Life | undefined;
  /** A restore has ended it already, and has named no successor. */
  readonly isMarked: boolean;
}

interface Search {
  /** This book counts also without a sign of life, with the first key. */
  readonly from?: string | undefined;
  /** These books count with these keys, whoever has signed for them. */
  readonly line?: ReadonlyMap<string, KeyObject> | undefined;
  readonly except?: string;
  /** The public halves of the off-site keys. */
  readonly publicKeys?: readonly string[] | undefined;
}

/**
 * Finds the books that sign with one of the keys, and have no successor yet. Books of strangers may share the address.
 */
export async function rivalsIn(
  place: Place,
  keys: readonly KeyObject[],
  { from, line, except, publicKeys = [] }: Search,
): Promise<Rival[]> {
  const rivals: Rival[] = [];
  for (const notes of await BookNotes.allIn(place)) {
    if (notes.id === except) continue;
    const sign = await notes.read("alive");
    const key =
      keys.find((one) => sign?.isSignedBy(one)) ??
      line?.get(notes.id) ??
      (notes.id === from ? keys[0] : undefined);
    if (key === undefined) continue;
    const mark = await notes.mark(key, publicKeys);
    if (mark?.successor !== undefined) continue;
    const life = await lifeOf(notes);
    // Without a warrant, a book in today's rhythm has only stopped its payouts.
    const goesOn = mark?.warrant === undefined && publicKeys.length > 0 && life?.sign?.everyMs !== undefined;
    rivals.push({ notes, key, life, isMarked: mark !== undefined && !goesOn });
  }
  return rivals;
}

/** Says how long a rival must be silent to count as dead. */
export function silenceOf({ life, isMarked }: Rival, watchMs?: number): number {
  if (life === undefined || isMarked) return 0;
  // No clocks are compared, because two sites may disagree. Only the slow release is not watched in full.
  if (life.sign === undefined) return Math.max(0, COPY_MS - Math.max(0, Date.now() - life.at));
  return watchMs ?? silenceAfter(life.sign);
}

/** A book that lives writes its next sign within this time, even if an election comes in between. */
export function silenceAfter(sign: Notes["alive"] | undefined): number {
  const { everyMs = 0 } = sign ?? {};
  return 2 * (everyMs > 0 ? Math.min(everyMs, SIGN_MS_MAX) : UNSTATED_SIGN_MS);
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

/** Makes a mark that is later than the last one that was lifted, because any other would count as lifted too. */
export async function newMark(
  notes: BookNotes,
  at: number,
  offSite: readonly OffSiteKey[] = [],
): Promise<Notes["ended"]> {
  const lifted = (await notes.read("began"))?.says.lifts;
  return notes.withWarrant(
    "ended",
    { at: typeof lifted === "number" ? Math.max(at, lifted + 1) : at },
    offSite,
  );
}

/** A warrant that a lift has spent is left out, so the mark still stops the book's payouts. */
export async function endBook(
  { notes, key }: Pick<Rival, "notes" | "key">,
  { warrant, ...mark }: Notes["ended"],
): Promise<void> {
  const { at } = await newMark(notes, mark.at);
  await notes.write("ended", { ...mark, at, ...(warrant && at === mark.at && { warrant }) }, key);
}

/** The mark stays in the store, because a bucket may forbid deleting. */
export async function liftMark(
  { notes, key }: Pick<Rival, "notes" | "key">,
  lift: Pick<Notes["began"], "at" | "replaced" | "hasGap">,
  offSite: readonly OffSiteKey[] = [],
): Promise<void> {
  const [ended, began] = await Promise.all([notes.read("ended"), notes.read("began")]);
  if (ended === undefined) return;
  const says = { ...lift, from: began?.says.from, lifts: ended.says.at };
  await notes.write("began", notes.withWarrant("began", says, offSite), key);
}
