import { expect, test } from "vitest";
import { FrameQueue } from "../../src/api/frame-queue.ts";

function queueOf() {
  const taken: number[][] = [];
  const frames: (() => void)[] = [];
  const timers: { work: () => void; cancelled: boolean }[] = [];
  const queue = new FrameQueue<number>(
    {
      onFrame: (work) => frames.push(work),
      after: (_milliseconds, work) => {
        const timer = { work, cancelled: false };
        timers.push(timer);
        return () => {
          timer.cancelled = true;
        };
      },
    },
    (messages) => taken.push([...messages]),
  );
  return { queue, taken, frames, timers };
}

test("messages between two frames are applied together, in order", () => {
  const { queue, taken, frames } = queueOf();
  queue.push(1);
  queue.push(2);
  queue.push(3);
  expect(taken).toEqual([]);
  frames.shift()?.();
  expect(taken).toEqual([[1, 2, 3]]);
  queue.push(4);
  frames.shift()?.();
  expect(taken).toEqual([[1, 2, 3], [4]]);
});

test("a background page without frames applies messages by a timer", () => {
  const { queue, taken, frames, timers } = queueOf();
  queue.push(1);
  timers[0]?.work();
  expect(taken).toEqual([[1]]);
  frames[0]?.();
  expect(taken).toEqual([[1]]);
});

test("a background page requests only one frame", () => {
  const { queue, taken, frames, timers } = queueOf();
  for (const message of [1, 2, 3]) {
    queue.push(message);
    timers.at(-1)?.work();
  }
  expect(frames.length).toBe(1);
  // When it is visible again, that frame applies the waiting messages.
  queue.push(4);
  frames.shift()?.();
  expect(taken).toEqual([[1], [2], [3], [4]]);
  expect(timers.at(-1)?.cancelled).toBe(true);
  queue.push(5);
  expect(frames.length).toBe(1);
});

test("a frame cancels the timer", () => {
  const { queue, frames, timers } = queueOf();
  queue.push(1);
  frames[0]?.();
  expect(timers[0]?.cancelled).toBe(true);
});
