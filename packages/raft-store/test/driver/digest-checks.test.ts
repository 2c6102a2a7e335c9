import { expect, test } from "vitest";
import { encodeStateDigest } from "../../src/core/state-digest.ts";
import { DigestChecks } from "../../src/driver/commands/digest-checks.ts";
import { logIndex } from "../../src/units.ts";

const digestEntry = (index: number, digest: string): Uint8Array =>
  encodeStateDigest({ index: logIndex(index), digest: Buffer.from(digest) });

function applied(upTo: number, digestAt: (index: number) => string): DigestChecks {
  let index = 0;
  const checks = new DigestChecks(10, () => digestAt(index));
  for (index = 1; index <= upTo; index++) checks.reached(logIndex(index));
  return checks;
}

test("a digest is taken at the multiples, and at no other index", () => {
  let taken = 0;
  const checks = new DigestChecks(10, () => `d${++taken}`);
  const at = [9, 10, 11, 20].map((index) => checks.reached(logIndex(index))?.index);
  expect(at).toEqual([undefined, 10, undefined, 20]);
  expect(taken).toBe(2);
});

test("a replica with the logged digest continues; one that differs stops", () => {
  const checks = applied(25, (index) => `at${index}`);
  checks.check(digestEntry(10, "at10"));
  checks.check(digestEntry(20, "at20"));
  expect(() => checks.check(digestEntry(20, "other"))).toThrow(
    expect.objectContaining({ code: "RAFT_STATE_DIVERGED", message: expect.stringMatching(/other.*at20/) }),
  );
});

test("a digest entry is skipped if the replica has no digest for its index", () => {
  const checks = applied(25, () => "x");
  checks.check(digestEntry(30, "y"));
  checks.restored();
  checks.check(digestEntry(20, "y"));
});

test("the number of retained digests is bounded", () => {
  const checks = applied(1000, () => "x");
  checks.check(digestEntry(10, "y"));
  expect(() => checks.check(digestEntry(1000, "y"))).toThrow("differently");
});
