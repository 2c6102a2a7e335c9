// Encodes the machine version for `version` entries and for the first entry of a log. The log records the initial
// version because the nodes' options could differ.
import { RaftError } from "../errors.ts";

/** The default machine version of a new cluster. */
export const FIRST_MACHINE_VERSION = 1;

/** 4 bytes, little-endian. */
export function encodeMachineVersion(version: number): Uint8Array {
  const data = new Uint8Array(4);
  new DataView(data.buffer).setUint32(0, version, true);
  return data;
}

/** @throws RaftError `RAFT_STORAGE_CORRUPT` if the bytes are not a valid version */
export function decodeMachineVersion(data: Uint8Array): number {
  if (data.length !== 4) throw new RaftError("RAFT_STORAGE_CORRUPT", "a version entry cannot be read");
  return new DataView(data.buffer, data.byteOffset, 4).getUint32(0, true);
}
