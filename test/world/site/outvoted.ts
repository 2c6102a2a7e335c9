import { world } from "../runtime/world.ts";
import { pass, within } from "../wait.ts";
import type { Machine } from "./machine.ts";
import { imageAll } from "./rollbacks.ts";
import type { Site } from "./site.ts";

/**
 * Two machines of a book without a backup are reverted, and take Bob's bets. Then the third starts, which alone has Ann's.
 *
 * @param reusesTerm the two lead in a term that the third knows with other entries
 */
export async function outvoteThirdMachine(site: Site, reusesTerm = false): Promise<Machine> {
  const [first, second, third] = site.three;
  await first.must("settings unset BACKUP_URL");
  await pass(5);
  // The machines are about to have different books at one index.
  world.observer = undefined;
  const revert = imageAll([first, second]);
  if (reusesTerm) await site.makeLeader(site.others(await site.leader())[0]!);
  for (let bets = 0; bets < 3; bets++) await site.ann.bet();
  await pass(1);
  third.kill();
  revert();
  site.machines = [first, second];
  await within(30, "the two serve", () => first.must("status"));
  for (let bets = 0; bets < 6; bets++) await site.customers[1]!.bet();
  site.machines = [first, second, third];
  third.boot();
  return third;
}
