import { describe, expect, test } from "vitest";
import { ApplyQueue, type ApplyQueueHandler } from "../../src/driver/commands/apply-queue.ts";
import { TurnEnd } from "../../src/driver/turn-end.ts";
import { entries, snapshotMeta } from "../storage/fixtures.ts";
import { ManualRuntime } from "./manual-runtime.ts";

function queue(
  costMs = 0,
  takes: "entries" | "lists" = "entries",
): {
  runtime: ManualRuntime;
  turn: TurnEnd;
  queue: ApplyQueue;
  log: string[];
  errors: unknown[];
  expected: number[][];
  /** The sizes of the applied batches. */
  lists: number[];
  /** The cost per entry from that entry on. */
  slow: (from: number, costMs: number) => void;
  finishRestore: () => void;
} {
  const runtime = new ManualRuntime();
  const turn = new TurnEnd(runtime.scheduler, () => undefined);
  const log: string[] = [];
  const errors: unknown[] = [];
  const expected: number[][] = [];
  const lists: number[] = [];
  let finish: () => void = () => {};
  let later = { from: Number.POSITIVE_INFINITY, costMs: 0 };
  const handler: ApplyQueueHandler = {
    expect: (next) => expected.push(next.map(({ index }) => index)),
    apply: (list) => {
      lists.push(list.length);
      for (const { index, data } of list) {
        if (Buffer.from(data).toString() === "poison") throw new Error("cannot apply");
        runtime.nowMs += index < later.from ? costMs : later.costMs;
        log.push(`${index}`);
      }
    },
    restore: (meta) => {
      log.push(`restore ${meta.index}`);
      return new Promise((resolve) => {
        finish = resolve;
      });
    },
    applied: () => {
      log.push("|");
    },
    failed: (error) => errors.push(error),
  };
  const made = new ApplyQueue(runtime.clock, turn, handler, takes);
  const slow = (from: number, slowMs: number): void => {
    later = { from, costMs: slowMs };
  };
  return { runtime, turn, queue: made, log, errors, expected, lists, slow, finishRestore: () => finish() };
}

