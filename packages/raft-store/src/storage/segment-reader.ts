import type { LogPart } from "../core/entry.ts";
import type { LogIndex } from "../units.ts";
import type { FileSystem } from "./file-system.ts";
import type { LogContents } from "./log-contents.ts";
import { readSegmentContents, type SealedSegment } from "./segment-recovery.ts";

type Segment = Pick<SealedSegment, "sequence" | "end">;

/** Reads entries from segments for lagging followers. It caches the last segment, because reads are sequential. */
export class SegmentReader {
  readonly #fileSystem: FileSystem;
  readonly #directory: string;
  #last: { readonly segment: Segment; readonly contents: LogContents } | undefined;
  /** The tail of the serial work queue. */
  #work: Promise<unknown> = Promise.resolve();

  constructor(fileSystem: FileSystem, directory: string) {
    this.#fileSystem = fileSystem;
    this.#directory = directory;
  }

  /**
   * The entries after `after`, up to `through` at most; undefined if the segment has been removed. @throws RaftError
   * `RAFT_STORAGE_CORRUPT`
   */
  read(
    { sequence, end }: Segment,
    after: LogIndex,
    through: number,
    bytesMax: number,
  ): Promise<LogPart | undefined> {
    const part = this.#work.then(async () =>
      (await this.#contentsOf({ sequence, end }))?.part(after, through, bytesMax),
    );
    this.#work = part.catch(() => undefined);
    return part;
  }

  /** Resolves when no file is in use. */
  async close(): Promise<void> {
    await this.#work;
    this.#last = undefined;
  }

  async #contentsOf(segment: Segment): Promise<LogContents | undefined> {
    const last = this.#last;
    if (last?.segment.sequence === segment.sequence && last.segment.end >= segment.end) return last.contents;
    this.#last = undefined;
    try {
      const contents = await readSegmentContents(this.#fileSystem, this.#directory, segment);
      this.#last = { segment, contents };
      return contents;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
  }
}
