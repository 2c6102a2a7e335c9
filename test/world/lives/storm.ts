// Waiting takes most of a run's CPU time. A storm has a fault about every second, each while requests are in flight.
import { count } from "../counters.ts";
import { note } from "../runtime/world.ts";
import { pass } from "../wait.ts";
import { FAULTS } from "./faults.ts";
import type { Scene } from "./scene.ts";

const FAULTS_PER_STORM = 30;
const BRIEF = [
  "a kill",
  "a power cut",
  "a pause",
  "the power fails during a write",
  "single connections break",
  "single calls to the store fail",
];

export async function storm(scene: Scene): Promise<void> {
  const { site, dice } = scene;
  const requests: Promise<unknown>[] = [];
  for (let left = FAULTS_PER_STORM; left > 0; left--) {
    const leader = await site.leader();
    const [machine, name] = [dice.chance(0.5) ? leader : dice.pick(site.machines), dice.pick(BRIEF)];
    requests.push(
      ...site.customers.map((customer) => (dice.chance(0.15) ? customer.withdraw() : customer.bet())),
    );
    await pass(dice.next() * 0.004);
    note("fault", name);
    const mend = FAULTS[name]!({ ...scene, machine });
    await pass(dice.between(100, 1_200) / 1_000);
    await mend();
    await machine.says(/Quorumbook is ready/);
  }
  await Promise.all(requests);
  count("a storm passes");
}
