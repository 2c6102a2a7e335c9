import { describe, expect, test } from "vitest";
import type { PersistOp } from "../../src/core/effects.ts";
import { StorageQueue } from "../../src/driver/disk/storage-queue.ts";
import type { LogStorage, LogWrite } from "../../src/storage/log-storage.ts";
import type { StagedSnapshot } from "../../src/storage/snapshot-store.ts";
import { term } from "../../src/units.ts";
import { entry, snapshotMeta } from "../storage/fixtures.ts";
import { ManualRuntime } from "./manual-runtime.ts";

function op(opId: number, options: Partial<PersistOp> = {}): PersistOp {
  return { opId, term: term(1), entries: [entry(opId)], ...options };
}

/** A log whose appends a test lets finish, or fail, when it likes. */
function heldLog(): {
  log: LogStorage;
  appends: { writes: readonly LogWrite[]; finish(error?: Error): void }[];
  settledAfter: number[];
} {
  const settledAfter: number[] = [];
  const appends: { writes: readonly LogWrite[]; finish(error?: Error): void }[] = [];
  const log: LogStorage = {
    open: () => Promise.reject(new Error("not opened here")),
    append: (writes) =>
      new Promise((resolve, reject) => {
        appends.push({ writes, finish: (error) => (error === undefined ? resolve() : reject(error)) });
      }),
    settle: () => settledAfter.push(appends.length),
    read: async () => undefined,
    compact: async () => {},
    close: async () => {},
  };
  return { log, appends, settledAfter };
}

function queueOver(log: LogStorage): {
  runtime: ManualRuntime;
  queue: StorageQueue;
  persisted: number[];
  failures: unknown[];
} {
  const runtime = new ManualRuntime();
  const persisted: number[] = [];
  const failures: unknown[] = [];
  const queue = new StorageQueue(
    log,
    runtime.scheduler,
    runtime.scheduler,
    (opId) => persisted.push(opId),
    (error) => failures.push(error),
  );
  return { runtime, queue, persisted, failures };
}

describe("the storage queue", () => {
  test("groups the writes of one turn, and those that arrive during a sync", async () => {
    const { log, appends } = heldLog();
    const { runtime, queue, persisted } = queueOver(log);
    queue.persist(op(1), undefined);
    queue.persist(op(2), undefined);
    expect(appends).toHaveLength(0);
    await runtime.endTurn();
    for (let id = 3; id <= 10; id++) queue.persist(op(id), undefined);
    await runtime.endTurn();
    expect(appends.map(({ writes }) => writes.length)).toEqual([2]);
    expect(persisted).toEqual([]);
    appends[0]?.finish();
    await runtime.endTurn();
    expect(persisted).toEqual([2]);
    expect(appends.map(({ writes }) => writes.length)).toEqual([2, 8]);
    appends[1]?.finish();
    await runtime.endTurn();
    expect(persisted).toEqual([2, 10]);
  });

  test("publishes a snapshot before the log is reset to it, and lets nothing overtake it", async () => {
    const { log, appends } = heldLog();
    const { runtime, queue } = queueOver(log);
    const order: string[] = [];
    const staged: StagedSnapshot = {
      meta: snapshotMeta(9),
      publish: async () => {
        order.push(`published after ${appends.length} appends`);
        return true;
      },
      discard: async () => {},
    };
    queue.persist(op(1), undefined);
    queue.persist(op(2, { snapshot: snapshotMeta(9), entries: [] }), staged);
    queue.persist(op(3), undefined);
    await runtime.endTurn();
    expect(order).toEqual([]);
    appends[0]?.finish();
    await runtime.endTurn();
    expect(order).toEqual(["published after 1 appends"]);
    expect(appends[1]?.writes).toMatchObject([{ reset: { index: 9, term: 1 } }, { entries: [{ index: 3 }] }]);
  });

  test.each([
    ["large", [entry(1, { data: "x".repeat(3 << 20) })]],
    ["many and without data", Array.from({ length: 50_000 }, () => entry(1, { data: "" }))],
  ])("limits a write to a few megabytes when entries are %s", async (_, entries) => {
    const { log, appends } = heldLog();
    const { runtime, queue, persisted } = queueOver(log);
    for (const opId of [1, 2, 3]) queue.persist(op(opId, { entries }), undefined);
    await runtime.endTurn();
    expect(appends.map(({ writes }) => writes.length)).toEqual([2]);
    appends[0]?.finish();
    await runtime.endTurn();
    expect(persisted).toEqual([2]);
    expect(appends.map(({ writes }) => writes.length)).toEqual([2, 1]);
  });

  test("settles the log only after a few idle milliseconds", async () => {
    const { log, appends, settledAfter } = heldLog();
    const { runtime, queue } = queueOver(log);
    queue.persist(op(1), undefined);
    await runtime.endTurn();
    appends[0]?.finish();
    await runtime.endTurn();
    runtime.advance(4);
    queue.persist(op(2), undefined);
    await runtime.endTurn();
    // The write that is under way confirms the one before it.
    runtime.advance(20);
    expect(settledAfter).toEqual([]);
    appends[1]?.finish();
    await runtime.endTurn();
    runtime.advance(4);
    expect(settledAfter).toEqual([]);
    runtime.advance(1);
    expect(settledAfter).toEqual([2]);
    runtime.advance(100);
    expect(settledAfter).toEqual([2]);
  });

  test("does not settle while writes follow each other closely", async () => {
    const { log, appends, settledAfter } = heldLog();
    const { runtime, queue } = queueOver(log);
    for (let write = 0; write < 10; write++) {
      queue.persist(op(write + 1), undefined);
      await runtime.endTurn();
      appends[write]?.finish();
      await runtime.endTurn();
      runtime.advance(4);
    }
    expect(settledAfter).toEqual([]);
    runtime.advance(6);
    expect(settledAfter).toEqual([10]);
  });

  test("does not settle a failed log", async () => {
    const { log, appends, settledAfter } = heldLog();
    const { runtime, queue } = queueOver(log);
    queue.persist(op(1), undefined);
    await runtime.endTurn();
    appends[0]?.finish(new Error("EIO"));
    await runtime.endTurn();
    runtime.advance(100);
    expect(settledAfter).toEqual([]);
  });

  test("never writes again after an error, and reports nothing durable", async () => {
    const { log, appends } = heldLog();
    const { runtime, queue, persisted, failures } = queueOver(log);
    queue.persist(op(1), undefined);
    await runtime.endTurn();
    queue.persist(op(2), undefined);
    appends[0]?.finish(new Error("EIO"));
    await runtime.endTurn();
    queue.persist(op(3), undefined);
    await runtime.endTurn();
    expect(failures).toEqual([new Error("EIO")]);
    expect(persisted).toEqual([]);
    expect(appends).toHaveLength(1);
    await queue.drained();
  });
});
