// Searches backup storage for entries that a history lacks. It needs only names and notes, because servers cannot decrypt.
import type { KeyObject } from "node:crypto";
import { type History, type LogPosition, positionIn } from "@quorumbook/betting-core/internal";
import {
  BookCopy,
  isPartOf,
  isSealedBy,
  NO_SNAPSHOT,
  type Position,
  type StoredEntries,
} from "../book-copy.ts";
import type { BookNotes } from "../succession/notes.ts";
import { type Evidence, missingAfter } from "./decisions.ts";

/** A search begins this far before the end of the own log, if the backup has an own entry there. */
const NEAR = { index: 500, at: 60_000 };
/** Each comparison of times reads the own log once. */
const TIMES_COMPARED_MAX = 16;

/** Evidence, with the times of the first and last object that it stands for. */
export interface DatedEvidence extends Evidence {
  readonly firstAt: number;
  readonly lastAt: number;
}

export interface Surveyor {
  readonly history: History;
  /** The last applied entry, with or without a command. */
  readonly end: Position;
  /** The time of an entry, if the log still has it. */
  readonly timeOf: (index: number) => Promise<number | undefined>;
  /** Overlapping objects from before this time are ignored unless they have a position, because older releases left such. */
  readonly startedAt: number;
  readonly key?: KeyObject;
  readonly retiredKeys?: readonly KeyObject[];
  readonly onProgress?: () => void;
}

export interface Survey {
  readonly evidence: readonly DatedEvidence[];
  readonly announced: readonly LogPosition[];
}

/**
 * Another history shows either as an unknown leadership, or as a known one that goes on too long. A leader uploads only
 * after a search, so the second kind can only be new if it sorts after the last own object.
 *
 * @param from an own entry that the backup is known to have
 */
export async function survey(notes: BookNotes, own: Surveyor, from?: Position): Promise<Survey> {
  const { history, end, key } = own;
  const copy = new BookCopy(notes.place, notes.id);
  const found = new Map<string, DatedEvidence>();
  const isOwn = (
    { name, at, position }: Pick<StoredEntries, "name" | "at" | "position">,
    index: number,
  ): boolean => {
    if (
      position === undefined
        ? index <= end.index && isPartOf(history, unnamed(index))
        : isPartOf(history, position)
    )
      return true;
    own.onProgress?.();
    const isAuthentic = key !== undefined && isSealedBy(name, key);
    merge(found, {
      position: position ?? unnamed(index),
      ancestry: [],
      isAuthentic,
      firstAt: at,
      lastAt: at,
    });
    return false;
  };
  const snapshot = (await copy.snapshots()).filter((one) => isOwn(one, one.index)).at(-1) ?? NO_SNAPSHOT;
  own.onProgress?.();

  /** @returns the last own object, and those that overlap. Only their times can show that two clusters wrote them */
  const scan = async (after: Position): Promise<StoredEntries[]> => {
    const overlapping = new Set<StoredEntries>();
    let last: StoredEntries | undefined;
    for await (const object of copy.entriesAfter(after)) {
      if (!isOwn(object, object.last)) continue;
      if (last !== undefined && object.first <= last.last)
        for (const one of [last, object])
          if (one.position !== undefined || one.at >= own.startedAt) overlapping.add(one);
      last = object;
    }
    return last === undefined ? [] : [...overlapping.add(last)].slice(-TIMES_COMPARED_MAX);
  };
  const near = {
    index: Math.max(snapshot.index, end.index - NEAR.index),
    at: Math.max(snapshot.at, end.at - NEAR.at),
  };
  let doubtful = await scan(from ?? near);
  if (from === undefined && doubtful.length === 0 && found.size === 0) doubtful = await scan(snapshot);
  const evidence = [...found.values()];
  for (const { last, at, position = unnamed(last) } of doubtful)
    if (((await own.timeOf(last)) ?? at) !== at)
      evidence.push({
        position,
        ancestry: [],
        isAuthentic: false,
        isContradicted: true,
        firstAt: at,
        lastAt: at,
      });
  if (history.leaderships.length === 0 && evidence.length > 0)
    evidence.push(...(await heartbeatAhead(notes, own)));
  own.onProgress?.();

  const announced = await notes.announcements();
  return { announced, evidence: await withAncestry(notes, own, announced, evidence) };
}

