// A node's work on the archive, all in the background: it writes segments that are due, fetches files that it lacks,
// checks those that it has, and deletes those that the book does not name. A failure only delays the work.
import { statfs } from "node:fs/promises";
import { dirname } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
  ArchiveError,
  type ArchivePolicy,
  type Book,
  type Segment,
  type SegmentDraft,
} from "@quorumbook/betting-core";
import type { Job } from "@quorumbook/server-kit";
import type { ReplicatedLog } from "../replication/log/replicated-log.ts";
import type { NodeFiles } from "./node-files.ts";
import type { PeerFiles } from "./peer-files.ts";
import { fileNameOf, numberInName, type SegmentName } from "../segments/segment-file.ts";
import { SharedCopies } from "./shared-copies.ts";
import type { Permissions } from "../permissions/permissions.ts";

/** The archivist reads the book for this long in one turn. Then requests get as much time. */
const SLICE_MS = 4;
/** Files that no request waits for are fetched at 16 MB/s at most. */
const BYTES_PER_MS = 16_000;
const COMMIT_WAIT_MS = 4_000;
const SHARE_WAIT_MS = 2_000;
const SHARE_PAUSE_MS = 50;
/** One check reads this many files, which is some 6 MB. */
const CHECKED_FILES = 4;

export interface ArchivistPace {
  /** The pause when there is nothing to do. */
  readonly idleMs: number;
  /** A few files are checked in this time. A report without a majority, and a fetch that failed, are repeated after it. */
  readonly slowMs: number;
  /** No file is added with less room, because the log needs it more. */
  readonly freeBytesMin: number;
}

const PACE: ArchivistPace = { idleMs: 1_000, slowMs: 60_000, freeBytesMin: 1 << 30 };

export interface ArchivistOptions {
  readonly log: ReplicatedLog;
  /** The book at this moment. */
  readonly book: () => Book;
  readonly files: NodeFiles;
  readonly peers: PeerFiles;
  readonly permissions: Permissions;
  /** Without a policy, this node writes no segments. */
  readonly policy?: ArchivePolicy | undefined;
  readonly pace?: Partial<ArchivistPace> | undefined;
  readonly onWarning: (message: string) => void;
}

export class Archivist {
  readonly #options: ArchivistOptions;
  readonly #pace: ArchivistPace;
  readonly #copies: SharedCopies | undefined;
  #stopping: AbortSignal | undefined;
  /** The segment that is due, and since when. All times in this class are monotonic milliseconds. */
  #due: { readonly number: number; readonly since: number } | undefined;
  #reported: { readonly plan: string; readonly at: number } | undefined;
  /** Maps each segment whose fetch failed to the time of the failure. */
  readonly #failed = new Map<number, number>();
  /** The list is cached, because it is asked for every second and there may be many thousands of segments. */
  #missing: { readonly asOf: string; readonly segments: readonly Segment[] } | undefined;
  #checkedAt = performance.now();
  /** Checks start at a random file, so that a node that restarts often still checks them all. */
  #checked = Math.floor(Math.random() * 1e6);

  constructor(options: ArchivistOptions) {
    this.#options = options;
    this.#pace = { ...PACE, ...options.pace };
    const shared = options.log.sharedFiles;
    this.#copies = shared && new SharedCopies({ ...options, shared, roundMs: this.#pace.slowMs });
  }

  /** On NATS: how many files the object store lacks. */
  get missingInStore(): number {
    return this.#copies?.missing ?? 0;
  }

