// The version of the state machine as the log carries it: in a `version` entry, and in the first entry of a log, which
// says what the machine begins with. The nodes' own options could differ.
import { RaftError } from "../errors.ts";

/** What a new cluster's machine is, unless its owner says otherwise. */
export const FIRST_MACHINE_VERSION = 1;

/** 4 bytes, little-endian. */
export function encodeMachineVersion(version: number): Uint8Array {
  const data = new Uint8Array(4);
  new DataView(data.buffer).setUint32(0, version, true);
  return data;
}

/** @throws RaftError `RAFT_STORAGE_CORRUPT` if the bytes are not what `encodeMachineVersion` makes */
export function decodeMachineVersion(data: Uint8Array): number {
  if (data.length !== 4) throw new RaftError("RAFT_STORAGE_CORRUPT", "a version entry cannot be read");
  return new DataView(data.buffer, data.byteOffset, 4).getUint32(0, true);
}
