// What the books at one address tell each other. Servers cannot decrypt, so a note is plain: a line of JSON, and a line
// with its signature by the receipt key, which a restored book inherits. A mark and its lift can also have a warrant: a
// signature by each off-site key that the operator has given.
//
//   ID/signs/NUMBER  the signs of life. Each has a name of its own, because stores limit the versions of a key
//   books/ID.alive   the anchor: one sign, which shows the book's key, and that the store is the right one. A backup of
//                    release 0.3.0, or of a book before version 5, has no other signs
//   books/ID.began   the book has taken the address
//   books/ID.ended   the mark that ends the book
//   books/ID.store   this is the book's store, or the book has moved its backup away
//   ID/leaderships/INDEX-LEADERSHIP  the announcement of a leadership, written before its first object
import { type KeyObject, sign, verify } from "node:crypto";
import { Readable } from "node:stream";
import {
  type History,
  type Leadership,
  type LogPosition,
  positionIn,
} from "@quorumbook/betting-core/internal";
import type { Place } from "../places/port.ts";
import { isSignedOffSite, type OffSiteKey, signOffSite } from "./off-site-key.ts";

/** What the backup has, in terms that depend on no clock. A restore that finds less knows that something is missing. */
export interface StoredUpTo {
  /** It has the book up to this entry. */
  readonly index?: number | undefined;
  readonly accounts?:
    | {
        /** The time in the name of the newest whole copy. */
        readonly copyAt: number;
        /** With its changes, that copy reaches this batch of the journal. */
        readonly batch: number;
        /** It has every change that the book had witnessed by this entry. */
        readonly index: number;
      }
    | undefined;
  /** It has the archive's files up to this number. */
  readonly segments?: number | undefined;
}

/** Times are milliseconds since 1970, by the writer's clock. */
export interface Notes {
  readonly alive: {
    readonly at: number;
    /** This was the last committed entry. */
    readonly index: number;
    /** The backup last had all of each part at this time. Releases up to 1.0.0 do not state that of the archive. */
    readonly completeAt: { readonly book: number; readonly accounts: number; readonly archive?: number };
    /** Releases up to 1.0.0 do not state it. */
    readonly stored?: StoredUpTo;
    /** The next sign follows within this time. The rhythm of release 0.3.0 does not state it. */
    readonly everyMs?: number;
    /** The book has seen its mark, and the backup has its last entry. */
    readonly hasStopped?: true;
    /** This is the time of that mark. Release 0.3.0 does not state it. */
    readonly stoppedBy?: number;
    /** Only while the book has forked: tells this cluster's heartbeats from the other's. */
    readonly writer?: string;
  };
  readonly leadership: {
    readonly at: number;
    /** The announced leadership is the last of these. */
    readonly leaderships: readonly Leadership[];
    /** Its first index. */
    readonly index: number;
  };
  readonly began: {
    readonly at: number;
    /** The book was restored from this one. */
    readonly from?: string | undefined;
    readonly replaced: readonly string[];
    /** The mark of this time is lifted. */
    readonly lifts?: number;
    /** Another book may have run since that mark. */
    readonly hasGap?: true;
    readonly warrant?: readonly string[];
  };
  readonly ended: {
    readonly at: number;
    /** A restore does not know the new book's id. That book adds it when it starts. */
    readonly successor?: string;
    readonly warrant?: readonly string[];
  };
  readonly store: {
    readonly at: number;
    /** The book knows its store by this. */
    readonly token?: string;
    /** The book has left for this address, which is empty if it has no backup any more. */
    readonly movedTo?: string;
  };
}

export interface Note<Kind extends keyof Notes> {
  readonly says: Notes[Kind];
  readonly text: string;
  isSignedBy(key: KeyObject): boolean;
  hasWarrantOf(publicKeys: readonly string[]): boolean;
}

/** A longer object is not a note, and is not read to its end. */
const BYTES_MAX = 65_536;
/** A forged note must not keep a node busy with signatures. */
const SIGNATURES_MAX = 16;
const SIGNS_TRIED_MAX = 64;

