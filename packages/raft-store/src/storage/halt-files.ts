// What a node must remember about failed entries when it starts again.
import { checksum } from "../encoding/checksum.ts";
import type { Failure } from "../set-aside.ts";
import type { FileSystem } from "./file-system.ts";
import { StorageDamage } from "./storage-damage.ts";

const FAILURE_NAME = "failure.json";
/** The name of an empty file holds the index, because a name cannot be half written. */
const APPLIED_NAME = /^applied-(\d+)$/;

/** The failure that the node has reported, if it still waits for the verdict. @throws RaftError `RAFT_STORAGE_CORRUPT` */
export async function storedFailure(fileSystem: FileSystem, directory: string): Promise<Failure | undefined> {
  if (!(await fileSystem.list(directory)).includes(FAILURE_NAME)) return undefined;
  const path = `${directory}/${FAILURE_NAME}`;
  const file = await fileSystem.open(path, "read");
  let bytes: Buffer;
  try {
    bytes = Buffer.alloc(await file.size());
    await file.read(bytes, 0);
  } finally {
    await file.close();
  }
  try {
    const { crc, ...failure } = JSON.parse(bytes.toString()) as Failure & { crc: number };
    if (crc !== crcOf(failure)) throw new Error("its checksum is wrong");
    return failure;
  } catch (cause) {
    throw new StorageDamage(path, 0, `the failure cannot be read: ${(cause as Error).message}`, { cause });
  }
}

/** Durable on return. */
export async function writeFailure(
  fileSystem: FileSystem,
  directory: string,
  failure: Failure,
): Promise<void> {
  const temporary = `${directory}/${FAILURE_NAME}.tmp`;
  const file = await fileSystem.open(temporary, "create");
  try {
    await file.write(
      [Buffer.from(`${JSON.stringify({ ...failure, crc: crcOf(failure) }, undefined, 2)}\n`)],
      0,
    );
    await file.dataSync();
  } finally {
    await file.close();
  }
  await fileSystem.rename(temporary, `${directory}/${FAILURE_NAME}`);
  await fileSystem.syncDirectory(directory);
}

/** Durable on return. */
export async function removeFailure(fileSystem: FileSystem, directory: string): Promise<void> {
  await fileSystem.remove(`${directory}/${FAILURE_NAME}`);
  await fileSystem.syncDirectory(directory);
}

/** An index that an earlier process has certainly applied; 0 if none is known. */
export async function readApplied(fileSystem: FileSystem, directory: string): Promise<number> {
  return Math.max(0, ...(await appliedIndexes(fileSystem, directory)));
}

/** Notes how far a process that stops in good order has come. If the note is lost, an operator is only warned less. */
export async function noteApplied(fileSystem: FileSystem, directory: string, index: number): Promise<void> {
  const earlier = await appliedIndexes(fileSystem, directory);
  if (index <= Math.max(0, ...earlier)) return;
  await (await fileSystem.open(`${directory}/applied-${index}`, "create")).close();
  await fileSystem.syncDirectory(directory);
  for (const other of earlier) await fileSystem.remove(`${directory}/applied-${other}`);
}

async function appliedIndexes(fileSystem: FileSystem, directory: string): Promise<number[]> {
  return (await fileSystem.list(directory)).flatMap((name) => APPLIED_NAME.exec(name)?.[1] ?? []).map(Number);
}

function crcOf(failure: Failure): number {
  return checksum([Buffer.from(JSON.stringify(failure))]);
}
