// With lease reads a node promises not to vote for a while (core/lease.ts). Its next process must keep that promise,
// even with a shorter time-out. The name of an empty file holds the duration, because a name cannot be half written.
import type { FileSystem } from "./file-system.ts";

const NAME = /^promise-(\d+)ms$/;

/**
 * Records durably what this process will promise; 0 for nothing.
 *
 * @returns the longest promise of earlier processes, in milliseconds
 */
export async function recordPromise(
  fileSystem: FileSystem,
  directory: string,
  promiseMs: number,
): Promise<number> {
  const earlier = await recorded(fileSystem, directory);
  if (promiseMs > 0) {
    await (await fileSystem.open(pathOf(directory, promiseMs), "create")).close();
    await fileSystem.syncDirectory(directory);
  }
  return Math.max(0, ...earlier);
}

/** Removes the records of earlier processes. Call it only after their promises have ended. */
export async function removeOldPromises(
  fileSystem: FileSystem,
  directory: string,
  promiseMs: number,
): Promise<void> {
  for (const other of await recorded(fileSystem, directory)) {
    if (other !== promiseMs) await fileSystem.remove(pathOf(directory, other));
  }
}

async function recorded(fileSystem: FileSystem, directory: string): Promise<number[]> {
  return (await fileSystem.list(directory)).flatMap((name) => NAME.exec(name)?.[1] ?? []).map(Number);
}

function pathOf(directory: string, promiseMs: number): string {
  return `${directory}/promise-${promiseMs}ms`;
}
