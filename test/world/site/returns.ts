// A machine that was given up may still have power, and all its files.
import { count } from "../counters.ts";
import { demand } from "../laws.ts";
import { note } from "../runtime/world.ts";
import { pass } from "../wait.ts";
import type { Machine } from "./machine.ts";
import type { Site } from "./site.ts";

/** Starts the machines that were removed since the last call. All must be well, so that the rotation is over. */
export async function expectShutOut(site: Site): Promise<void> {
  const removed = site.removed.splice(0);
  if (removed.length === 0) return;
  for (const machine of removed)
    for (const member of site.machines)
      demand(
        "removed is out",
        secretOf(machine) !== secretOf(member),
        `${machine.name} has the secret that ${member.name} uses`,
      );
  count("a removed machine returns");
  await letReturn(site, removed);
}

export async function letBurntReturn(site: Site, burnt: readonly Machine[]): Promise<void> {
  count("a burnt machine returns");
  await letReturn(site, burnt);
}

/** Ann still has their addresses. Whatever they acknowledge, the living book must have. */
async function letReturn({ ann }: Site, machines: readonly Machine[]): Promise<void> {
  for (const machine of machines) {
    note(machine.name, "(returns)");
    machine.boot();
  }
  for (let left = 4; left > 0; left--) {
    await pass(1);
    await Promise.all(machines.map((machine) => ann.tryBetAt(machine)));
  }
  for (const machine of machines) machine.cutPower();
}

function secretOf(machine: Machine): string {
  return (JSON.parse(machine.read("data/quorumbook.json")) as { clusterSecret: string }).clusterSecret;
}