describe("the apply queue", () => {
  test("applies a few entries at once, in order", () => {
    const { queue: applies, log } = queue();
    applies.entries(entries(1, 3), "at-once");
    expect(log).toEqual(["1", "2", "3", "|"]);
  });

  test("defers a follower's entries to the end of the turn", async () => {
    const { queue: applies, log, runtime, turn } = queue();
    applies.entries(entries(1, 2), "last");
    turn.endOfTurn(() => log.push("disk"));
    // Entries to apply at once do not overtake deferred ones.
    applies.entries(entries(3, 3), "at-once");
    expect(log).toEqual([]);
    await runtime.endTurn();
    expect(log).toEqual(["disk", "1", "2", "3", "|"]);
  });

  test("announces upcoming entries once, in advance, unless there is only one", async () => {
    const { queue: applies, log, runtime, expected } = queue(0.1);
    applies.entries(entries(1, 1), "at-once");
    expect(expected).toEqual([]);
    applies.entries(entries(2, 200), "at-once");
    // The first slice has ended inside what was announced.
    const appliedSoFar = log.filter((each) => each !== "|").length;
    expect(appliedSoFar).toBeLessThan(200);
    expect(expected.flat().at(-1)).toBeGreaterThanOrEqual(appliedSoFar);
    while (log.filter((each) => each !== "|").length < 200) await runtime.endTurn();
    expect(expected.flat()).toEqual(Array.from({ length: 199 }, (_, i) => i + 2));
    expect(Math.max(...expected.map(({ length }) => length))).toBeLessThanOrEqual(64);
  });

  test("gives other work its turn after a few milliseconds, and continues afterwards", async () => {
    const { queue: applies, log, runtime } = queue(0.1);
    applies.entries(entries(1, 200), "at-once");
    expect(log.filter((each) => each !== "|").length).toBeLessThan(200);
    while (log.filter((each) => each !== "|").length < 200) await runtime.endTurn();
    expect(log.filter((each) => each !== "|").map(Number)).toEqual(
      Array.from({ length: 200 }, (_, i) => i + 1),
    );
  });

  test("gives a backlog as much time as other work takes, within bounds", async () => {
    const { queue: applies, runtime } = queue(1);
    applies.entries(entries(1, 200), "at-once");
    const slicesMs: number[] = [];
    for (const othersMs of [0, 20, 500, 1]) {
      const began = (runtime.nowMs += othersMs);
      await runtime.endTurn();
      slicesMs.push(runtime.nowMs - began);
    }
    expect(slicesMs).toEqual([4, 20, 32, 4]);
  });

  test("keeps to its time budget per turn, for any entry cost and batching", async () => {
    for (const costMs of [0.01, 0.3, 1.5, 30]) {
      const { queue: applies, log, runtime } = queue(costMs);
      const turns: number[] = [];
      const done = (): number => log.filter((each) => each !== "|").length;
      let began = runtime.nowMs;
      for (let first = 1; first <= 900; first += 3) {
        applies.entries(entries(first, first + 2), "at-once");
        if (first % 10 !== 0) continue;
        turns.push(runtime.nowMs - began);
        began = runtime.nowMs;
        await runtime.endTurn();
      }
      while (done() < 900) {
        turns.push(runtime.nowMs - began);
        began = runtime.nowMs;
        await runtime.endTurn();
      }
      // A single entry that exceeds the budget cannot be interrupted.
      expect(Math.max(...turns)).toBeLessThan(4 + 2 * costMs);
      expect(log.filter((each) => each !== "|").map(Number)).toEqual(
        Array.from({ length: 900 }, (_, i) => i + 1),
      );
    }
  });

  test.each([1, 12])(
    "keeps to the budget with batches of %i, and resets it in the next turn",
    async (each) => {
      const costMs = 0.3;
      const { queue: applies, log, runtime } = queue(costMs);
      const began = runtime.nowMs;
      for (let first = 1; first <= 48; first += each)
        applies.entries(entries(first, first + each - 1), "at-once");
      expect(runtime.nowMs - began).toBeLessThan(4 + 2 * costMs);
      while (log.filter((one) => one !== "|").length < 48) await runtime.endTurn();
      await runtime.endTurn();
      for (let turn = 0; turn < 3; turn++) {
        const first = 49 + 10 * turn;
        applies.entries(entries(first, first + 9), "at-once");
        expect(log.filter((one) => one !== "|")).toHaveLength(first + 9);
        await runtime.endTurn();
      }
    },
  );

  test("limits the entries per turn even if the clock stands still", () => {
    const { queue: applies, log } = queue();
    applies.entries(entries(1, 5_000), "at-once");
    expect(log.filter((one) => one !== "|")).toHaveLength(4_096);
  });

  test("checks the clock soon enough when entries become slow", async () => {
    const { queue: applies, runtime, slow, log } = queue(0.001);
    slow(200, 1);
    const began = runtime.nowMs;
    applies.entries(entries(1, 400), "at-once");
    expect(runtime.nowMs - began).toBeLessThan(4 + 16);
    while (log.filter((each) => each !== "|").length < 400) await runtime.endTurn();
  });

  test("gives a batching machine large batches, within the time budget", async () => {
    const quick = queue(0.001, "lists");
    quick.queue.entries(entries(1, 300), "at-once");
    expect(quick.lists).toEqual([1, 64, 64, 64, 64, 43]);

    const slow = queue(0.5, "lists");
    slow.queue.entries(entries(1, 100), "at-once");
    expect(slow.runtime.nowMs).toBeLessThan(4 + 2 * 0.5);
    while (slow.log.filter((each) => each !== "|").length < 100) await slow.runtime.endTurn();
    expect(slow.log.filter((each) => each !== "|").map(Number)).toEqual(
      Array.from({ length: 100 }, (_, i) => i + 1),
    );
  });

  test("restores when the snapshot is durable, and only then applies later entries", async () => {
    const { queue: applies, log, runtime, finishRestore } = queue();
    applies.restore(snapshotMeta(10));
    applies.entries(entries(11, 12), "at-once");
    expect(log).toEqual([]);
    applies.restorable(snapshotMeta(10));
    await runtime.endTurn();
    expect(log).toEqual(["restore 10"]);
    finishRestore();
    await runtime.endTurn();
    expect(log).toEqual(["restore 10", "11", "12", "|"]);
  });

  test("drops queued entries that a snapshot includes", async () => {
    const { queue: applies, log, runtime, finishRestore } = queue();
    applies.restore(snapshotMeta(10));
    applies.entries(entries(11, 12), "at-once");
    applies.restore(snapshotMeta(20));
    applies.entries(entries(21, 21), "at-once");
    applies.restorable(snapshotMeta(20));
    await runtime.endTurn();
    finishRestore();
    await runtime.endTurn();
    expect(log).toEqual(["restore 20", "21", "|"]);
  });

  test("stops at an entry that cannot be applied, and skips none", async () => {
    const { queue: applies, log, errors, runtime } = queue();
    applies.entries([...entries(1, 1), ...entries(2, 2, { data: "poison" }), ...entries(3, 3)], "at-once");
    applies.entries(entries(4, 4), "at-once");
    await runtime.endTurn();
    expect(log).toEqual(["1"]);
    expect(errors).toEqual([new Error("cannot apply")]);
  });
});
