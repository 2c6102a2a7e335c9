import { expect, test } from "vitest";
import { decodeMachineVersion } from "../../src/core/machine-version-codec.ts";
import { unixMillis } from "../../src/units.ts";
import { CoreGroup, ELECTION_TICKS, type GroupOptions } from "./core-group.ts";
import { mutatedGroup } from "./mutated-group.ts";

/** A group in which all members except the given ones support version 2. */
function upgradedExcept(old: readonly string[], options: GroupOptions = {}, Group = CoreGroup): CoreGroup {
  const group = new Group({ machineVersionMax: 2, ...options });
  group.alters = (mail) =>
    old.includes(mail.from) && mail.message.type === "AppendEntriesReply"
      ? { ...mail, message: { ...mail.message, machineVersion: 1 } }
      : mail;
  return group;
}

const raise = (group: CoreGroup, id: string, version = 2) =>
  group.step(id, { type: "raiseVersion", id: 1, version, now: unixMillis(1) }).membership[0];

test("the machine version is raised at the same index on every replica", () => {
  const group = upgradedExcept([]);
  group.elect("a");
  expect(raise(group, "b")).toMatchObject({ outcome: "refused", reason: "not-leader" });
  expect(raise(group, "a")).toMatchObject({ outcome: "appended", index: 2 });
  group.settle();
  for (const id of ["a", "b", "c"]) {
    const entry = group.node(id).applied.find(({ type }) => type === "version");
    expect(entry?.index).toBe(2);
    expect(decodeMachineVersion(entry?.data ?? new Uint8Array())).toBe(2);
  }
});

test("only the first entry of a log carries the initial machine version", () => {
  const group = new CoreGroup({ machineVersionInitial: 2 });
  group.elect("a");
  group.crash("a");
  group.run(5 * ELECTION_TICKS);
  const [first, second] = group.node("c").applied;
  expect(decodeMachineVersion(first?.data ?? new Uint8Array())).toBe(2);
  expect(second?.data).toHaveLength(0);
});

test("the version is not raised until every member, learners included, supports the version", () => {
  for (const old of ["c", "d"]) {
    const group = upgradedExcept([old], { learners: ["d"] });
    group.elect("a");
    group.run(3);
    expect(raise(group, "a")).toMatchObject({ outcome: "refused", reason: "unsupported" });
    expect(group.core("a").status().lastIndex).toBe(1);
    group.alters = (mail) => mail;
    group.run(3);
    expect(raise(group, "a")).toMatchObject({ outcome: "appended" });
  }
});

test("the version is not raised beyond what the leader supports", () => {
  const group = upgradedExcept([]);
  group.elect("a");
  expect(raise(group, "a", 3)).toMatchObject({ outcome: "refused", reason: "unsupported" });
});

test("the mutant version-raised-unasked is caught by the test above it", async () => {
  const group = upgradedExcept(["c"], {}, await mutatedGroup("version-raised-unasked"));
  group.elect("a");
  expect(raise(group, "a")).toMatchObject({ outcome: "appended" });
});
