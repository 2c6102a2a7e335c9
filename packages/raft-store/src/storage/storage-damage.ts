import { RaftError } from "../errors.ts";

const REPLACE_ADVICE =
  "if a majority of the members is healthy, remove this member and let a new one join with an empty directory; if " +
  "not, recover from the sound member with the newest log, which loses least. Only if no member is sound, restore a " +
  "backup into a new cluster.";

interface DamageOptions extends ErrorOptions {
  /** A snapshot of this entry, or of a later one, would replace all that is lost. */
  readonly coveredFrom?: number;
}

/** Damaged data on the disk: `RAFT_STORAGE_CORRUPT`, with file and offset. */
export class StorageDamage extends RaftError {
  /** Path of the file, or of the directory if a file is missing from it. */
  readonly file: string;
  /** The byte offset of the unreadable data. */
  readonly offset: number;
  readonly what: string;
  /** The safe ways back. */
  readonly advice: string;

  constructor(file: string, offset: number, what: string, options: DamageOptions = {}) {
    const advice = adviceFor(options.coveredFrom);
    super("RAFT_STORAGE_CORRUPT", `${file}, offset ${offset}: ${what}. ${advice}`, options);
    this.file = file;
    this.offset = offset;
    this.what = what;
    this.advice = advice;
  }

  /** The message without the advice. */
  get finding(): string {
    return `${this.file}, offset ${this.offset}: ${this.what}`;
  }

  /** The same damage, with the advice to copy a snapshot of this entry or a later one. */
  coveredFrom(index: number): StorageDamage {
    return new StorageDamage(this.file, this.offset, this.what, { cause: this.cause, coveredFrom: index });
  }
}

/** A start treats a copied snapshot like one that the leader has sent, and keeps the node's term, vote and later entries. */
function adviceFor(coveredFrom: number | undefined): string {
  if (coveredFrom === undefined) return `Nothing was changed. Do not delete parts of it: ${REPLACE_ADVICE}`;
  return (
    `Nothing was changed. To repair it, find or take a snapshot of entry ${coveredFrom} or later on a sound member, copy ` +
    `that file from its snapshots directory into this node's, and start again. Otherwise delete nothing: ${REPLACE_ADVICE}`
  );
}
