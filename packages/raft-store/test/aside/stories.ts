// What must happen around a failed entry, one condition a story. Each takes a seed, and throws if a promise is broken.
import assert from "node:assert/strict";
import { readFailure } from "../../src/offline/read-failure.ts";
import { readLog } from "../../src/offline/read-log.ts";
import type { SimRuntime } from "../../src/simulator/cluster/sim-runtime.ts";
import { logIndex } from "../../src/units.ts";
import type { Bug } from "./buggy-machine.ts";
import { STRANDED_STORIES } from "./stranded-stories.ts";
import { DIRECTORY, type Host, raftOf, statusOf, World, type WorldOptions } from "./world.ts";

/** Release 2 mends it. */
const RULE: Bug = { kind: "rule", until: 1 };
const A_WHILE_MS = 2_000;

async function goesOnByItself(seed: number, voters: number): Promise<void> {
  const world = await World.start(seed, { voters });
  const host = world.hosts.at(-1);
  const calls = [undefined, RULE, undefined, RULE, undefined].map((bug) => world.submit(host, bug));
  await world.until("all are answered", () => calls.every(({ answer }) => answer !== undefined));
  assert.deepEqual(
    calls.map(({ answer }) => answer?.isSetAside),
    [false, true, false, true, false],
  );
  await world.untilServing();
  // The world compares each replay with the first answers.
  for (const each of world.hosts) world.restart(each, 2);
  await world.untilServing();
}

/** The hosts stay halted, and the leader says why. */
async function waitsBecause(world: World, hosts: readonly Host[], why: RegExp): Promise<number> {
  const index = await world.untilHalted(hosts);
  await world.pass(A_WHILE_MS);
  assert.match(statusOf(world.leader).halt?.obstacles.join() ?? "nothing waits", why);
  return index;
}

function order(world: World, host: Host | undefined, index: number): Promise<void> {
  return world.settled(raftOf(host).setAside(index, 5_000));
}

/** The bug stops every node, and a mended release applies its entry. */
async function stopsAll(world: World, bug: Bug): Promise<void> {
  world.submit(world.leader, bug);
  await world.pass(A_WHILE_MS);
  assert.match(String(world.hosts[0]?.fatal), /a bug/);
  for (const host of world.hosts) world.restart(host, 2);
  await world.untilServing();
  assert.deepEqual(world.setAside, []);
}

/** Two of three nodes halt, while the third is down. */
async function haltedWithoutOne(seed: number, more = 0, options: WorldOptions = {}) {
  const world = await World.start(seed, options);
  const [absent, follower] = world.followers as [Host, Host];
  const leader = world.leader as Host;
  world.kill(absent);
  const call = world.submit(leader, RULE);
  for (let count = 0; count < more; count++) world.submit(leader);
  const index = await waitsBecause(world, [leader, follower], /has not reported/);
  return { world, leader, follower, absent, call, index };
}

/** The host applies and answers an entry that stops the others, and is cut off before they can tell it. */
async function passesAlone(world: World, passer: Host): Promise<Host[]> {
  const others = world.hosts.filter((host) => host !== passer);
  const call = world.submit(passer, { ...RULE, spares: [passer.id] });
  for (const { disk } of others) disk.faults.syncMsMin = disk.faults.syncMsMax = 5;
  await world.until("it answers", () => call.answer !== undefined);
  world.isolate(passer);
  return others;
}

async function standsAfterAll(world: World, others: readonly Host[]): Promise<void> {
  world.network.healAll();
  await world.until("most of them stop", () => others.filter(({ fatal }) => fatal !== undefined).length >= 1);
  for (const host of others) world.restart(host, 2);
  await world.untilServing();
  assert.deepEqual(world.setAside, []);
}