  /** Segments without a sound file here, oldest first. */
  get missing(): readonly Segment[] {
    const { book, files } = this.#options;
    const { segments, forgotten } = book().archive;
    const asOf = `${segments.length} ${forgotten} ${files.changes}`;
    if (this.#missing?.asOf !== asOf)
      this.#missing = { asOf, segments: this.#remembered().filter((segment) => !files.has(segment)) };
    return this.#missing.segments;
  }

  /** The missing segments whose last fetch has found no sound copy. */
  get unobtainable(): readonly Segment[] {
    return this.missing.filter(({ number }) => this.#failed.has(number));
  }

  /** For how long the next segment has been due. */
  get overdueMs(): number {
    return this.#due === undefined ? 0 : performance.now() - this.#due.since;
  }

  /** Each resolves to whether it has found something to do. */
  get jobs(): Job[] {
    const copies = this.#copies;
    const job = (name: string, purpose: string, work: () => Promise<boolean>): Job => ({
      name,
      purpose,
      subject: "disk",
      everyMs: this.#pace.idleMs,
      isLong: true,
      busyMs: 0,
      run: (signal) => {
        this.#stopping = signal;
        return work();
      },
    });
    const share = async () => this.#options.log.status().ready && (await copies?.work()) === true;
    return [
      job("archive", "write the next segment", () => this.#writeNext()),
      job("archive-files", "keep the archive's files", () => this.#keepFiles()),
      ...(copies ? [job("archive-copies", "keep the archive on the NATS servers", share)] : []),
    ];
  }

  async #writeNext(): Promise<boolean> {
    const { log, book, files, policy, permissions } = this.#options;
    const source = book();
    const draft = policy === undefined ? undefined : source.archive.next(policy);
    if (draft?.number !== this.#due?.number)
      this.#due = draft && { number: draft.number, since: performance.now() };
    const { nodeId, ready, role } = log.status();
    if (draft === undefined || !ready || role === "learner" || !permissions.allows("jobs")) return false;
    if (draft.plan === this.#reported?.plan && !this.#isLongAgo(this.#reported.at)) return false;
    await this.#requireRoom();
    const hash = await files.folder.write(draft.number, this.#paced(draft));
    files.add({ number: draft.number, hash });
    // An entry may have failed meanwhile, and left the book that was read half changed.
    if (book() !== source) return true;
    // Other nodes have stored the segment meanwhile. This file equals theirs, or is cut short and will be deleted.
    if (book().archive.segments.length >= draft.number) return true;
    if (!(await this.#share({ number: draft.number, hash }))) return false;
    // Writing the file may have taken minutes.
    if (!permissions.allows("jobs")) return false;
    // On NATS, a node that has stopped stays in the list for a day.
    const voters = log
      .status()
      .members.flatMap((member) =>
        member.voter && (member.reachable || log.sharedFiles === undefined) ? [member.nodeId] : [],
      );
    await log.submit(draft.stored({ hash, node: nodeId, voters }), COMMIT_WAIT_MS);
    this.#reported = { plan: draft.plan, at: performance.now() };
    return true;
  }

  /** On NATS, no node reports a file before the servers have it. The leader sends it, and the others wait for that. */
  async #share(segment: SegmentName): Promise<boolean> {
    const { log, files } = this.#options;
    const shared = log.sharedFiles;
    if (shared === undefined) return true;
    const name = fileNameOf(segment);
    for (let waited = 0; waited < SHARE_WAIT_MS; waited += SHARE_PAUSE_MS) {
      if (log.status().role === "leader") {
        if (!(await shared.has(name))) await shared.put(name, files.folder.pieces(segment));
        return true;
      }
      // The servers do not answer while they create the bucket. The leader reports lasting failures.
      if (await shared.has(name).catch(() => false)) return true;
      await this.#sleep(SHARE_PAUSE_MS);
    }
    return false;
  }

  async *#paced(draft: SegmentDraft): AsyncGenerator<Uint8Array> {
    let began = performance.now();
    for (const block of draft.blocks()) {
      if (block !== undefined) yield block;
      if (performance.now() - began < SLICE_MS) continue;
      await this.#sleep(SLICE_MS);
      began = performance.now();
    }
  }

  async #keepFiles(): Promise<boolean> {
    await this.#deleteUnnamed();
    if (this.#isLongAgo(this.#checkedAt)) await this.#checkNext();
    const { files, peers } = this.#options;
    const missing = this.missing.filter(({ number }) =>
      this.#isLongAgo(this.#failed.get(number) ?? Number.NEGATIVE_INFINITY),
    );
    const next = missing.findLast(({ number }) => files.wanted.has(number)) ?? missing.at(-1);
    if (next === undefined || !this.#options.log.status().ready) return false;
    await this.#requireRoom();
    let began = performance.now();
    try {
      await peers.fetch(next, async (bytes) => {
        const tookMs = performance.now() - began;
        await this.#sleep(Math.max(tookMs, bytes / BYTES_PER_MS - tookMs));
        began = performance.now();
      });
    } catch (error) {
      // A file that nobody has must not hold up the others.
      if (error instanceof ArchiveError) this.#failed.set(next.number, performance.now());
      throw error;
    }
    this.#failed.delete(next.number);
    return true;
  }

  /**
   * Deletes the files of forgotten segments, and those with another hash than the book's. Files of segments that are
   * not stored yet stay, because a report of them may be in the log.
   */
  async #deleteUnnamed(): Promise<void> {
    const { files, book } = this.#options;
    const { segments, forgotten } = book().archive;
    if (files.names.size === segments.length - forgotten - this.missing.length) return;
    for (const name of files.names) {
      const segment = segments[(numberInName(name) ?? 0) - 1];
      if (segment !== undefined && (segment.number <= forgotten || fileNameOf(segment) !== name)) {
        await this.#options.log.sharedFiles?.remove(name);
        await files.remove(name);
      }
    }
  }

  async #checkNext(): Promise<void> {
    const { files } = this.#options;
    this.#checkedAt = performance.now();
    await files.scan();
    const segments = this.#remembered();
    for (let left = Math.min(CHECKED_FILES, segments.length); left > 0; left--) {
      const segment = segments[++this.#checked % segments.length] as Segment;
      if (!files.names.has(fileNameOf(segment))) continue;
      await files.folder.check(segment).then(
        () => (files.has(segment) ? undefined : files.add(segment)),
        (error: unknown) => files.noteFailure(segment, error),
      );
      this.#copies?.check(segment);
    }
  }

  async #requireRoom(): Promise<void> {
    const folder = dirname(this.#options.files.folder.path);
    const { bavail, bsize } = await statfs(folder);
    const { freeBytesMin } = this.#pace;
    if (bavail * bsize < freeBytesMin)
      throw new Error(`${folder} has less than ${freeBytesMin >> 20} MiB free`);
  }

  #remembered(): readonly Segment[] {
    const { segments, forgotten } = this.#options.book().archive;
    return segments.slice(forgotten);
  }

  #isLongAgo(time: number): boolean {
    return performance.now() - time >= this.#pace.slowMs;
  }

  /** @throws once the archivist stops */
  #sleep(ms: number): Promise<void> {
    return sleep(ms, undefined, { signal: this.#stopping });
  }
}