export class BookNotes {
  readonly place: Place;
  readonly id: string;

  constructor(place: Place, id: string) {
    this.place = place;
    this.id = id;
  }

  static async allIn(place: Place): Promise<BookNotes[]> {
    const ids = await Array.fromAsync(place.list("books/"), (name) =>
      /^[0-9a-f]{16}\.(age|alive)$/.test(name) ? [name.slice(0, 16)] : [],
    );
    return [...new Set(ids.flat())].map((id) => new BookNotes(place, id));
  }

  write<Kind extends keyof Notes>(kind: Kind, says: Notes[Kind], key: KeyObject): Promise<void> {
    return this.writeText(kind, noteText(this.id, kind, says, key));
  }

  /** Writes a note that is signed already. */
  writeText(kind: keyof Notes, text: string): Promise<void> {
    return this.#put(`books/${this.id}.${kind}`, text);
  }

  /** Returns undefined if there is none, or if the object is not a note. */
  read<Kind extends keyof Notes>(kind: Kind): Promise<Note<Kind> | undefined> {
    return this.#get(`books/${this.id}.${kind}`, kind);
  }

  /** Lists the signs of life, the oldest first. They are counted, because a new leader's clock may be behind. */
  async signNumbers(): Promise<number[]> {
    const names = await Array.fromAsync(this.place.list(`${this.id}/signs/`));
    return names.filter((name) => /^\d{12}$/.test(name)).map(Number);
  }

  writeSign(number: number, says: Notes["alive"], key: KeyObject): Promise<void> {
    return this.#put(this.#signName(number), noteText(this.id, "alive", says, key));
  }

  /** Without a number, it reads the anchor. */
  readSign(number: number | undefined): Promise<Note<"alive"> | undefined> {
    return number === undefined ? this.read("alive") : this.#get(this.#signName(number), "alive");
  }

  async lastSign(): Promise<Notes["alive"] | undefined> {
    // An interrupted copy of the storage can leave the newest ones unreadable.
    for (const number of (await this.signNumbers()).toReversed().slice(0, SIGNS_TRIED_MAX)) {
      const sign = await this.readSign(number);
      if (sign !== undefined) return sign.says;
    }
    return (await this.read("alive"))?.says;
  }

