import { RaftError } from "../errors.ts";

const REPLACE_ADVICE =
  "if a majority of the members is healthy, remove this member and let a new one join with an empty directory; if " +
  "not, recover from the sound member with the newest log, which loses least. Only if no member is sound, restore a " +
  "backup into a new cluster.";

/** A start treats such a copy like a snapshot that the leader has sent, and keeps the node's log and vote. */
const SNAPSHOT_ADVICE =
  "To repair it, take a snapshot on a sound member, copy that file from its snapshots directory into this one, and " +
  "start again. The copy's name must not sort before this file's.";

/** The safe ways back from damage to this file. */
export function adviceOnDamage(file: string): string {
  return file.endsWith(".snapshot")
    ? `Nothing was changed. ${SNAPSHOT_ADVICE} Otherwise delete nothing: ${REPLACE_ADVICE}`
    : `Nothing was changed. Do not delete parts of it: ${REPLACE_ADVICE}`;
}

/** Damaged data on the disk: `RAFT_STORAGE_CORRUPT`, with file and offset. */
export class StorageDamage extends RaftError {
  /** Path of the file, or of the directory if a file is missing from it. */
  readonly file: string;
  /** The byte offset of the unreadable data. */
  readonly offset: number;
  readonly what: string;

  constructor(file: string, offset: number, what: string, options?: ErrorOptions) {
    super("RAFT_STORAGE_CORRUPT", `${file}, offset ${offset}: ${what}. ${adviceOnDamage(file)}`, options);
    this.file = file;
    this.offset = offset;
    this.what = what;
  }
}
