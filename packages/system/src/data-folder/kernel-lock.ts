// Locks that the kernel keeps. They end with their process, and every container on the same volume sees them.
// Node.js has no file locks, so these are SQLite's on an empty database, like the lock of a node's own folder.
import { existsSync, rmSync, statSync } from "node:fs";
import type { DatabaseSync as Database } from "node:sqlite";
import { writeDisposableSync } from "@quorumbook/raft-store/platform";
import { isSystemError } from "../processes/process-identity.ts";

const SQLITE_BUSY = 5;
/** A process that only asks about a lock holds it for a moment. */
const ASKER_MS = 250;

/** Keep it reachable, because garbage collection would close its file. */
export interface KernelLock {
  /** Deletes the file too. Call it once. */
  release(): void;
}

/** @returns "held" if another has the lock, and "unavailable" if this file cannot be created or locked */
export function takeKernelLock(file: string): KernelLock | "held" | "unavailable" {
  for (;;) {
    let database: Database | undefined;
    try {
      const inode = inodeOf(file) ?? create(file);
      database = open(file, false);
      // Nothing is written, but SQLite would still create a journal file.
      database.exec(`pragma busy_timeout = ${ASKER_MS}; pragma journal_mode = memory; begin exclusive`);
      if (inode !== undefined && inodeOf(file) === inode) return lockOf(file, database);
      // The last holder has deleted the file meanwhile, so nobody would see this lock.
      database.close();
    } catch (error) {
      database?.close();
      return isBusy(error) ? "held" : "unavailable";
    }
  }
}

/** It changes no file. A file that cannot be asked counts as not locked. */
export function isKernelLocked(file: string): boolean {
  if (!existsSync(file)) return false;
  let database: Database | undefined;
  try {
    database = open(file, true);
    database.exec("pragma schema_version");
    return false;
  } catch (error) {
    return isBusy(error);
  } finally {
    database?.close();
  }
}

function inodeOf(file: string): bigint | undefined {
  return statSync(file, { bigint: true, throwIfNoEntry: false })?.ino;
}

/** It never opens an existing file, because closing that would drop this process's lock on it. */
function create(file: string): bigint | undefined {
  try {
    writeDisposableSync(file, "", { inPlace: "wx" });
  } catch (error) {
    if (!isSystemError(error, "EEXIST")) throw error;
  }
  return inodeOf(file);
}

/** SQLite is loaded late, because most commands never get here. */
function open(file: string, readOnly: boolean): Database {
  const { DatabaseSync } = process.getBuiltinModule("node:sqlite");
  return new DatabaseSync(file, { readOnly });
}

function lockOf(file: string, database: Database): KernelLock {
  return {
    release() {
      // The file must go while it is locked. Windows refuses that, but it also deletes no file that the next holder has open.
      const isDeleted = tryToDelete(file);
      database.close();
      if (!isDeleted) tryToDelete(file);
    },
  };
}

/** A file that stays locks nothing. */
function tryToDelete(file: string): boolean {
  try {
    rmSync(file, { force: true });
    return true;
  } catch {
    return false;
  }
}

function isBusy(error: unknown): boolean {
  return (error as { readonly errcode?: number }).errcode === SQLITE_BUSY;
}
