import { describe, expect, test } from "vitest";
import { UNNAMED } from "../../src/core/configuration.ts";
import { LEADERSHIPS_MAX } from "../../src/core/leaderships.ts";
import { nodeId } from "../../src/units.ts";
import { CoreGroup, ELECTION_TICKS } from "./core-group.ts";

let seq = 0;

function commit(group: CoreGroup, count: number) {
  for (let done = 0; done < count; done++) group.propose(group.leader!, ++seq);
  group.settle();
}

function stop(group: CoreGroup, id: string) {
  group.node(id).disk.committed = group.core(id).commitRecord;
  group.crash(id);
}

/** Returns a function that restarts the nodes with their disks of this moment. */
function image(group: CoreGroup, ...ids: string[]) {
  const disks = ids.map((id) => {
    const { disk, core } = group.node(id);
    return { ...disk, entries: [...disk.entries], committed: core.commitRecord };
  });
  return () =>
    ids.forEach((id, at) => {
      group.crash(id);
      Object.assign(group.node(id).disk, disks[at]);
      group.restart(id);
    });
}

function reelect(group: CoreGroup, times: number, ...ids: string[]) {
  for (let done = 0; done < times; done++) {
    image(group, ...ids)();
    group.elect("a");
  }
}

function compact(group: CoreGroup, id: string) {
  group.snapshot(id, group.core(id).status().commitIndex);
  const { disk, core } = group.node(id);
  Object.assign(disk, { base: core.log.base, entries: [] });
}

/** Lets time pass, with the snapshots that a driver would send. */
function run(group: CoreGroup) {
  for (let tick = 0; tick < 3 * ELECTION_TICKS; tick++) {
    group.run(1);
    const { snapshotsNeeded, core } = group.node("a");
    const [snapshot, { term }] = [core.snapshot!, core.status()];
    for (const to of snapshotsNeeded.splice(0).filter((id) => group.node(id).alive))
      group.step(to, { type: "snapshotReceived", from: nodeId("a"), term, snapshot });
  }
}

/** c alone has five commands, and is stopped. a and b were reverted, and have gone on. */
function forked({ lostElections = 0, newElections = 1, newCommands = 9 }) {
  const group = new CoreGroup();
  group.elect("a");
  const revert = image(group, "a", "b");
  reelect(group, lostElections, "a", "b", "c");
  commit(group, 5);
  const undo = image(group, "a", "b");
  stop(group, "c");
  revert();
  reelect(group, newElections, "a", "b");
  commit(group, newCommands);
  return { group, undo };
}

describe.each([
  ["a new term", { lostElections: 0 }],
  ["the same term again", { lostElections: 1 }],
  ["the same term again, and then a new one", { lostElections: 1, newElections: 2 }],
  ["an older term", { lostElections: 3 }],
])("two reverted nodes lead in %s", (_, elections) => {
  test.each([
    ["shorter", 0, []],
    ["longer", 9, []],
    ["compacted", 9, ["a"]],
    ["compacted like its own", 9, ["a", "c"]],
  ])("the third keeps its disk if their log is %s", (_log, newCommands, compacted) => {
    const { group } = forked({ ...elections, newCommands });
    for (const id of compacted) compact(group, id);
    const before = structuredClone(group.node("c").disk);
    group.restart("c");
    run(group);
    expect(group.core("c").fork).toMatchObject({ leader: "a", commitIndex: before.committed!.index });
    expect(structuredClone(group.node("c").disk)).toEqual(before);
    expect([group.commands("c"), group.core("c").leader, group.leader]).toEqual([[], null, "a"]);
  });
});

test("a reused term is not spliced even if the commit record is lost", () => {
  const { group } = forked({ lostElections: 1 });
  group.node("c").disk.committed = undefined;
  group.restart("c");
  run(group);
  expect(group.core("c").fork).toBeDefined();
});

test("a leader that sends no leaderships still cannot overwrite committed entries", () => {
  const { group } = forked({});
  group.alters = (mail) => ({ ...mail, message: { ...mail.message, leaderships: [] } });
  group.restart("c");
  run(group);
  expect(group.terms("c")).toEqual([1, 1, 1, 1, 1, 1]);
});

