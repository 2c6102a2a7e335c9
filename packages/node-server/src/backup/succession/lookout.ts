// A node without a leader cannot tell whether the book is down, or goes on without it. The store can: a leader writes its signs
// of life there. The node watches them in the background, and notes what it has seen for `recover`, which need not watch again.
import { join } from "node:path";
import { readDisposable, writeDurably } from "@quorumbook/raft-store/platform";
import type { Job } from "@quorumbook/server-kit";
import type { ReplicatedLog } from "../../replication/log/replicated-log.ts";
import type { Place } from "../places/port.ts";
import { BookNotes } from "./notes.ts";
import { silenceAfter } from "./rivals.ts";

const FILE = "lookout.json";
/** An election takes less time, and so does the last sign of a node that has just led. */
const LEADERLESS_MS = 2_000;
/** The store is read so many times in each span of silence that counts. */
const LOOKS = 8;
/** A store that has not answered for so long shows nothing. */
export const STORE_WAIT_MS = 5_000;

export type Sighting =
  /** Another node has written a sign since this one lost the leader. */
  | { readonly is: "alive" }
  | { readonly is: "silent" }
  | { readonly is: "watched"; readonly leftMs: number }
  /** There is no store, or it does not answer, or it is not the book's any more. */
  | { readonly is: "hidden" };

/** What a node leaves in its folder. */
export interface Watched {
  readonly bookId: string;
  /** The time that the last sign states. It is only a name, and no clock is compared with it. */
  readonly signAt?: number;
  /** No other sign has followed for so long. */
  readonly silentMs?: number;
  /** By this machine's clock, the book counts as living until then. */
  readonly livesUntil?: number;
}

export interface LookoutOptions {
  readonly log: Pick<ReplicatedLog, "status">;
  readonly bookId: () => string | undefined;
  readonly place: Place | undefined;
  readonly dataDir: string | undefined;
}

/** Its times are monotonic. */
interface Seen {
  readonly signAt: number;
  readonly silenceMs: number;
  readonly since: number;
  readonly until: number;
  /** It has followed another sign. */
  readonly isNew: boolean;
}

export class Lookout {
  readonly #options: LookoutOptions;
  #ledAt = performance.now();
  #askedAt: number | undefined;
  #nextAt = 0;
  #seen: Seen | "nothing" | undefined;
  #noted = "";
  readonly job: Job = {
    name: "lookout",
    purpose: "watch the backup for heartbeats of the other machines",
    subject: "backup",
    everyMs: 500,
    retryMs: 2_000,
    quietMs: 10_000,
    run: () => this.look(),
  };

  constructor(options: LookoutOptions) {
    this.#options = options;
  }

  /** It means something only while the node has no leader. It never waits. */
  get sighting(): Sighting {
    const { place, bookId } = this.#options;
    const seen = this.#seen;
    const hangs = performance.now() - (this.#askedAt ?? Infinity) > STORE_WAIT_MS;
    if (place === undefined || bookId() === undefined || seen === "nothing" || hangs) return { is: "hidden" };
    if (seen === undefined) return { is: "watched", leftMs: silenceAfter(undefined) };
    const leftMs = seen.silenceMs - (seen.until - seen.since);
    if (leftMs <= 0) return { is: "silent" };
    return seen.isNew ? { is: "alive" } : { is: "watched", leftMs };
  }

  async look(): Promise<void> {
    const { log, place } = this.#options;
    const [now, bookId] = [performance.now(), this.#options.bookId()];
    if (place === undefined || bookId === undefined) return;
    if (log.status().leader !== undefined) [this.#ledAt, this.#seen, this.#nextAt] = [now, undefined, 0];
    else if (now >= Math.max(this.#ledAt + LEADERLESS_MS, this.#nextAt))
      await this.#read(new BookNotes(place, bookId));
    await this.#note(bookId);
  }

  async #read(notes: BookNotes): Promise<void> {
    const [last, askedAt] = [this.#seen === "nothing" ? undefined : this.#seen, performance.now()];
    this.#askedAt = askedAt;
    try {
      const sign = await presentSign(notes);
      const [silenceMs, now] = [silenceAfter(sign), performance.now()];
      if (sign === undefined) this.#seen = "nothing";
      else if (sign.at === last?.signAt) this.#seen = { ...last, until: askedAt };
      else this.#seen = { signAt: sign.at, silenceMs, since: now, until: now, isNew: last !== undefined };
      this.#nextAt = askedAt + silenceMs / LOOKS;
    } catch (error) {
      this.#seen = "nothing";
      throw error;
    } finally {
      this.#askedAt = undefined;
    }
  }

  /** It is durable for the sake of the book's id, which `recover` finds nowhere else. */
  async #note(bookId: string): Promise<void> {
    const { dataDir } = this.#options;
    const seen = this.#seen === "nothing" ? undefined : this.#seen;
    const silentMs = seen && Math.round(Math.min(seen.until - seen.since, seen.silenceMs));
    const key = JSON.stringify([bookId, seen?.signAt, silentMs]);
    if (dataDir === undefined || key === this.#noted) return;
    const livesUntil = seen?.isNew === true ? Date.now() + seen.silenceMs - (silentMs ?? 0) : undefined;
    await writeDurably(
      join(dataDir, FILE),
      JSON.stringify({ bookId, signAt: seen?.signAt, silentMs, livesUntil }),
    );
    this.#noted = key;
  }
}

/** Returns the book's last sign, unless the book has moved its backup away from this store. */
export async function presentSign(notes: BookNotes): ReturnType<BookNotes["lastSign"]> {
  return (await notes.read("store"))?.says.movedTo === undefined ? await notes.lastSign() : undefined;
}

/** Without it, a command only has to watch for itself, so damage counts as absence. */
export function readWatched(dataDir: string): Watched | undefined {
  return readDisposable<Watched>(join(dataDir, FILE));
}
