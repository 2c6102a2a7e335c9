// Consecutive log entries as bytes. Numbers are little-endian:
//
//   format (1), index of the first entry (8)
//   for each entry: its time (8), the book's version or 0 (1), the length of its command or 0 (4), the command
//
// The encryption around it notices damage.
import type { CommittedEntry } from "../replication/log/log-administration.ts";

const FORMAT = 1;
const HEAD_BYTES = 9;
const ENTRY_BYTES = 13;

export function encodeEntries(entries: readonly CommittedEntry[]): Uint8Array {
  const bytes = Buffer.allocUnsafe(
    entries.reduce((sum, { command }) => sum + ENTRY_BYTES + (command?.length ?? 0), HEAD_BYTES),
  );
  let end = bytes.writeDoubleLE(entries[0]?.index ?? 0, bytes.writeUInt8(FORMAT));
  for (const { at, version = 0, command } of entries) {
    end = bytes.writeUInt32LE(command?.length ?? 0, bytes.writeUInt8(version, bytes.writeDoubleLE(at, end)));
    if (command === undefined) continue;
    bytes.set(command, end);
    end += command.length;
  }
  return bytes;
}

export function decodeEntries(bytes: Buffer): CommittedEntry[] {
  if (bytes[0] !== FORMAT) throw new Error(`it has the format ${bytes[0]}, which this release does not know`);
  const entries: CommittedEntry[] = [];
  const first = bytes.readDoubleLE(1);
  for (let start = HEAD_BYTES; start < bytes.length; ) {
    const length = bytes.readUInt32LE(start + 9);
    const end = start + ENTRY_BYTES + length;
    entries.push({
      index: first + entries.length,
      at: bytes.readDoubleLE(start),
      version: bytes[start + 8] || undefined,
      command: length === 0 ? undefined : bytes.subarray(start + ENTRY_BYTES, end),
    });
    start = end;
  }
  return entries;
}
