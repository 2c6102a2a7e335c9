import type { LoggedEntry } from "@quorumbook/raft-store";
import type { CommittedEntry } from "./log-administration.ts";

export function committedEntryOf({ index, at, type, data, setAside }: LoggedEntry): CommittedEntry {
  if (type === "command") return { index, at, command: data, ...(setAside && { setAside }) };
  // A version is four bytes, little-endian.
  return type === "version"
    ? { index, at, version: new DataView(data.buffer, data.byteOffset).getUint32(0, true) }
    : { index, at };
}
