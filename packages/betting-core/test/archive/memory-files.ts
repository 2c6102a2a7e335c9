// The files of an archive, in memory.

import { createHash } from "node:crypto";
import { ArchiveError, type ArchiveFiles, type Segment, type SegmentDraft } from "../../src/index.ts";

export class MemoryFiles implements ArchiveFiles {
  readonly byHash = new Map<string, Uint8Array[]>();
  isReadable = true;
  reads = 0;

  /** @returns the file's hash */
  write(draft: Pick<SegmentDraft, "blocks">): string {
    const blocks = [...draft.blocks()].filter((block) => block !== undefined);
    const hash = createHash("sha256");
    for (const block of blocks) hash.update(`${block.length} `).update(block);
    const name = hash.digest("hex");
    this.byHash.set(name, blocks);
    return name;
  }

  read(segment: Segment, block: number): Uint8Array {
    const bytes = this.isReadable ? this.byHash.get(segment.hash)?.[block] : undefined;
    if (bytes === undefined)
      throw new ArchiveError("ARCHIVE_UNAVAILABLE", segment.number, block, "is not here");
    this.reads++;
    return bytes;
  }
}
