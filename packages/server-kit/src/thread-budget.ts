// How a server shares libuv's thread pool. A call to a folder or a name server that hangs keeps its thread, and no time-out
// gives it back. So those calls get a fixed share, and the log's writes always find a thread.
//
// Calls behind a hanging one are refused, and a lookup then gets the name's last address. The servers replace
// `dns.lookup` for that, because every library connects through it. Where Node cannot restart itself with a larger
// pool, as on Windows, a one-process book looks up one name at a time. In a child process, a hanging call could be
// killed, but even the smallest book would then need two processes.

/** The book's own backup storage, and one other folder. */
export const FOLDER_THREADS = 2;
/** Password hashes always end, so a small pool lets them share the log's threads. */
export const HASH_THREADS = 2;
const LOG_THREADS = 2;
const LOOKUP_THREADS = 6;

/** libuv reads the size once, before any of our code runs, so it must be in the environment of a new process. */
export const THREAD_POOL: Readonly<Record<string, string>> = {
  UV_THREADPOOL_SIZE: String(FOLDER_THREADS + HASH_THREADS + LOG_THREADS + LOOKUP_THREADS),
};

let reserved = 0;

/** Call this in a process that has a log. */
export function reserveLogThreads(): void {
  reserved = FOLDER_THREADS + LOG_THREADS;
}

/** How many DNS lookups may run at once. libuv itself gives them at most half of the pool. */
export function lookupThreads(
  poolSize: number = Number(process.env["UV_THREADPOOL_SIZE"]) || 4,
  reservedThreads: number = reserved,
): number {
  return Math.max(1, Math.min(Math.floor(poolSize / 2), poolSize - reservedThreads));
}
