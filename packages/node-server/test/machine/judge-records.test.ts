import type { MemberReport } from "@quorumbook/server-kit";
import { expect, test } from "vitest";
import { judgeRecords } from "../../src/features/cluster-settings/judge-records.ts";

function judged(a: Partial<MemberReport>, b: Partial<MemberReport>, cluster = "ours"): string[] {
  const records = {
    values: { revision: 2, keys: { a: "", b: "" }, settings: ["AWS_REGION"] },
    leaked: { DATABASE_URL: [{ digest: "old", knownTo: "c" }] },
    "member/a": { taken: 2, ...a },
    "member/b": { taken: 2, ...b },
    "member/c": { taken: 2, passwords: { DATABASE_URL: "old" } },
  };
  const rows = Object.entries(records).map(([name, record]) => ({
    cluster,
    name,
    index: 1,
    text: JSON.stringify(record),
  }));
  return judgeRecords(rows, "ours").map(({ text }) => text);
}

test("a difference counts only between machines that have taken the last change", () => {
  const settings = { AWS_REGION: "x" };
  expect(judged({}, { settings })).toEqual(["AWS_REGION has one value on b, and none on a."]);
  expect([judged({ taken: 1 }, { settings }), judged({ settings }, { settings })]).toEqual([[], []]);
});

test("a password that a removed machine knows is named until no member uses it", () => {
  const using = (digest: string) => ({ passwords: { DATABASE_URL: digest } });
  expect(judged(using("new"), using("old"))).toEqual([
    expect.stringContaining("c knows the password in DATABASE_URL"),
  ]);
  expect(judged(using("new"), using("new"))).toEqual([]);
});

test("a failure is named with its machine, and after a restore only what the old cluster held", () => {
  const failing = { failure: { revision: 2, reason: "no room" } };
  expect(judged({}, failing)).toEqual([expect.stringContaining("on b: no room")]);
  expect(judged({}, failing, "burnt")).toEqual([expect.stringContaining("the cluster held AWS_REGION")]);
});