  removeSigns(numbers: readonly number[]): Promise<void> {
    return this.place.remove(numbers.map((number) => this.#signName(number)));
  }

  /** Lists a position of each announced leadership, the lowest index first. */
  async announcements(): Promise<readonly LogPosition[]> {
    const names = await Array.fromAsync(this.place.list(`${this.id}/leaderships/`));
    return names
      .filter((name) => /^\d{16}-[0-9a-f]{16}$/.test(name))
      .map((name) => ({ leadership: name.slice(17), index: Number(name.slice(0, 16)) }));
  }

  /** It states only the leadership's first index, so that it promises no entry which the backup may never get. */
  announce(history: History, at: number, key: KeyObject): Promise<void> {
    const leaderships = history.leaderships.map(({ id, after }) => ({ id, after }));
    const says = { at, leaderships, index: (leaderships.at(-1)?.after ?? 0) + 1 };
    return this.#put(this.#announcementName(positionIn(says)), noteText(this.id, "leadership", says, key));
  }

  /** Returns undefined unless the note is well formed, and is about this position. */
  async readAnnouncement(position: LogPosition): Promise<Note<"leadership"> | undefined> {
    const name = this.#announcementName(position);
    const note = await this.#get(name, "leadership");
    const listed: unknown = note?.says.leaderships;
    const isLeadership = (one: Partial<Leadership> | null): boolean =>
      typeof one?.id === "string" && Number.isSafeInteger(one.after);
    if (note === undefined || !Array.isArray(listed) || !listed.every(isLeadership)) return undefined;
    return this.#announcementName(positionIn(note.says)) === name ? note : undefined;
  }

  removeAnnouncements(positions: readonly LogPosition[]): Promise<void> {
    return this.place.remove(positions.map((position) => this.#announcementName(position)));
  }

  parse<Kind extends keyof Notes>(kind: Kind, text: string): Note<Kind> | undefined {
    const [json = "", signature = ""] = text.split(/\r?\n/);
    const says = datedIn(json) as Notes[Kind] | undefined;
    const isSignedBy = (key: KeyObject): boolean =>
      verify(null, signedPart(this.id, kind, json), key, Buffer.from(signature, "base64"));
    const { warrant, ...rest } = (says ?? { at: 0 }) as Notes["ended"];
    const signatures: unknown[] = Array.isArray(warrant) ? warrant.slice(-SIGNATURES_MAX) : [];
    const hasWarrantOf = (publicKeys: readonly string[]): boolean =>
      publicKeys.some((key) =>
        signatures.some(
          (one) => typeof one === "string" && isSignedOffSite(key, this.#warranted(kind, rest), one),
        ),
      );
    return says && { says, text, isSignedBy, hasWarrantOf };
  }

  withWarrant<Kind extends "ended" | "began">(
    kind: Kind,
    says: Notes[Kind],
    keys: readonly OffSiteKey[],
  ): Notes[Kind] {
    const warrant = keys.map((key) => signOffSite(key, this.#warranted(kind, says)));
    return keys.length === 0 ? says : { ...says, warrant };
  }

  /** Returns the mark, unless it was lifted. Without a key, signatures are not checked. */
  async mark(key?: KeyObject, publicKeys: readonly string[] = []): Promise<Notes["ended"] | undefined> {
    const genuine = <Kind extends keyof Notes>(note: Note<Kind> | undefined): Notes[Kind] | undefined =>
      key === undefined || note?.isSignedBy(key) || note?.hasWarrantOf(publicKeys) ? note?.says : undefined;
    const ended = genuine(await this.read("ended"));
    return ended && genuine(await this.read("began"))?.lifts !== ended.at ? ended : undefined;
  }

  #announcementName({ index, leadership }: LogPosition): string {
    return `${this.id}/leaderships/${String(index).padStart(16, "0")}-${leadership}`;
  }

  #signName(number: number): string {
    return `${this.id}/signs/${String(number).padStart(12, "0")}`;
  }

  async #put(name: string, text: string): Promise<void> {
    await this.place.put(name, Readable.from([Buffer.from(text)]));
  }

  async #get<Kind extends keyof Notes>(name: string, kind: Kind): Promise<Note<Kind> | undefined> {
    let text = "";
    for await (const chunk of (await this.place.get(name)) ?? [])
      if ((text += Buffer.from(chunk).toString("latin1")).length > BYTES_MAX) return undefined;
    return this.parse(kind, text);
  }

  /** The warrant of a mark leaves out the successor, whose node has no off-site key when it adds its id. */
  #warranted(kind: keyof Notes, says: { readonly at: number }): string {
    return `quorumbook warrant ${kind} of ${this.id}\n${JSON.stringify(kind === "ended" ? says.at : says)}`;
  }
}

export function noteText<Kind extends keyof Notes>(
  id: string,
  kind: Kind,
  says: Notes[Kind],
  key: KeyObject,
): string {
  // A note is read byte by byte, but an address may have any letter.
  const json = JSON.stringify(says).replaceAll(
    /[^ -~]/g,
    (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
  return `${json}\n${sign(null, signedPart(id, kind, json), key).toString("base64")}\n`;
}

/** Kind and id are signed too, so that no note can be copied to another name. */
function signedPart(id: string, kind: keyof Notes, json: string): Buffer {
  return Buffer.from(`quorumbook note ${kind} of ${id}\n${json}`);
}

function datedIn(json: string): object | undefined {
  try {
    const value = JSON.parse(json) as { readonly at?: unknown };
    return typeof value.at === "number" && !Number.isNaN(new Date(value.at).getTime()) ? value : undefined;
  } catch {
    return undefined;
  }
}
