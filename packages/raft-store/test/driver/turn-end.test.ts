import { expect, test } from "vitest";
import { TurnEnd } from "../../src/driver/turn-end.ts";
import { ManualRuntime } from "./manual-runtime.ts";

test("flushes once per turn, then runs the callbacks that the flush queued", async () => {
  const runtime = new ManualRuntime();
  const done: string[] = [];
  const turn = new TurnEnd(runtime.scheduler, () => {
    done.push("flush");
    turn.endOfTurn(() => done.push("disk"));
    turn.soon();
  });
  turn.last(() => done.push("last"));
  turn.soon();
  turn.soon();
  turn.endOfTurn(() => done.push("asked for before"));
  expect(done).toEqual([]);
  await runtime.endTurn();
  expect(done).toEqual(["flush", "asked for before", "disk", "last"]);
});

test("work queued by a callback runs in the next turn", async () => {
  const runtime = new ManualRuntime();
  let flushes = 0;
  const turn = new TurnEnd(runtime.scheduler, () => {
    flushes += 1;
  });
  turn.endOfTurn(() => turn.soon());
  await runtime.endTurn();
  await runtime.endTurn();
  expect(flushes).toBe(2);
  turn.last(() => turn.last(() => undefined));
  await runtime.endTurn();
  expect(flushes).toBe(3);
  await runtime.endTurn();
  expect(flushes).toBe(4);
});
