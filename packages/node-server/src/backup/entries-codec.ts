// Consecutive log entries as bytes. Numbers are little-endian:
//
//   format (1), index of the first entry (8)
//   only in format 2: the length of a list (4), and the list as JSON, with the index and the verdict of each entry that is set aside
//   for each entry: its time (8), the book's version or 0 (1), the length of its command or 0 (4), the command
//
// The encryption around it notices damage.
import type { CommittedEntry } from "../replication/log/log-administration.ts";

type SetAside = NonNullable<CommittedEntry["setAside"]>;

const FORMAT = 1;
/** Only entries among which one is set aside have this format. A release that would apply that entry cannot read it. */
const WITH_VERDICTS = 2;
const HEAD_BYTES = 9;
const LENGTH_BYTES = 4;
const ENTRY_BYTES = 13;

export function encodeEntries(entries: readonly CommittedEntry[]): Uint8Array {
  const verdicts = entries.flatMap(({ index, setAside }) => (setAside ? [[index, setAside]] : []));
  const list = verdicts.length === 0 ? undefined : Buffer.from(JSON.stringify(verdicts));
  const headBytes = HEAD_BYTES + (list ? LENGTH_BYTES + list.length : 0);
  const bytes = Buffer.allocUnsafe(
    entries.reduce((sum, { command }) => sum + ENTRY_BYTES + (command?.length ?? 0), headBytes),
  );
  bytes.writeDoubleLE(entries[0]?.index ?? 0, bytes.writeUInt8(list ? WITH_VERDICTS : FORMAT));
  if (list) bytes.set(list, bytes.writeUInt32LE(list.length, HEAD_BYTES));
  let end = headBytes;
  for (const { at, version = 0, command } of entries) {
    end = bytes.writeUInt32LE(command?.length ?? 0, bytes.writeUInt8(version, bytes.writeDoubleLE(at, end)));
    if (command === undefined) continue;
    bytes.set(command, end);
    end += command.length;
  }
  return bytes;
}

export function decodeEntries(bytes: Buffer): CommittedEntry[] {
  if (bytes[0] !== FORMAT && bytes[0] !== WITH_VERDICTS)
    throw new Error(`it has the format ${bytes[0]}, which this release does not know`);
  const entries: CommittedEntry[] = [];
  const first = bytes.readDoubleLE(1);
  const { verdicts, headBytes } = verdictsIn(bytes);
  for (let start = headBytes; start < bytes.length;) {
    const length = bytes.readUInt32LE(start + 9);
    const end = start + ENTRY_BYTES + length;
    const index = first + entries.length;
    const setAside = verdicts.get(index);
    entries.push({
      index,
      at: bytes.readDoubleLE(start),
      version: bytes[start + 8] || undefined,
      command: length === 0 ? undefined : bytes.subarray(start + ENTRY_BYTES, end),
      ...(setAside && { setAside }),
    });
    start = end;
  }
  return entries;
}

function verdictsIn(bytes: Buffer): {
  readonly verdicts: ReadonlyMap<number, SetAside>;
  readonly headBytes: number;
} {
  if (bytes[0] === FORMAT) return { verdicts: new Map(), headBytes: HEAD_BYTES };
  const headBytes = HEAD_BYTES + LENGTH_BYTES + bytes.readUInt32LE(HEAD_BYTES);
  const list = JSON.parse(bytes.toString("utf8", HEAD_BYTES + LENGTH_BYTES, headBytes)) as [
    number,
    SetAside,
  ][];
  return { verdicts: new Map(list), headBytes };
}
