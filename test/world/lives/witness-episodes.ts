// Rollbacks that a peer or the book witnesses, and not the backup.
import { burn, restore, saveSettings } from "../site/disasters.ts";
import { expectAlarm, imageAll } from "../site/rollbacks.ts";
import { pass } from "../wait.ts";
import type { Scene } from "./scene.ts";

export async function revertAccounts({ site, machine, dice }: Scene): Promise<void> {
  const { database, provider } = site;
  const dump = database.dump();
  const created = await machine.run("keys create Lost --scope read");
  if (dice.chance(0.5)) await machine.must(`keys end ${/Key (\d+)/.exec(created.output)?.[1]}`);
  await pass(dice.between(3, 6));
  database.file = dump;
  await expectAlarm(machine, "accounts-reverted");
  await pass(2);
  const allow = provider.expectNoPayouts("the user database was reverted");
  await site.ann.withdraw();
  await pass(dice.between(3, 6));
  allow();
  await machine.must("accept-lost-accounts");
}

export async function outvoteOne({ site, machine, dice }: Scene): Promise<void> {
  await saveSettings(site);
  const others = site.others(machine);
  const revert = imageAll(others);
  for (let left = dice.between(0, 2); left > 0; left--) await site.makeLeader(dice.pick(site.machines));
  await site.ann.bet();
  // After a power cut, a node knows only the commits that it has synced.
  await pass(6);
  await burn(site);
  revert();
  await expectAlarm(dice.pick(others), "behind-backup");
  machine.boot();
  await expectAlarm(dice.pick(others), "node-fenced");
  for (const one of site.machines) one.cutPower();
  await restore(site);
  await site.grow(3);
}
