import { describe, expect, test } from "vitest";
import type { Entry } from "../../src/core/entry.ts";
import { Run } from "../../src/core/run.ts";
import { EntryRuns } from "../../src/core/run-list.ts";
import {
  decodeRecord,
  encodeRecord,
  type LogRecord,
  recordAt,
  recordBytes,
} from "../../src/storage/record-codec.ts";
import { decodeSegmentHeader, encodeSegmentHeader } from "../../src/storage/segment.ts";
import { SnapshotDecoder, SnapshotEncoder } from "../../src/storage/snapshot-codec.ts";
import { logIndex, nodeId, term } from "../../src/units.ts";
import { entry, goldenBytes, plain, run, snapshotMeta } from "./fixtures.ts";
import { decodeConfiguration, encodeConfiguration } from "../../src/core/configuration.ts";
import { byteOfType } from "../../src/encoding/entry-codec.ts";
import { readIdentity, writeIdentity } from "../../src/storage/identity.ts";
import { MemoryFileSystem } from "./memory-file-system.ts";

const golden = goldenBytes();

const ENTRIES_V1: Record<string, Entry> = {
  "entry, command, version 1": entry(7, { term: 3, data: "hello" }),
  "entry, noop, version 1": entry(8, { term: 4, data: "", type: "noop" }),
  "entry, config, version 1": entry(9, { term: 4, data: "{}", type: "config" }),
};
const RECORDS: Record<string, LogRecord> = {
  entries: { kind: "entries", entries: Object.values(ENTRIES_V1) },
  runs: {
    kind: "runs",
    entries: new EntryRuns([run(7, 9, { term: 3 }), Run.of(entry(10, { type: "noop" }))]),
  },
  "hard state, voted": { kind: "hard-state", hardState: { currentTerm: term(5), votedFor: nodeId("node1") } },
  "hard state, not voted": { kind: "hard-state", hardState: { currentTerm: term(2 ** 40), votedFor: null } },
  truncate: { kind: "truncate", after: { index: logIndex(6), term: term(2) } },
  reset: { kind: "reset", after: { index: logIndex(2 ** 45), term: term(9) } },
};
const PLACE = { salt: 0xdead_beef, offset: 64 };

function encoded(record: LogRecord): Buffer {
  const bytes = Buffer.alloc(64 + recordBytes(record));
  encodeRecord(bytes, 64, record, PLACE, 16);
  return bytes;
}

function decoded(bytes: Buffer): LogRecord {
  const found = recordAt(bytes, PLACE);
  expect(found?.durable).toBe(16);
  return decodeRecord(bytes, 64, found?.length ?? 0);
}

function plainRecord(record: LogRecord): unknown {
  return "entries" in record ? plain(record.entries) : record;
}

