// Failing entries of every kind among killed leaders, partitions, snapshots, new members and a rolling upgrade.
import { below } from "../../src/core/random.ts";
import { between, chance, pick } from "../../src/simulator/cluster/chance.ts";
import type { Bug } from "./buggy-machine.ts";
import { type Host, isStranded, raftOf, World } from "./world.ts";

const STEPS = 150;
const HOSTS_MAX = 5;
const LAST_RELEASE = 1_000;
const NETWORK_FAULTS = { lossProbability: 0.01, duplicateProbability: 0.01, reorderProbability: 0.02 };

export interface Weather {
  readonly told: number;
  readonly setAside: number;
  readonly ordered: number;
  readonly restored: number;
}

/** @throws if an answer changes, a node stops for another reason than a bug, or the healed cluster does not serve */
export async function storm(seed: number, keepsVote = false): Promise<Weather> {
  const voters = [1, 3, 3, 5][seed % 4] as number;
  const world = await World.start(seed, {
    voters,
    keepsVote,
    snapshotAfterBytes: seed % 3 === 0 ? 1 << 20 : 2_000,
  });
  const { random, hosts } = world;
  Object.assign(world.network.faults, NETWORK_FAULTS);
  let [release, ordered] = [1, 0];
  for (let step = 0; step < STEPS; step++) {
    const host = pick(random, hosts);
    for (let count = below(random, 8); count > 0 && host.up !== undefined; count--)
      world.submit(host, chance(random, 0.04) ? drawBug(world, release) : undefined);
    await world.pass(pick(random, [1, 3, 20, 300]) * between(random, 0, 1));
    const roll = below(random, 100);
    if (roll < 5) world.kill(world.leader ?? host, chance(random, 0.5));
    else if (roll < 8) world.kill(host);
    else if (roll < 12) world.isolate(chance(random, 0.5) ? (world.leader ?? host) : host);
    else if (roll < 25) world.network.healAll();
    else if (roll < 28) release += 1;
    else if (roll < 36 && host.release < release) world.restart(host, release);
    else if (roll === 36 && world.leader && hosts.length < HOSTS_MAX)
      world.join(release).added.catch(() => undefined);
    else if (roll > 92) ordered += Number(await orderIfSafe(world));
    // A node that a bug has stopped gets the next release, and any other comes back as it was.
    const down = pick(random, hosts);
    if (down.fatal !== undefined) release = Math.max(release, down.release + 1);
    if (down.runtime === undefined) world.restart(down, down.fatal === undefined ? down.release : release);
  }
  await heal(world);
  return { told: world.told.size, setAside: world.setAside.length, ordered, restored: world.restores };
}

/**
 * A majority has a bug that the first host has not, and nobody upgrades them.
 *
 * @returns how often a node has gone on from a snapshot
 * @throws if an answer changes, any node stops, or the connected cluster does not serve
 */
export async function strandingStorm(seed: number): Promise<number> {
  const voters = seed % 3 === 0 ? 5 : 3;
  const world = await World.start(seed, { voters, keepsVote: true, snapshotAfterBytes: 2_000 });
  const { random, hosts } = world;
  const [mended] = hosts as [Host];
  world.restart(mended, 2);
  Object.assign(world.network.faults, NETWORK_FAULTS);
  for (let step = 0; step < STEPS; step++) {
    const host = pick(random, hosts);
    const caller = chance(random, 0.7) ? mended : host;
    for (let count = below(random, 8); count > 0 && caller.up !== undefined; count--)
      world.submit(caller, chance(random, 0.04) ? { kind: "rule", until: 1 } : undefined);
    await world.pass(pick(random, [3, 20, 300]) * between(random, 0, 1));
    for (const { fatal } of hosts) if (fatal !== undefined) throw fatal;
    const roll = below(random, 100);
    if (roll < 3) world.kill(world.leader ?? host, chance(random, 0.5));
    else if (roll < 8) world.kill(host);
    else if (roll < 11) world.isolate(host);
    else if (roll < 30) world.network.healAll();
    world.start(pick(random, hosts));
  }
  world.network.healAll();
  for (const host of hosts) world.start(host);
  await world.untilServing([mended]);
  // Commands of other hosts may still be on their way, so one snapshot need not be enough.
  for (let round = 0; round < 3; round++) {
    await world.pass(1_500);
    await world.settled(raftOf(world.leader).takeSnapshot());
  }
  await world.untilServing();
  return world.restores;
}

function drawBug({ random, hosts }: World, until: number): Bug {
  if (chance(random, 0.7)) return { kind: "rule", until: until + below(random, 2) };
  const kind = pick(random, ["rule", "own-way", "once", "memory", "restored"] as const);
  return { kind, until, spares: hosts.flatMap(({ id }) => (chance(random, 0.3) ? id : [])) };
}

/** A careful operator: nobody has answered the entry, and whoever has not failed at it stays down until it is decided. */
async function orderIfSafe(world: World): Promise<boolean> {
  const haltOf = (host: Host): number | undefined =>
    isStranded(host) ? undefined : host.up?.raft.status().halt?.index;
  const index = world.leader && haltOf(world.leader);
  if (index === undefined || [...world.told.keys()].some((told) => told >= index)) return false;
  const halted = world.hosts.filter((host) => haltOf(host) === index);
  const voters = raftOf(world.leader)
    .status()
    .members.filter(({ voter }) => voter);
  if (2 * halted.filter(({ id }) => voters.some(({ nodeId }) => nodeId === id)).length <= voters.length)
    return false;
  for (const host of world.hosts) if (!halted.includes(host)) world.kill(host);
  world.network.healAll();
  for (
    let waiting = halted[0];
    waiting !== undefined;
    waiting = halted.find((host) => haltOf(host) === index)
  ) {
    await world.settled(raftOf(waiting).setAside(index, 2_000)).catch(() => undefined);
    await world.pass(20);
    // The entry stands, and the nodes that it stops may have been the majority.
    if (halted.some(({ up }) => up === undefined)) break;
  }
  return true;
}

/** With a release that mends every bug so far, the cluster must serve, and must set a new bug aside by itself. */
async function heal(world: World): Promise<void> {
  world.network.healAll();
  for (const host of world.hosts) world.restart(host, LAST_RELEASE);
  await world.untilServing(world.hosts.slice(0, 1));
  // A request to add a member may still be on its way.
  await world.pass(1_000);
  const { members } = raftOf(world.leader).status();
  const listed = world.hosts.filter(({ id }) => members.some(({ nodeId }) => nodeId === id));
  await world.untilServing(listed);
  const call = world.submit(world.leader, { kind: "rule", until: LAST_RELEASE });
  await world.until("a new bug is set aside", () => call.answer?.isSetAside === true);
  await world.untilServing(listed);
}
