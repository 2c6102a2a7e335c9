import { expect, test } from "vitest";
import { decodeStateDigest, encodeStateDigest } from "../../src/core/state-digest.ts";
import { logIndex, unixMillis } from "../../src/units.ts";
import { CoreGroup } from "./core-group.ts";

const digest = { index: logIndex(7), digest: new Uint8Array([1, 2, 3]) };

/** Under leader a, each node reports a digest of one byte. Returns the bytes that get into the log. */
function written(group: CoreGroup, reports: Record<string, number>): unknown[] {
  for (const [id, byte] of Object.entries(reports)) {
    group.step(id, {
      type: "proposeDigest",
      digest: { ...digest, digest: Uint8Array.of(byte) },
      now: unixMillis(1),
    });
    group.settle();
  }
  return group
    .node("b")
    .applied.filter(({ type }) => type === "digest")
    .map(({ data }) => decodeStateDigest(data).digest[0]);
}

const isTied = (group: CoreGroup): boolean =>
  group.node("a").events.some(({ type }) => type === "DigestsTied");

test.each([
  { reports: { a: 1, b: 1, c: 1 }, log: [1], tied: false },
  { reports: { a: 1, b: 2, c: 1 }, log: [1], tied: false },
  { reports: { a: 2, b: 1, c: 1 }, log: [1], tied: false },
  { reports: { a: 2, learner: 2, b: 1 }, log: [], tied: false },
  { reports: { a: 1, b: 2, c: 3 }, log: [], tied: true },
])("only the digest of a majority of voters is written: $reports", ({ reports, log, tied }) => {
  const group = new CoreGroup({ learners: ["learner"] });
  group.elect("a");
  expect(written(group, reports)).toEqual(log);
  expect(isTied(group)).toBe(tied);
});

test("two replicas that differ while the third is down stop the leader, and leave the log clean", () => {
  const group = new CoreGroup();
  group.elect("a");
  group.crash("c");
  group.run(30);
  expect(written(group, { a: 1, b: 2 })).toEqual([]);
  expect(isTied(group)).toBe(true);
});

test("a truncated digest entry is rejected", () => {
  expect(() => decodeStateDigest(encodeStateDigest(digest).subarray(0, 7))).toThrow("cannot be read");
});