test("a fenced node neither votes nor campaigns after a restart, until a leader has its history", () => {
  const { group, undo } = forked({ lostElections: 1, newCommands: 0 });
  group.restart("c");
  run(group);
  image(group, "c")();
  group.crash("a");
  run(group);
  expect([group.leader, group.core("c").status().role]).toEqual([undefined, "follower"]);
  undo();
  group.elect("a");
  run(group);
  expect(group.core("c").fork).toBeUndefined();
  expect(group.commands("c")).toHaveLength(5);
});

test.each(["a", "c"])("one reverted node of three heals, even with a record newer than its log: %s", (id) => {
  const group = new CoreGroup();
  group.elect("a");
  const revert = image(group, id);
  reelect(group, 2, "a", "b", "c");
  commit(group, 5);
  const newer = group.core(id).commitRecord;
  revert();
  group.node(id).disk.committed = newer;
  group.restart(id);
  run(group);
  expect(group.commands(id)).toHaveLength(5);
});

test("a node that has missed more elections than the list holds takes a snapshot, and learns the list with it", () => {
  const group = new CoreGroup();
  group.elect("a");
  stop(group, "c");
  reelect(group, LEADERSHIPS_MAX + 1, "a", "b");
  compact(group, "a");
  group.restart("c");
  run(group);
  expect(group.core("c").commitRecord).toEqual(group.core("a").commitRecord);
  expect(group.core("c").commitRecord?.leaderships).toHaveLength(LEADERSHIPS_MAX);
});

test("a term that is used twice before the cluster has begun fences nobody", () => {
  let folder = 1;
  const group = new CoreGroup({
    beginsWithAll: true,
    optionsOf: (id) => ({ incarnation: id === "a" ? `a${folder}` : id }),
  });
  group.crash("c");
  group.elect("a");
  stop(group, "a");
  stop(group, "b");
  folder++;
  group.wipe("a");
  group.restart("c");
  group.elect("a");
  expect([group.terms("a"), group.terms("b")]).toEqual([[1], [1]]);
  group.restart("b");
  run(group);
  commit(group, 1);
  reelect(group, 1, "a", "b", "c");
  run(group);
  for (const id of ["a", "b", "c"])
    expect([group.core(id).fork, group.commands(id).length]).toEqual([undefined, 1]);
});

describe("a member that has led a restored cluster is restored again", () => {
  /** c has not started yet, so only b has the cluster's first command. */
  function restoredTwice() {
    let folder = 1;
    const group = new CoreGroup({
      beginsWithAll: true,
      optionsOf: (id) => ({ incarnation: id === "a" ? `a${folder}` : id }),
    });
    const base = { index: 7, term: 3 };
    const { configuration } = group.core("a").configurationAt(group.core("a").status().lastIndex);
    const snapshot = {
      ...base,
      at: 0,
      configuration: { ...configuration, history: UNNAMED },
      configurationIndex: 0,
    };
    const restore = (id: string) => {
      group.crash(id);
      const hardState = { currentTerm: base.term, votedFor: null };
      Object.assign(group.node(id).disk, { snapshot, base, hardState, entries: [] });
      group.restart(id);
    };
    ["a", "b", "c"].forEach(restore);
    group.crash("c");
    group.elect("a");
    commit(group, 1);
    folder++;
    ["a", "c"].forEach(restore);
    return group;
  }

  test("nobody is fenced if the next leader has the command", () => {
    const group = restoredTwice();
    group.elect("b");
    run(group);
    for (const id of ["a", "b", "c"])
      expect([group.core(id).fork, group.commands(id).length]).toEqual([undefined, 1]);
  });

  test("the only member with the command is fenced if the other two elect a leader", () => {
    const group = restoredTwice();
    stop(group, "b");
    group.elect("a");
    group.restart("b");
    run(group);
    expect([group.commands("a"), group.core("b").fork?.leader]).toEqual([[], "a"]);
  });
});