/** Adds the unknown leaderships, and drops those of a machine that was removed from the cluster. */
async function withAncestry(
  notes: BookNotes,
  { history, key, retiredKeys = [], onProgress }: Surveyor,
  announced: readonly LogPosition[],
  objects: readonly DatedEvidence[],
): Promise<DatedEvidence[]> {
  let evidence = [...objects];
  for (const position of announced) {
    const note = isPartOf(history, position) ? undefined : await notes.readAnnouncement(position);
    if (note === undefined) continue;
    onProgress?.();
    const { at, leaderships: ancestry } = note.says;
    const isAuthentic = key !== undefined && note.isSignedBy(key);
    if (!isAuthentic && retiredKeys.some((retired) => note.isSignedBy(retired))) {
      const foreign = ancestry.filter(({ id }) => !history.leaderships.some((known) => known.id === id));
      evidence = evidence.filter(
        (one) => one.isAuthentic || !foreign.some(({ id }) => id === one.position.leadership),
      );
      continue;
    }
    const isExplained = (one: Evidence): boolean =>
      (isAuthentic || !one.isAuthentic) && ancestry.some(({ id }) => id === one.position.leadership);
    evidence = evidence.map((one) => (isExplained(one) ? { ...one, ancestry } : one));
    evidence.push({ position, ancestry, isAuthentic, firstAt: at, lastAt: at });
  }
  return evidence;
}

/** Before version 8, only a heartbeat has a signed index. */
async function heartbeatAhead(notes: BookNotes, { key, end }: Surveyor): Promise<DatedEvidence[]> {
  const heartbeat = await notes.readSign((await notes.signNumbers()).at(-1));
  if (key === undefined || heartbeat?.isSignedBy(key) !== true || heartbeat.says.index <= end.index)
    return [];
  const { index, at } = heartbeat.says;
  return [{ position: unnamed(index), ancestry: [], isAuthentic: true, firstAt: at, lastAt: at }];
}

function unnamed(index: number): LogPosition {
  return { leadership: "", index };
}

/** Of a leadership's objects, only the furthest matters. */
function merge(found: Map<string, DatedEvidence>, next: DatedEvidence): void {
  const group = `${next.position.leadership} ${next.isAuthentic}`;
  const known = found.get(group) ?? next;
  const furthest = next.position.index > known.position.index ? next : known;
  found.set(group, { ...furthest, firstAt: Math.min(known.firstAt, next.firstAt) });
}

export interface MissingEntries {
  /** Says how many they are, and from when. */
  readonly text: string;
  readonly firstAt: number;
  /** The furthest of them. */
  readonly last: LogPosition;
  /** Whether the names of the objects tell them from the own entries. */
  readonly areDistinct: boolean;
}

/** Sums up what a history lacks. */
export function missingEntries(own: History, evidence: readonly DatedEvidence[]): MissingEntries | undefined {
  const missing = evidence.filter((one) => missingAfter(own, one) !== undefined);
  const last = missing.toSorted((a, b) => a.position.index - b.position.index).at(-1);
  if (last === undefined) return undefined;
  const count = last.position.index - (missingAfter(own, last) ?? 0);
  const firstAt = Math.min(...missing.map((one) => one.firstAt));
  const [from, until] = [firstAt, Math.max(...missing.map((one) => one.lastAt))].map((at) =>
    new Date(at).toISOString(),
  );
  const areDistinct =
    positionIn(own).leadership !== "" && !missing.some((one) => one.isContradicted === true);
  const entries = `${areDistinct ? "" : "at least "}${count} log ${count === 1 ? "entry" : "entries"}`;
  return { text: `${entries}, written from ${from} to ${until}`, firstAt, last: last.position, areDistinct };
}
