// The archive's parts of one node, put together.
import type { ArchivePolicy, Book } from "@quorumbook/betting-core";
import { ProblemError } from "../contract/problem-codes.ts";
import type { ReplicatedLog } from "../replication/log/replicated-log.ts";
import { Archivist, type ArchivistOptions, type ArchivistPace } from "./archivist.ts";
import type { NodeFiles } from "./node-files.ts";
import { PeerFiles } from "./peer-files.ts";
import { type Holder, shortOfCopies, stillToCopy } from "./short-of-copies.ts";

export interface ArchiveSettings {
  /** Its parent must exist. */
  readonly folder: string;
  /** Without a policy, this node writes no segments. It still reads and fetches those that the book has. */
  readonly policy: ArchivePolicy | undefined;
  readonly pace?: Partial<ArchivistPace>;
}

export class NodeArchive {
  readonly files: NodeFiles;
  readonly peers: PeerFiles;
  readonly archivist: Archivist;
  readonly #log: ReplicatedLog;
  readonly #book: () => Book;

  /** Call it once the log is open: the lock on its folder keeps other processes out of the archive too. */
  static async open(options: Omit<ArchivistOptions, "peers">): Promise<NodeArchive> {
    await options.files.folder.removeUnfinished();
    await options.files.scan();
    return new NodeArchive(options);
  }

  private constructor(options: Omit<ArchivistOptions, "peers">) {
    this.files = options.files;
    this.peers = new PeerFiles(options.log, options.files);
    this.archivist = new Archivist({ ...options, peers: this.peers });
    this.#log = options.log;
    this.#book = options.book;
  }

  /**
   * Without this test, replacing all nodes in a row could lose the archive.
   *
   * @throws ProblemError `archive_not_copied` if a file of the member is on no majority of the other voters
   */
  async requireCopiesWithout(leaving: string): Promise<void> {
    const { segments, forgotten } = this.#book().archive;
    if (segments.length === forgotten || this.#log.sharedFiles !== undefined) return;
    const short = shortOfCopies(await this.#holders(), leaving, [...segments.keys()].slice(forgotten));
    if (short.length === 0) return;
    throw new ProblemError({
      code: "archive_not_copied",
      detail: `Without ${leaving}, too few voters would have ${short.length} of the archive's files. Members copy them automatically: try again later.`,
      retryAfter: 5,
    });
  }

  /**
   * A voter counts as a copy of the book, so it must have the archive too.
   *
   * @throws ProblemError `not_caught_up` while the learner lacks files that other members have
   */
  async requireCopiesOn(learner: string): Promise<void> {
    const { segments, forgotten } = this.#book().archive;
    if (segments.length === forgotten) return;
    const lacking = stillToCopy(await this.#holders(), learner, [...segments.keys()].slice(forgotten));
    if (lacking.length === 0) return;
    throw new ProblemError({
      code: "not_caught_up",
      detail: `${learner} lacks ${lacking.length} of the archive's files. It copies them automatically: try again later.`,
      retryAfter: 1,
    });
  }

  #holders(): Promise<Holder[]> {
    const { nodeId, members } = this.#log.status();
    const own = Uint8Array.from(this.#book().archive.segments, (segment) => Number(this.files.has(segment)));
    return Promise.all(
      members.map(async (member) => ({
        ...member,
        files: member.nodeId === nodeId ? own : await this.peers.filesOf(member.nodeId),
      })),
    );
  }
}
