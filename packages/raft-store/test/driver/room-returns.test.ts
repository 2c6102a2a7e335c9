// Whole nodes on the simulator's disks. They have no reserve, so they learn of a full disk only from a failed write.
import { expect, test } from "vitest";
import { type Host, raftOf, statusOf, World } from "../aside/world.ts";

function fill({ disk }: Host): void {
  disk.faults.spaceBytes = [...disk.files().values()].reduce((sum, bytes) => sum + bytes, 0);
}

async function write(world: World, commands: number): Promise<void> {
  const calls = Array.from({ length: commands }, () => world.submit(world.leader));
  await world.until("they are answered", () => calls.every(({ answer }) => answer !== undefined));
}

test("a follower whose disk was full takes the leader's snapshot as soon as there is room", async () => {
  const world = await World.start(1);
  const follower = world.followers[0] as Host;
  const warnings: string[] = [];
  raftOf(follower).on((event) => {
    if (event.type === "warning") warnings.push(event.message);
  });
  world.isolate(follower);
  await world.pass(1000);
  for (let round = 0; round < 3; round++) {
    await write(world, 30);
    await world.settled(raftOf(world.leader).takeSnapshot());
  }
  fill(follower);
  world.network.healAll();
  await world.pass(4000);
  expect(warnings).toEqual([expect.stringContaining("no room for the leader's snapshot")]);
  expect(world.restores).toBe(0);

  follower.disk.faults.spaceBytes += 1 << 20;
  expect(await world.pass(2000, () => world.restores > 0)).toBe(true);
  await world.untilServing();
});

test("a node takes its own snapshots again as soon as there is room, however often its disk was full", async () => {
  const world = await World.start(1, { voters: 1, snapshotAfterBytes: 1000 });
  const host = world.leader as Host;
  for (let round = 0; round < 5; round++) {
    await write(world, 1);
    const { snapshotIndex } = statusOf(host);
    fill(host);
    await expect(world.settled(raftOf(host).takeSnapshot())).rejects.toMatchObject({
      code: "RAFT_LOW_SPACE",
    });
    await world.pass(1000);

    host.disk.faults.spaceBytes += 1 << 20;
    await write(world, 50);
    await write(world, 1);
    await world.pass(500);
    expect(statusOf(host).snapshotIndex).toBeGreaterThan(snapshotIndex);
  }
});
