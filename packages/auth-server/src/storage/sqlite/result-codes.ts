// https://www.sqlite.org/rescode.html. The lowest byte of a code is its primary code.
export const BUSY = 5;
export const CANTOPEN = 14;

/** Primary codes after which the file cannot be relied on. */
export const FATAL_CODES = new Set([8, 10, 11, 13, CANTOPEN, 26]); // READONLY, IOERR, CORRUPT, FULL, NOTADB
export const BUSY_CODES = new Set([BUSY, 6]); // LOCKED
export const UNIQUE_CODES = new Set([1555, 2067]); // CONSTRAINT_PRIMARYKEY, CONSTRAINT_UNIQUE
export const SYNC_CODES = new Set([1034, 1290]); // IOERR_FSYNC, IOERR_DIR_FSYNC

/** Returns 0 for an error that is not SQLite's. */
export function resultCode(error: unknown): number {
  return error instanceof Error && "errcode" in error && typeof error.errcode === "number"
    ? error.errcode
    : 0;
}

export function codedError(message: string, errcode: number): Error {
  return Object.assign(new Error(message), { errcode });
}