export const STORIES = {
  "one node sets an entry aside, and a mended release replays it so": (seed) => goesOnByItself(seed, 1),

  "three nodes set an entry aside, and a mended release replays it so": (seed) => goesOnByItself(seed, 3),

  async "a node that fails alone stops, and the others go on"(seed) {
    const world = await World.start(seed);
    const [odd, ...others] = world.hosts as [Host, ...Host[]];
    world.submit(world.leader, { ...RULE, spares: others.map(({ id }) => id) });
    await world.until("it stops", () => odd.fatal !== undefined);
    await world.untilServing(others);
    assert.deepEqual(world.setAside, []);
  },

  async "a majority does not set aside what a voter out of reach has answered"(seed) {
    const world = await World.start(seed);
    const others = await passesAlone(world, world.leader as Host);
    await waitsBecause(world, others, /has not reported/);
    await standsAfterAll(world, others);
  },

  async "the voters do not set aside what a learner has answered"(seed) {
    const world = await World.start(seed);
    const { host, added } = world.join();
    await world.settled(added);
    await world.untilServing();
    const others = await passesAlone(world, host);
    await waitsBecause(world, others, /n4 has not reported/);
    await standsAfterAll(world, others);
  },

  async "the members do not set aside what a removed member has answered"(seed) {
    const world = await World.start(seed);
    const passer = world.leader as Host;
    const others = await passesAlone(world, passer);
    await world.untilHalted(others);
    await world.pass(A_WHILE_MS);
    void raftOf(world.leader)
      .administer({ type: "remove", nodeId: passer.id }, 5_000)
      .catch(() => undefined);
    await waitsBecause(world, others, /^the members have changed/);
  },

  async "an entry from before a restart is not set aside, and the earlier release goes on with it"(seed) {
    const world = await World.start(seed);
    world.submit(world.leader, { kind: "restored", until: 1 });
    await world.untilServing();
    for (const host of world.hosts) world.restart(host);
    await waitsBecause(world, world.hosts, /may have answered it/);
    for (const host of world.hosts) world.restart(host, 2);
    await world.untilServing();
    assert.deepEqual(world.setAside, []);
  },

  async "a node that knows it has answered an entry stops at it"(seed) {
    const world = await World.start(seed, { voters: 1 });
    const [host] = world.hosts as [Host];
    world.submit(host, { kind: "restored", until: 1 });
    await world.untilServing();
    await world.close(host);
    world.start(host);
    await world.pass(A_WHILE_MS);
    assert.match(String(host.fatal), /a bug/);
  },

  async "members of two releases wait for an operator"(seed) {
    const world = await World.start(seed);
    world.restart(world.followers[0] as Host, 2);
    await world.untilServing();
    world.submit(world.leader, { kind: "rule", until: 2 });
    const index = await waitsBecause(world, world.hosts, /runs another release/);
    await order(world, world.followers[1], index);
    await world.untilServing();
    assert.deepEqual(world.setAside, [index]);
  },

  async "members that fail in different ways wait for an operator"(seed) {
    const world = await World.start(seed);
    world.submit(world.leader, { kind: "own-way", until: 1 });
    await waitsBecause(world, world.hosts, /fails in another way/);
  },

  "a failure that the rebuilt machine does not repeat stops the node": async (seed) =>
    stopsAll(await World.start(seed, { voters: 1 }), { kind: "once", until: 1 }),

  "a lack of memory stops the node": async (seed) =>
    stopsAll(await World.start(seed, { voters: 1 }), { kind: "memory", until: 1 }),

  "a machine of an older version stops": async (seed) =>
    stopsAll(await World.start(seed, { voters: 1, fromVersion: 2 }), RULE),

  async "the members decide when the absent one is back, although each has lost power since"(seed) {
    const { world, leader, follower, absent, index } = await haltedWithoutOne(seed);
    for (const host of [leader, follower, absent]) world.restart(host);
    await world.untilServing();
    assert.deepEqual(world.setAside, [index]);
  },

  async "a member that has reported waits for the verdict, even with a mended release"(seed) {
    const { world, follower, absent } = await haltedWithoutOne(seed);
    // The leader keeps the follower's report, but does not hear that the follower could now apply the entry.
    follower.losesReports = true;
    world.restart(follower, 2);
    await world.pass(A_WHILE_MS / 4);
    world.start(absent);
    await world.untilServing();
    assert.equal(world.setAside.length, 1);
  },

  async "a mended release lets a halted cluster apply the entry, and nobody has to decide"(seed) {
    const { world, index } = await haltedWithoutOne(seed);
    for (const host of world.hosts) world.restart(host, 2);
    await world.untilServing();
    assert.equal(world.told.get(index)?.isSetAside, false);
  },

  async "an operator decides without an absent member, which comes back mended and looks ahead"(seed) {
    const { world, follower, absent, call, index } = await haltedWithoutOne(seed, 60);
    await order(world, follower, index);
    await world.until("the caller is answered", () => call.answer?.isSetAside === true);
    await order(world, follower, index);
    world.restart(absent, 2);
    await world.untilServing();
  },

  async "a new member with a mended release reaches the same state"(seed) {
    const { world, leader, absent, index } = await haltedWithoutOne(seed, 60);
    await order(world, leader, index);
    world.start(absent);
    await world.settled(world.join(2).added);
    await world.untilServing();
  },

  async "an operator is refused if a member has passed the entry"(seed) {
    const world = await World.start(seed);
    const [passer] = world.followers as [Host];
    passer.losesReports = true;
    world.submit(world.leader, { ...RULE, spares: [passer.id] });
    const others = world.hosts.filter((host) => host !== passer);
    const index = await world.untilHalted(others);
    const ordered = raftOf(world.leader).setAside(index, 5_000);
    passer.losesReports = false;
    await assert.rejects(world.settled(ordered), /has passed entry/);
    await standsAfterAll(world, others);
  },

  async "an operator waits for a member that runs and has not reached the entry"(seed) {
    const world = await World.start(seed);
    const [slow] = world.followers as [Host];
    slow.disk.faults.syncMsMin = slow.disk.faults.syncMsMax = 3 * A_WHILE_MS;
    world.submit(world.leader, { ...RULE, spares: [slow.id] });
    const others = world.hosts.filter((host) => host !== slow);
    const index = await waitsBecause(world, others, /has not reported/);
    await assert.rejects(
      world.settled(raftOf(world.leader).setAside(index, 500)),
      /has not reached the entry/,
    );
    await world.until("it passes", () => world.told.has(index));
    await assert.rejects(order(world, slow, index), /this node has passed entry/);
  },

  async "beyond the limit of an hour, the next entry waits for an operator"(seed) {
    const world = await World.start(seed, { voters: 1, perHourMax: 2 });
    for (let count = 0; count < 3; count++) world.submit(world.leader, RULE);
    await world.until("two are set aside", () => world.setAside.length === 2);
    await order(world, world.leader, await waitsBecause(world, world.hosts, /in the last hour/));
    await world.untilServing();
  },

  async "no snapshot lies between an entry and its verdict"(seed) {
    // A node applies at most 4 096 entries in one turn, and a snapshot is due after that turn.
    const { world, leader, index } = await haltedWithoutOne(seed, 4_200, { snapshotAfterBytes: 10_000 });
    const verdictIndex = statusOf(leader).lastIndex + 1;
    await order(world, leader, index);
    await world.until("it takes a snapshot", () => statusOf(leader).snapshotIndex >= index);
    assert.ok(statusOf(leader).snapshotIndex >= verdictIndex);
  },

  async "a copy of the log ends before a failed entry, or has it with its verdict"(seed) {
    const { world, leader, index } = await haltedWithoutOne(seed, 3);
    const fileSystem = leader.disk.mount(leader.runtime as SimRuntime);
    const copied = async () => [
      ...((await world.settled(raftOf(leader).readCommitted(logIndex(0), 1 << 20))) ?? []),
    ];
    assert.equal((await copied()).at(-1)?.index, index - 1);
    assert.equal((await world.settled(readFailure(DIRECTORY, { fileSystem })))?.index, index);
    await order(world, leader, index);
    await world.untilServing([leader]);
    assert.ok((await copied()).length > index);
    const logged = await world.settled(Array.fromAsync(readLog(DIRECTORY, { from: index }, { fileSystem })));
    assert.deepEqual(logged[0]?.setAside?.subject, "a subject");
    assert.equal(await world.settled(readFailure(DIRECTORY, { fileSystem })), undefined);
  },

  ...STRANDED_STORIES,
} satisfies Record<string, (seed: number) => Promise<void>>;

export type Story = keyof typeof STORIES;
