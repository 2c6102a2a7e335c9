import { expect, test } from "vitest";
import { StampClock } from "../../src/driver/time/stamp-clock.ts";
import { nodeId } from "../../src/units.ts";

const PEERS = [nodeId("b"), nodeId("c")];
const EPOCH = 1_700_000_000_000;

function node() {
  const time = { ms: 0, aheadMs: 0 };
  const warnings: string[] = [];
  const clock = { monotonicMs: () => time.ms, wallMs: () => EPOCH + time.ms + time.aheadMs };
  const stamps = new StampClock(clock, 1_000, {
    voters: () => PEERS,
    reachable: () => PEERS,
    send: () => undefined,
    warn: (message) => warnings.push(message),
  });
  /** After `ms`, the node reads reports that have waited for `delayMs`, if any, and ticks. */
  const pass = (times: number, ms: number, delayMs?: number): void => {
    for (let count = 0; count < times; count++) {
      time.ms += ms;
      if (delayMs !== undefined)
        for (const peer of PEERS) stamps.receiveReport(peer, EPOCH + time.ms - delayMs);
      stamps.tick();
    }
  };
  pass(2, 1_000, 0);
  return { time, warnings, stamps, pass };
}

test.each([0, undefined])(
  "a paused node does not blame its clock, whether or not new reports follow",
  (delayMs) => {
    const { pass, warnings } = node();
    pass(1, 15_000, 14_000);
    pass(12, 1_000, delayMs);
    expect(warnings).toEqual([]);
  },
);

test("a node that stalls again and again does not blame its clock", () => {
  const { pass, warnings } = node();
  pass(10, 3_000, 2_000);
  expect(warnings).toEqual([]);
});

test.each([
  [5_000, 3, "5000 ms ahead of"],
  [-5_000, 1, "5000 ms behind"],
])(
  "a clock that is off by %i ms is corrected at once, and reported once after %i s",
  (aheadMs, seconds, words) => {
    const { pass, warnings, time, stamps } = node();
    time.aheadMs = aheadMs;
    expect(Math.abs(stamps.now - EPOCH - time.ms)).toBe(1_000);
    pass(seconds, 1_000, 0);
    expect(warnings).toEqual([expect.stringContaining(words)]);
    pass(10, 1_000, 0);
    expect(warnings).toHaveLength(1);
  },
);
