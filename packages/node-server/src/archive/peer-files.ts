// Gets the archive's files from other members, and gives them this node's. It uses the connections of the log.
import { ArchiveError, type Book, type Segment } from "@quorumbook/betting-core";
import { LogError, type ReplicatedLog, type SharedFiles } from "../replication/log/replicated-log.ts";
import { PIECE_BYTES } from "../segments/archive-folder.ts";
import type { NodeFiles } from "./node-files.ts";
import { fileNameOf, SegmentIndex, type SegmentName, type Stretch } from "../segments/segment-file.ts";

const ANSWER_WAIT_MS = 2_000;

type Question =
  /** The answer has one byte for each segment: 1 if the member has a sound file. */
  | { readonly ask: "files" }
  | { readonly ask: "index"; readonly segment: SegmentName }
  | {
      readonly ask: "bytes";
      readonly segment: SegmentName;
      readonly offset: number;
      readonly length: number;
    };

/** This node's answer to another member. The asker checks what it gets. */
export async function answerPeer(files: NodeFiles, book: Book, bytes: Uint8Array): Promise<Uint8Array> {
  const question = JSON.parse(Buffer.from(bytes).toString()) as Question;
  if (question.ask === "files")
    return Uint8Array.from(book.archive.segments, (each) => Number(files.has(each)));
  const { segment } = question;
  if (!Number.isInteger(segment.number) || !/^[0-9a-f]{64}$/.test(segment.hash))
    throw new RangeError("the question names no segment");
  if (question.ask === "index") return files.folder.index(segment).bytes;
  return await files.folder.bytes(segment, question.offset, Math.min(question.length, PIECE_BYTES));
}

export class PeerFiles {
  readonly #log: ReplicatedLog;
  readonly #files: NodeFiles;
  readonly #downloads = new Map<number, Promise<void>>();

  constructor(log: ReplicatedLog, files: NodeFiles) {
    this.#log = log;
    this.#files = files;
  }

  /**
   * Asks which files a member has. The answer has one byte for each segment, and is undefined if the member is silent.
   */
  filesOf(member: string): Promise<Uint8Array | undefined> {
    return this.#ask(member, { ask: "files" });
  }

  /** Gets one block for a query that waits. @throws ArchiveError if no member has it */
  async borrow(segment: Segment, block: number): Promise<void> {
    if (this.#log.sharedFiles !== undefined) return await this.#download(segment, this.#log.sharedFiles);
    const sources = this.#sources();
    const index = await this.#index(segment, sources);
    this.#files.lend(segment, block, await this.#stretch(segment, index, index.stretch(block, 1), sources));
  }

  /**
   * Copies a file. Each piece may come from another place, so several damaged copies can make one sound one.
   *
   * @param pause awaited after each piece
   * @throws ArchiveError if no member has it; errors of the disk
   */
  async fetch(segment: Segment, pause: (bytes: number) => Promise<void>): Promise<void> {
    if (this.#log.sharedFiles !== undefined) return await this.#download(segment, this.#log.sharedFiles);
    const sources = this.#sources();
    const index = await this.#index(segment, sources);
    await this.#files.folder.receive(segment, this.#pieces(segment, index, sources, pause));
    this.#files.add(segment);
  }

  /** Requests that need the same file share one download. */
  #download(segment: Segment, shared: SharedFiles): Promise<void> {
    const running =
      this.#downloads.get(segment.number) ??
      this.#files.folder
        .receive(segment, shared.get(fileNameOf(segment)))
        .then(
          () => this.#files.add(segment),
          (error: Error) => {
            if ("syscall" in error) throw error;
            shared.askFor(fileNameOf(segment));
            throw new ArchiveError(
              "ARCHIVE_UNAVAILABLE",
              segment.number,
              0,
              `cannot be read from NATS: ${error.message}`,
            );
          },
        )
        .finally(() => this.#downloads.delete(segment.number));
    this.#downloads.set(segment.number, running);
    return running;
  }

  async *#pieces(
    segment: Segment,
    index: SegmentIndex,
    sources: string[],
    pause: (bytes: number) => Promise<void>,
  ): AsyncGenerator<Uint8Array> {
    for (const stretch of index.stretches(PIECE_BYTES)) {
      const own = await this.#files.folder
        .bytes(segment, stretch.offset, stretch.length)
        .catch(() => undefined);
      yield own !== undefined && index.matches(stretch, own)
        ? own
        : await this.#stretch(segment, index, stretch, sources);
      await pause(stretch.length);
    }
    yield index.bytes;
  }

  #index(segment: Segment, sources: string[]): Promise<SegmentIndex> {
    return this.#fromAny(segment, sources, async (member) => {
      const bytes = await this.#ask(member, { ask: "index", segment: nameOf(segment) });
      return bytes === undefined ? undefined : SegmentIndex.of(segment, bytes);
    });
  }

  #stretch(segment: Segment, index: SegmentIndex, stretch: Stretch, sources: string[]): Promise<Uint8Array> {
    return this.#fromAny(segment, sources, async (member) => {
      const pieces: Uint8Array[] = [];
      for (let done = 0; done < stretch.length; done += PIECE_BYTES) {
        const range = { offset: stretch.offset + done, length: Math.min(PIECE_BYTES, stretch.length - done) };
        const piece = await this.#ask(member, { ask: "bytes", segment: nameOf(segment), ...range });
        if (piece === undefined) return undefined;
        pieces.push(piece);
      }
      const bytes = Buffer.concat(pieces);
      return index.matches(stretch, bytes) ? bytes : undefined;
    });
  }

  /**
   * Asks one member after another.
   *
   * @param sources the members to ask. One that fails moves to the end, so that a silent member is waited for only once
   */
  async #fromAny<Found>(
    segment: Segment,
    sources: string[],
    get: (member: string) => Promise<Found | undefined>,
  ): Promise<Found> {
    for (let left = sources.length; left > 0; left--) {
      const found = await get(sources[0] as string);
      if (found !== undefined) return found;
      sources.push(sources.shift() as string);
    }
    throw new ArchiveError("ARCHIVE_UNAVAILABLE", segment.number, 0, "is on no reachable member");
  }

  /** Lists the members to ask. Followers come first, because the leader has the most to do. */
  #sources(): string[] {
    const { nodeId, leader, members } = this.#log.status();
    return members
      .filter((member) => member.nodeId !== nodeId && member.reachable)
      .map((member) => member.nodeId)
      .toSorted((one, other) => Number(one === leader) - Number(other === leader));
  }

  async #ask(member: string, question: Question): Promise<Uint8Array | undefined> {
    try {
      return await this.#log.ask?.(member, Buffer.from(JSON.stringify(question)), ANSWER_WAIT_MS);
    } catch (error) {
      if (error instanceof LogError) return undefined;
      throw error;
    }
  }
}

function nameOf({ number, hash }: Segment): SegmentName {
  return { number, hash };
}
