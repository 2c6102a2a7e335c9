// @module-tag long
// Replacements on the simulator's time, network and disks. Release 1 of the machine fails on an entry that release 2 applies.
import { budget } from "@quorumbook/test-support/budget";
import { describe, expect, test } from "vitest";
import { voters } from "../../src/core/configuration.ts";
import { between } from "../../src/simulator/cluster/chance.ts";
import { addressOf, type Host, raftOf, statusOf, World } from "../aside/world.ts";

const SEEDS = Array.from({ length: budget(6, 300, 2) }, (_, at) => at + 1);

async function cluster(seed: number, keepsVote = false) {
  const world = await World.start(seed, { keepsVote, trailingLogBytes: 1 << 20 });
  const call = world.submit(world.leader, { kind: "rule", until: 1, spares: ["n1", "n2", "n3"] });
  await world.until("the entry is applied", () => call.answer !== undefined);
  const [leader, [caller, old]] = [world.leader!, world.followers as [Host, Host]];
  /** The number of voters after each change. */
  const sizes: number[] = [];
  raftOf(caller).on((event) => event.type === "membership" && sizes.push(voters(event).length));
  return { world, leader, caller, old, sizes };
}

function replace(caller: Host, old: Host, newcomer: Host, timeoutMs = 30_000): Promise<void> {
  return raftOf(caller).replaceMember(
    { old: old.id, newcomer: newcomer.id, address: addressOf(newcomer) },
    timeoutMs,
  );
}

async function expectVoters(world: World, hosts: Host[]): Promise<void> {
  await world.untilServing(hosts);
  expect(voters(raftOf(hosts[0]).core.status())).toEqual(hosts.map(({ id }) => id).sort());
}

describe.each(SEEDS)("seed %i", (seed) => {
  test.each([
    ["stops", false],
    ["keeps storing entries", true],
  ])("a newcomer that fails on replay and %s changes no voter", async (_how, keepsVote) => {
    const { world, leader, caller, old, sizes } = await cluster(seed, keepsVote);
    world.kill(old);
    const newcomer = world.startNewcomer(1);
    const refusal = { code: "RAFT_NOT_CAUGHT_UP" };
    const replacing = replace(caller, old, newcomer, 3000);
    await world.until("it fails", () => (newcomer.fatal ?? newcomer.up?.raft.status().halt) !== undefined);
    const promoting = raftOf(caller).administer({ type: "promote", nodeId: newcomer.id }, 5000);
    await expect(world.settled(promoting)).rejects.toMatchObject(refusal);
    world.restart(leader);
    await expect(world.settled(replacing)).rejects.toMatchObject(refusal);
    await world.untilServing([leader, caller]);
    expect(sizes).toEqual([3]);

    world.restart(newcomer, 2);
    await world.settled(replace(leader, old, newcomer));
    await expectVoters(world, [leader, caller, newcomer]);
  });

  test.each(["dead", "live"])(
    "a %s member is replaced although the leader is killed at each change",
    async (state) => {
      const { world, leader, caller, old } = await cluster(seed);
      if (state === "dead") world.kill(old);
      const newcomer = world.startNewcomer(2);
      const members = () =>
        JSON.stringify(world.leader && statusOf(world.leader).members.map(({ voter }) => voter));
      for (let kills = 0; kills < 3; kills++) {
        await world.untilServing([leader, caller]);
        const before = members();
        // The call may die with its process, or still run next to its retry.
        replace(kills % 2 ? leader : caller, old, newcomer).catch((error: Error) => world.violated(error));
        await world.pass(3000, () => members() !== before);
        await world.pass(between(world.random, 0, 10));
        if (world.leader !== undefined) world.restart(world.leader);
      }
      await world.untilServing([caller]);
      await world.settled(replace(caller, old, newcomer));
      await expectVoters(world, [leader, caller, newcomer]);
    },
  );
});

test.each([
  ["a dead member goes first", "kill", [3, 2, 3]],
  ["a member that is cut off goes first", "isolate", [3, 2, 3]],
  ["a live member goes last", undefined, [3, 4, 3]],
] as const)("%s", async (_rule, fault, expected) => {
  const { world, leader, caller, old, sizes } = await cluster(1);
  const newcomer = world.startNewcomer(2);
  if (fault !== undefined) world[fault](old);
  await world.settled(replace(caller, old, newcomer));
  await world.settled(replace(leader, old, newcomer));
  await expectVoters(world, [leader, caller, newcomer]);
  expect(sizes).toEqual(expected);
});

test.each(["leader", "old"] as const)("the %s member can have itself replaced", async (which) => {
  const { world, [which]: leaving } = await cluster(1);
  const newcomer = world.startNewcomer(2);
  await world.settled(replace(leaving, leaving, newcomer));
  await expectVoters(
    world,
    world.hosts.filter((host) => host !== leaving),
  );
});

test("an empty member gets the snapshot although the leader has the whole log", async () => {
  const { world, leader, caller, old } = await cluster(1);
  await world.settled(raftOf(leader).takeSnapshot());
  expect(statusOf(leader).firstIndex).toBe(1);
  const newcomer = world.startNewcomer(1);
  await world.settled(replace(caller, old, newcomer));
  await expectVoters(world, [leader, caller, newcomer]);
});

test("swapped ids are refused, and not taken for a retry", async () => {
  const { world, caller, old } = await cluster(1);
  const newcomer = world.startNewcomer(2);
  const swapped = { old: newcomer.id, newcomer: old.id, address: addressOf(newcomer) };
  await expect(world.settled(raftOf(caller).replaceMember(swapped, 3000))).rejects.toThrow(
    "name the old member first",
  );

  await world.settled(replace(caller, old, newcomer));
  await world.pass(500);
  const retry = { old: old.id, newcomer: newcomer.id, address: "alias:7000" };
  await expect(world.settled(raftOf(caller).replaceMember(retry, 3000))).resolves.toBeUndefined();
});

test("a mistaken id changes nothing", async () => {
  const { world, caller, old, sizes } = await cluster(1);
  const { host: learner, added } = world.join(2);
  await world.settled(added);
  const [stranger, newcomer] = [world.startNewcomer(2), world.startNewcomer(2)];
  await expect(world.settled(replace(caller, stranger, newcomer))).rejects.toThrow(
    "n5 is not among the members",
  );
  await expect(world.settled(replace(caller, learner, newcomer))).rejects.toThrow("n4 is a learner");
  await expect(world.settled(replace(caller, old, old))).rejects.toThrow("needs a new id");
  expect(sizes).toEqual([3]);
});

test("one call adds a voter once it has applied the log, and a second call changes nothing", async () => {
  const { world, leader, caller, old, sizes } = await cluster(1);
  const newcomer = world.startNewcomer(1);
  const add = (address = addressOf(newcomer)) =>
    world.settled(raftOf(caller).replaceMember({ newcomer: newcomer.id, address }, 3000));
  await expect(add()).rejects.toThrow("call addMember again");
  expect(sizes).toEqual([3]);
  world.restart(newcomer, 2);
  await add();
  await add();
  await expect(add("other:7000")).rejects.toThrow("is a member already");
  await expectVoters(world, [leader, caller, old, newcomer]);
  expect(sizes).toEqual([3, 4]);
});
