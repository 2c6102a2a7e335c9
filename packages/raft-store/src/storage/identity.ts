import { unknownVersion } from "../errors.ts";
import type { NodeId } from "../units.ts";
import { asBuffer } from "../encoding/bytes.ts";
import { checksum } from "../encoding/checksum.ts";
import { type FileSystem, openUncached } from "./file-system.ts";
import { StorageDamage } from "./storage-damage.ts";

/**
 * Identifies the owner of a data directory. A new directory gets a new incarnation, so peers can detect that a node has
 * lost its data.
 */
export interface Identity {
  readonly clusterId: string;
  readonly nodeId: NodeId;
  readonly incarnation: string;
  /**
   * Identifies the cluster's history. It is empty for the original cluster, and changes with a restore from backup or a
   * recovery from a lost majority. Nodes of different epochs refuse each other, because one may lack entries that the
   * other acknowledged. Null on a joining node, which adopts the epoch of its first peer.
   */
  readonly epoch: string | null;
  /** The log has been created. From then on, a missing log means data loss. */
  readonly begun: boolean;
  /** The voters' incarnations: from committed cluster entries, or else as first seen. */
  readonly peers: Readonly<Record<string, string>>;
  /** The first members' addresses by id; empty if the node joined. Absent in older files. */
  readonly firstMembers?: Readonly<Record<NodeId, string>>;
  /**
   * The ids that the cluster began with, as text. Nodes with different lists refuse each other. A joiner takes the list
   * of the first member it meets. Missing if the first release or a restore began the cluster.
   */
  readonly firstList?: string | undefined;
}

const IDENTITY_NAME = "identity.json";
/** 3 added `firstMembers`, 4 `firstList`. */
const VERSIONS_READ = new Set([2, 3, 4]);

/** Reads a directory's identity, if it has one, and writes nothing. @throws RaftError `RAFT_STORAGE_CORRUPT` */
export async function readIdentity(fileSystem: FileSystem, directory: string): Promise<Identity | undefined> {
  if (!(await fileSystem.list(directory)).includes(IDENTITY_NAME)) return undefined;
  const path = `${directory}/${IDENTITY_NAME}`;
  const file = await openUncached(fileSystem, path);
  try {
    const bytes = new Uint8Array(await file.size());
    await file.read(bytes, 0);
    return decodeIdentity(bytes);
  } catch (cause) {
    if (cause instanceof StorageDamage) throw cause;
    const what = `the node's identity cannot be read: ${(cause as Error).message}`;
    throw new StorageDamage(path, 0, what, { cause });
  } finally {
    await file.close();
  }
}

/** The damage of a directory that has data, but no identity. */
export function missingIdentity(directory: string): StorageDamage {
  return new StorageDamage(
    `${directory}/${IDENTITY_NAME}`,
    0,
    "the file is missing, but the directory contains data",
  );
}

/** Replaces the identity file. Durable on return. */
export async function writeIdentity(
  fileSystem: FileSystem,
  directory: string,
  identity: Identity,
): Promise<void> {
  const text = JSON.stringify({ version: 4, crc: crcOf(identity), identity }, undefined, 2);
  const temporary = `${directory}/${IDENTITY_NAME}.tmp`;
  const file = await fileSystem.open(temporary, "create");
  try {
    await file.write([Buffer.from(`${text}\n`, "utf8")], 0);
    await file.dataSync();
  } finally {
    await file.close();
  }
  await fileSystem.rename(temporary, `${directory}/${IDENTITY_NAME}`);
  await fileSystem.syncDirectory(directory);
}

function decodeIdentity(bytes: Uint8Array): Identity {
  const { version, crc, identity } = JSON.parse(asBuffer(bytes).toString("utf8")) as {
    version: number;
    crc: number;
    identity: Identity;
  };
  if (!VERSIONS_READ.has(version)) throw unknownVersion(version);
  if (crc !== crcOf(identity)) throw new Error("its checksum is wrong");
  return identity;
}

function crcOf(identity: Identity): number {
  const { clusterId, nodeId, incarnation, epoch, begun, peers, firstMembers, firstList } = identity;
  const fields: unknown[] = [clusterId, nodeId, incarnation, epoch, begun, peers];
  if (firstMembers !== undefined) fields.push(firstMembers);
  if (firstList !== undefined) fields.push(firstList);
  const text = JSON.stringify(fields);
  return checksum([Buffer.from(text, "utf8")]);
}
