import { RaftError } from "../errors.ts";

/** The advice for any kind of corruption. */
export const DAMAGE_ADVICE =
  "Nothing was changed. Do not delete parts of it: if a majority of the members is healthy, remove this member and " +
  "let a new one join with an empty directory; if not, recover from the sound member with the newest log, which " +
  "loses least. Only if no member is sound, restore a backup into a new cluster.";

/** Damaged data on the disk: `RAFT_STORAGE_CORRUPT`, with file and offset. */
export class StorageDamage extends RaftError {
  /** Path of the file, or of the directory if a file is missing from it. */
  readonly file: string;
  /** The byte offset of the unreadable data. */
  readonly offset: number;
  readonly what: string;

  constructor(file: string, offset: number, what: string, options?: ErrorOptions) {
    super("RAFT_STORAGE_CORRUPT", `${file}, offset ${offset}: ${what}. ${DAMAGE_ADVICE}`, options);
    this.file = file;
    this.offset = offset;
    this.what = what;
  }
}