describe("the on-disk formats", () => {
  test.each(Object.entries(RECORDS))(
    "the record %s matches its golden bytes in both directions",
    (name, record) => {
      const bytes = encoded(record);
      expect(bytes.subarray(64).toString("hex")).toBe(golden[name]);
      expect(plainRecord(decoded(bytes))).toEqual(plainRecord(record));
    },
  );

  test.each(Object.entries(ENTRIES_V1))("the record %s is still read", (name, one) => {
    const bytes = Buffer.concat([Buffer.alloc(64), Buffer.from(golden[name] ?? "", "hex")]);
    expect(plainRecord(decoded(bytes))).toEqual(plain([one]));
  });

  test("an unknown entry type in an intact record asks for the newer program", () => {
    const bytes = encoded({ kind: "entries", entries: [entry(7)] });
    bytes[64 + 16 + 4 + 40] = 77;
    expect(() => decodeRecord(bytes, 64, bytes.readUInt32LE(68))).toThrow(
      "an entry of unknown type 77, which this program does not know: start the node with the newer program that wrote it",
    );
  });

  test.each([0, 2, 2 ** 31])("a record that claims %i entries but holds one is rejected", (count) => {
    const bytes = encoded({ kind: "entries", entries: [entry(7)] });
    bytes.writeUInt32LE(count, 64 + 16);
    expect(() => decodeRecord(bytes, 64, bytes.readUInt32LE(68))).toThrow(RangeError);
  });

  test("a record with a surplus entry, or with none, is rejected", () => {
    const two = encoded({ kind: "entries", entries: [entry(7), entry(8)] });
    two.writeUInt32LE(1, 64 + 16);
    expect(() => decodeRecord(two, 64, two.readUInt32LE(68))).toThrow(RangeError);
    two.writeUInt32LE(0, 64 + 16);
    expect(() => decodeRecord(two, 64, 16 + 4)).toThrow(RangeError);
  });

  test("an entry that extends beyond its record is rejected", () => {
    const bytes = Buffer.concat([encoded({ kind: "entries", entries: [entry(7)] }), Buffer.alloc(64)]);
    const lengthAt = 64 + 16 + 4 + 41;
    bytes.writeUInt32LE(bytes.readUInt32LE(lengthAt) + 1, lengthAt);
    expect(() => decodeRecord(bytes, 64, bytes.readUInt32LE(68))).toThrow("in the middle of an entry's data");
  });

  test("a run that is truncated or longer than its record is rejected", () => {
    const bytes = encoded({ kind: "runs", entries: new EntryRuns([run(7, 9)]) });
    const end = bytes.readUInt32LE(68);
    for (let length = 16; length < end; length++)
      expect(() => decodeRecord(bytes, 64, length)).toThrow(RangeError);
    const countAt = 64 + 16 + 4 + 41;
    for (const count of [0, 2, 4, 2 ** 32 - 1]) {
      bytes.writeUInt32LE(count, countAt);
      expect(() => decodeRecord(bytes, 64, end)).toThrow(RangeError);
    }
  });

  test("a run of several non-commands, or of an unknown type, is rejected", () => {
    const bytes = encoded({ kind: "runs", entries: new EntryRuns([run(7, 9)]) });
    const typeAt = 64 + 16 + 4 + 40;
    bytes[typeAt] = 0;
    expect(() => decodeRecord(bytes, 64, bytes.readUInt32LE(68))).toThrow("a run of 3 entries of type noop");
    bytes[typeAt] = 77;
    expect(() => decodeRecord(bytes, 64, bytes.readUInt32LE(68))).toThrow(
      "start the node with the newer program",
    );
  });

  const HEADER = {
    version: 4,
    sequence: 3,
    salt: 0xcafe_f00d,
    previousEnd: 4096,
    start: { index: logIndex(100), term: term(7) },
    initialDurableEnd: 128,
    fileBytes: 16 << 20,
  };

  test("a segment header matches its golden bytes in both directions", () => {
    const bytes = encodeSegmentHeader(HEADER);
    expect(bytes.toString("hex")).toBe(golden["segment header"]);
    expect(decodeSegmentHeader(bytes, "f")).toEqual(HEADER);
  });

  test.each([2, 3])("the header of a segment of version %i is still read", (version) => {
    const bytes = Buffer.from(golden[`segment header, version ${version}`] ?? "", "hex");
    expect(decodeSegmentHeader(bytes, "f")).toEqual({ ...HEADER, version });
  });

  test("a snapshot matches its golden bytes in both directions", () => {
    const encoder = new SnapshotEncoder();
    const parts = [encoder.head(snapshotMeta(42)), encoder.data(Buffer.from("state")), encoder.end()];
    const bytes = Buffer.concat(parts.flat());
    expect(bytes.toString("hex")).toBe(golden["snapshot"]);
    const decoder = new SnapshotDecoder();
    expect(Buffer.concat(decoder.push(bytes)).toString()).toBe("state");
    expect(decoder.finish()).toEqual(snapshotMeta(42));
  });
});

test("a cluster entry has type 5 and these bytes", () => {
  const a = nodeId("a");
  const configuration = {
    members: [{ nodeId: a, address: "a:1", voter: true }],
    cluster: { bound: new Map([[a, "one"]]), begun: true },
  };
  const bytes = Buffer.from(encodeConfiguration(configuration));
  expect([byteOfType("cluster"), bytes.toString("hex")]).toEqual([5, golden["cluster entry"]]);
  expect(decodeConfiguration(bytes)).toEqual(configuration);
});

test("an identity of version 4 has these bytes", async () => {
  const identity = {
    clusterId: "c",
    nodeId: nodeId("a"),
    incarnation: "one",
    epoch: "",
    begun: true,
    peers: {},
    firstMembers: { a: "a:1" },
    firstList: "a",
  };
  const disk = new MemoryFileSystem();
  await writeIdentity(disk, "/data", identity);
  expect(Buffer.from(disk.bytes("/data/identity.json")).toString("hex")).toBe(golden["identity, version 4"]);
  expect(await readIdentity(disk, "/data")).toEqual(identity);
});
