// Episodes in which the history goes back or forks.
import { count } from "../counters.ts";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { world } from "../runtime/world.ts";
import { burn, restore, saveSettings } from "../site/disasters.ts";
import { ACCEPT_LOSS, acceptLoss, copyOf, expectAlarm, imageAll } from "../site/rollbacks.ts";
import { expectService } from "../site/settle.ts";
import { pass } from "../wait.ts";
import { spoil } from "./faults.ts";
import type { Scene } from "./scene.ts";

export async function revertOne({ site, machine, dice }: Scene): Promise<void> {
  const revert = imageAll([machine]);
  await site.ann.bet();
  await pass(dice.between(1, 8));
  revert();
}

/** A majority or all of the machines. The others stay down. */
export async function revertMajority({ site, dice }: Scene): Promise<void> {
  await saveSettings(site);
  const { machines, hasDatabase } = site;
  const reverted = dice.some(machines, dice.pick([machines.length, (machines.length >> 1) + 1]));
  const [revert, imagedAt] = [imageAll(reverted), world.now];
  await site.ann.withdraw();
  if (dice.chance(0.5)) await (await site.leader()).restart();
  await site.ann.bet();
  await pass(STORED_WITHIN_SECONDS + dice.between(1, 5));
  await burn(site);
  revert();
  await expectAlarm(dice.pick(reverted), "behind-backup");
  count("a cluster starts behind its backup");
  await Promise.all(reverted.map((machine) => site.ann.tryBetAt(machine)));
  if (hasDatabase && reverted.length === machines.length && dice.chance(0.7))
    return await acceptLoss(site, dice.pick(reverted), imagedAt);
  for (const machine of reverted) machine.cutPower();
  await restore(site);
  if (machines.length > 1) await site.grow(3);
}

/** The copy starts while the storage is unreachable, so it serves although production has moved on. */
export async function runCopy({ site, machine, dice }: Scene): Promise<void> {
  const copy = copyOf(site, machine);
  const mend = spoil("store", site.store.volume, dice.pick(["fails", "hangs"]));
  await copy.start();
  mend();
  await site.ann.bet();
  await expectAlarm(machine, "history-forked");
  count("a serving cluster finds a fork");
  const allow = site.provider.expectNoPayouts("the book has forked");
  await site.ann.withdraw();
  if (dice.chance(0.5)) await machine.restart();
  await expectService(site, 5, [machine], "nothing outside stops a bet");
  await machine.refuses(ACCEPT_LOSS, 1, /Another site is running/);
  copy.cutPower();
  await acceptLoss(site, machine);
  allow();
}
