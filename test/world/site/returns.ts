// A machine that was given up may still have power, and all its files.
import assert from "node:assert/strict";
import { count } from "../counters.ts";
import { note } from "../runtime/world.ts";
import { pass, within } from "../wait.ts";
import type { Machine } from "./machine.ts";
import { settle } from "./settle.ts";
import type { Site } from "./site.ts";

/** The leader notices a removal only at its next look, so all can be well a moment before the rotation. */
const ROTATION_SECONDS = 5;

/** Starts the machines that were removed since the last call. All must be well. */
export async function expectShutOut(site: Site): Promise<void> {
  const removed = site.removed.splice(0);
  if (removed.length === 0) return;
  const haveOtherSecrets = (): void => {
    for (const machine of removed)
      for (const member of site.machines)
        assert.ok(
          secretOf(machine) !== secretOf(member),
          `${machine.name} has the secret that ${member.name} uses`,
        );
  };
  await within(ROTATION_SECONDS, "the secrets are replaced", haveOtherSecrets, "removed is out");
  count("a removed machine returns");
  await letReturn(site, removed);
  // Only the rotation lists the passwords that they know.
  await settle(site);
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
