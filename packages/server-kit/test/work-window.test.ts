import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { QUEUE_SLOTS, SLOT_BYTES } from "../src/window/fair-queue.ts";
import { GROWTH_MAX, WindowSize } from "../src/window/window-size.ts";
import { type Leave, QUEUE_MS_MAX, WorkWindow } from "../src/window/work-window.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** The first letter of a name is its address. */
function windowOf(size: number) {
  const window = new WorkWindow(size);
  const [started, refused, leaves]: [string[], string[], Leave[]] = [[], [], []];
  const enter = (names: string, bytes = 0) => {
    for (const name of names.split(" "))
      window.enter({
        address: name[0]!,
        bytes,
        start: (leave) => started.push(name) && leaves.push(leave),
        refuse: () => refused.push(name),
      });
  };
  const finish = (count: number) => {
    for (let left = count; left > 0; left--) leaves.shift()!(false);
  };
  return { window, started, refused, leaves, enter, finish };
}

it("lets a lone address use the whole window, in order", () => {
  const { enter, finish, started } = windowOf(3);
  enter("a1 a2 a3 a4 a5");
  expect(started.join(" ")).toBe("a1 a2 a3");
  finish(1);
  enter("a6");
  expect(started.join(" ")).toBe("a1 a2 a3 a4");
});

it("has a spare place for an address with nothing in flight, and then lets addresses take turns", () => {
  const { enter, finish, started } = windowOf(2);
  enter("a1 a2 a3 a4 a5 b1 b2 b3 c1");
  expect(started.join(" ")).toBe("a1 a2 b1");
  finish(7);
  expect(started.join(" ")).toBe("a1 a2 b1 a3 b2 c1 a4 b3 a5");
});

it("refuses what has waited too long, and never starts it", () => {
  const { enter, finish, started, refused } = windowOf(1);
  enter("a1 a2");
  vi.advanceTimersByTime(QUEUE_MS_MAX - 1);
  enter("a3");
  expect(refused).toEqual([]);
  vi.advanceTimersByTime(1);
  expect(refused).toEqual(["a2"]);
  // No timer has noticed yet that this one is due.
  vi.advanceTimersByTime(QUEUE_MS_MAX - 1);
  finish(1);
  expect([started, refused, vi.getTimerCount()]).toEqual([["a1"], ["a2", "a3"], 1]);
  vi.advanceTimersByTime(1);
  expect(vi.getTimerCount()).toBe(0);
});

it.each([
  ["count", 0, QUEUE_SLOTS],
  ["bytes", 512 * SLOT_BYTES, QUEUE_SLOTS / 512],
])("bounds the queue by %s, and refuses the newest of the longest line first", (_name, bytes, fit) => {
  const { enter, refused } = windowOf(1);
  enter("x y");
  for (let number = 1; number <= fit; number++) enter(`a${number}`, bytes);
  expect(refused).toEqual([]);
  enter("a0 b1", bytes);
  expect(refused).toEqual(["a0", `a${fit}`]);
});

it("takes a place back only once, and empties a whole queue of work that leaves at once", () => {
  const { window, enter, leaves } = windowOf(1);
  enter("a1");
  let started = 0;
  const start = (leave: Leave) => {
    started += 1;
    leave(false);
  };
  for (let at = 0; at < QUEUE_SLOTS; at++)
    window.enter({ address: "a", bytes: 0, start, refuse: () => undefined });
  leaves[0]!(true);
  leaves[0]!(true);
  expect([started, window.inFlight]).toEqual([QUEUE_SLOTS, 0]);
});

it.each([
  [true, 5],
  [false, 4],
])("grows after a full round only if its work has succeeded (%s)", (hasSucceeded, size) => {
  const { window, enter, leaves } = windowOf(4);
  enter("a ".repeat(20).trim());
  for (const leave of leaves.splice(0)) leave(hasSucceeded);
  expect(window.inFlight).toBe(size);
});

describe("the size", () => {
  /** The sizes after each of 30 rounds. */
  function sizesWith(latencyMsAt: (size: number) => number, size = new WindowSize(256), isFull = true) {
    return Array.from({ length: 30 }, () => {
      const now = size.at(0);
      for (let at = 0; at < now; at++) size.sample(latencyMsAt(now), isFull, 0);
      return size.at(0);
    });
  }

  it.each([50, 900])("grows to its maximum for a quorum that always takes %i ms", (ms) => {
    expect(sizesWith(() => ms).at(-1)).toBe(256 * GROWTH_MAX);
  });

  it("stays near its minimum for a quorum that needs 2 ms for each bet", () => {
    expect(Math.max(...sizesWith((size) => 2 * size))).toBe(320);
  });

  it("does not grow at a latency of a second", () => {
    expect(Math.max(...sizesWith(() => 1_000))).toBe(256);
  });

  it("shrinks while nothing is queued, and starts again after a pause", () => {
    const size = new WindowSize(256);
    sizesWith(() => 50, size);
    expect(sizesWith(() => 50, size, false).at(-1)).toBe(256);
    sizesWith(() => 50, size);
    expect([size.at(2_000), size.at(2_001)]).toEqual([256 * GROWTH_MAX, 256]);
  });
});
