import { expect, test } from "vitest";
import { resolveTuning } from "../../src/config.ts";
import { entryBytes } from "../../src/core/entry.ts";
import { type NodeMachine, Replica, type ReplicaHandler } from "../../src/driver/commands/replica.ts";
import { TurnEnd } from "../../src/driver/turn-end.ts";
import { entry, snapshotMeta } from "../storage/fixtures.ts";
import { ManualRuntime } from "./manual-runtime.ts";

const ENTRY_BYTES = entryBytes(entry(1, { data: "command" }));

/** A replica with a given snapshot size, in entries. `apply` returns the indexes at which a snapshot was due. */
function replica(snapshotEntries: number): {
  made: Replica;
  apply: (from: number, to: number) => Promise<number[]>;
} {
  const runtime = new ManualRuntime();
  const half = new Uint8Array((snapshotEntries * ENTRY_BYTES) / 2);
  const snapshot = async function* (): AsyncGenerator<Uint8Array> {
    yield half;
    yield half;
  };
  const machine: NodeMachine = {
    apply: () => undefined,
    snapshot: () => ({ encode: snapshot }),
    restore: async (chunks) => void (await Array.fromAsync(chunks)),
  };
  let due: number[] = [];
  let written: Promise<unknown> = Promise.resolve();
  const handler: ReplicaHandler = {
    applied: () => undefined,
    appliedRun: () => undefined,
    progressed: () => undefined,
    restored: () => undefined,
    snapshotDue: ({ index }, view) => {
      due.push(index);
      made.snapshotStarted();
      written = Array.fromAsync(view().encode());
    },
    digested: () => undefined,
    failed: (error) => {
      throw error;
    },
  };
  const made: Replica = new Replica(
    machine,
    { read: snapshot },
    runtime,
    new TurnEnd(runtime.scheduler, () => undefined),
    resolveTuning({ snapshotAfterBytes: 10 * ENTRY_BYTES, snapshotAfterShare: 0.5 }),
    { min: 1, max: 1, initial: 1 },
    handler,
  );
  const apply = async (from: number, to: number): Promise<number[]> => {
    due = [];
    for (let index = from; index <= to; index++) {
      made.apply([entry(index, { data: "command" })], "at-once");
      await written;
    }
    return due;
  };
  return { made, apply };
}

test("a snapshot is due when the log has grown by a share of the previous snapshot's size", async () => {
  const { apply } = replica(100);
  expect(await apply(1, 170)).toEqual([10, 60, 110, 160]);
});

test("the size of a restored snapshot counts too", async () => {
  const { made, apply } = replica(100);
  await made.load(snapshotMeta(7));
  expect(await apply(8, 110)).toEqual([57, 107]);
});

test("a small state gets a snapshot after the minimum log growth", async () => {
  const { apply } = replica(6);
  expect(await apply(1, 35)).toEqual([10, 20, 30]);
});

test("the machine begins at the version that the log names, whatever the options of this node", () => {
  const { made } = replica(1);
  made.apply([entry(1, { type: "noop" })], "at-once");
  expect(made.machineVersion).toBe(1);
  made.apply([entry(2, { type: "noop", data: "\u0002\0\0\0" })], "at-once");
  expect(made.machineVersion).toBe(2);
});
