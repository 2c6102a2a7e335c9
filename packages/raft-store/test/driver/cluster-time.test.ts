import { describe, expect, it } from "vitest";
import { ClusterTime } from "../../src/driver/time/cluster-time.ts";
import { nodeId } from "../../src/units.ts";

const B = nodeId("b");
const C = nodeId("c");
const OTHERS = [B, C];
const NOW = 1_700_000_000_000;
const HOUR = 3_600_000;

/** The time stamp of a node with this clock, just after the others have reported theirs. */
function stamped(own: number, ...others: readonly number[]): number {
  const time = new ClusterTime(1_000);
  for (const [at, wall] of others.entries()) time.record(OTHERS[at]!, wall, 5_000);
  return time.now(own, 5_000, OTHERS);
}

describe("the time that a node stamps", () => {
  it("is the local clock while that is close to the others", () => {
    expect(stamped(NOW)).toBe(NOW);
    expect(stamped(NOW, NOW - 900, NOW - 950)).toBe(NOW);
    expect(stamped(NOW, NOW + 900, NOW + 950)).toBe(NOW);
  });

  it("is at most the bound ahead of the median", () => {
    expect(stamped(NOW + HOUR, NOW, NOW + 5)).toBe(NOW + 5 + 1_000);
    expect(stamped(NOW + 1_000_000 * HOUR, NOW, NOW)).toBe(NOW + 1_000);
  });

  it("is at most the bound behind the median", () => {
    expect(stamped(NOW - HOUR, NOW, NOW + 5)).toBe(NOW - 1_000);
  });

  it("is not affected by one wrong peer", () => {
    expect(stamped(NOW, NOW + HOUR, NOW + 3)).toBe(NOW);
    expect(stamped(NOW, NOW - HOUR, NOW + 3)).toBe(NOW);
  });

  it("follows the earlier of two clocks", () => {
    expect(stamped(NOW + HOUR, NOW)).toBe(NOW + 1_000);
    expect(stamped(NOW, NOW + HOUR)).toBe(NOW);
  });

  it("advances between reports, and corrects a local clock jump at once", () => {
    const time = new ClusterTime(1_000);
    time.record(B, NOW, 5_000);
    time.record(C, NOW, 5_000);
    expect(time.now(NOW + 400, 5_400, OTHERS)).toBe(NOW + 400);
    expect(time.now(NOW + HOUR, 5_500, OTHERS)).toBe(NOW + 500 + 1_000);
    expect(time.offsetMs(NOW + HOUR, 5_500, OTHERS)).toBe(HOUR - 500);
  });

  it("ignores silent members and learners", () => {
    const time = new ClusterTime(1_000);
    time.record(B, NOW, 5_000);
    expect(time.now(NOW + HOUR, 15_000, OTHERS)).toBe(NOW + HOUR);
    time.record(B, NOW, 15_000);
    expect(time.now(NOW + HOUR, 15_000, [C])).toBe(NOW + HOUR);
  });

  it("is the local clock when the bound is 0", () => {
    const time = new ClusterTime(0);
    time.record(B, NOW, 5_000);
    expect(time.now(NOW + HOUR, 5_000, OTHERS)).toBe(NOW + HOUR);
    expect(time.offsetMs(NOW + HOUR, 5_000, OTHERS)).toBe(0);
  });
});
