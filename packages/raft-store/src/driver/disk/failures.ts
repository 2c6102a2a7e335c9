import { RaftError, RaftInvariantError } from "../../errors.ts";
import type { UnknownEntryError } from "../../encoding/entry-codec.ts";
import type { NodeId } from "../../units.ts";

const NOT_THE_DISK: Readonly<Record<string, string>> = {
  EACCES: "this user lacks a permission",
  EPERM: "this user lacks a permission",
  ENOENT: "a file or folder was moved or deleted",
};

/** Wraps an error of the file system. Errors of this package stay as they are. */
export function asStorageError(error: unknown, directory: string): unknown {
  if (error instanceof RaftError || error instanceof RaftInvariantError) return error;
  const { message, code = "" } = error as NodeJS.ErrnoException;
  const text = isNoSpace(error)
    ? `the disk of ${directory} is full (${message}). No data are lost: make room, then start the node again`
    : `${NOT_THE_DISK[code] ?? "the disk failed"} in ${directory}: ${message}`;
  return new RaftError("RAFT_STORAGE_FAILED", text, { cause: error });
}

/** Whether a write failed for lack of disk space. */
export function isNoSpace(error: unknown): boolean {
  const { code } = error as NodeJS.ErrnoException;
  return code === "ENOSPC" || code === "EDQUOT";
}

/** Whether a read failed because the file is damaged or gone. Other errors, such as a lack of descriptors, may pass. */
export function isDamage(error: unknown): error is Error {
  const { code } = error as NodeJS.ErrnoException;
  return code === "RAFT_STORAGE_CORRUPT" || code === "ENOENT";
}

/** An entry that this program can neither apply nor skip. */
export function upgradeRequired(from: NodeId, cause: UnknownEntryError): RaftError {
  return new RaftError(
    "RAFT_UPGRADE_REQUIRED",
    `${from} sends ${cause.message}: start this node with the newer program that ${from} runs`,
    { cause },
  );
}
