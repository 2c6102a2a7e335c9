// Every life ends with a fire and a restore. The old machines may then turn out to have survived.
import assert from "node:assert/strict";
import { STORED_WITHIN_SECONDS } from "../laws.ts";
import { note, world } from "../runtime/world.ts";
import { stopAndRevoke } from "../site/closed.ts";
import { burn, expectSound, restore, restoreStopped } from "../site/disasters.ts";
import { letBurntReturn } from "../site/returns.ts";
import { throwOn } from "../site/throw-on.ts";
import { pass, within } from "../wait.ts";
import { setClockBack } from "./clocks.ts";
import { spoil } from "./faults.ts";
import type { Scene } from "./scene.ts";

const QUIET = "a fire on a quiet day";

/** What goes on when the fire breaks out. Each returns the time until which the store had to keep up. */
export const FIRES: Readonly<Record<string, (scene: Scene) => Promise<number>>> = {
  [QUIET]: async () => world.now,
  async "a fire while the store is away"({ site: { ann, store }, dice }) {
    const storedUntil = world.now;
    spoil("store", store.volume, dice.pick(["hangs", "fails"]));
    const bet = async () => assert.equal(await ann.bet(), "accepted");
    for (let left = dice.between(2, 12); left > 0; left--) {
      await pass(1);
      await within(1, "Ann bets", bet, "nothing outside stops a bet");
    }
    return storedUntil;
  },
  async "a fire while an entry has halted the book"({ site }) {
    // Without that machine's report, the others wait for the operator.
    if (site.machines.length > 1) await site.others(await site.leader())[0]?.stop();
    await pass(2);
    await site.ann.bet();
    throwOn(site, site.machines);
    await pass(STORED_WITHIN_SECONDS + 1);
    return world.now;
  },
};

export async function endInFire(scene: Scene): Promise<void> {
  const { site, dice } = scene;
  if (dice.chance(0.5)) await setClockBack(scene);
  await pass(STORED_WITHIN_SECONDS);
  const [name, begin] = dice.pick(Object.entries(FIRES));
  // The other fires need bets.
  const isStopped = name === QUIET && dice.chance(0.7);
  if (isStopped) await stopAndRevoke(site);
  note("fault", name);
  const burnt = site.machines;
  await burn(site, await begin(scene));
  site.store.volume.state = "works";
  for (const machine of burnt) machine.bug = undefined;
  if (dice.chance(0.7)) {
    note("fault", "the database burns too");
    site.database.empty();
  }
  await expectSound(site);
  await (isStopped ? restoreStopped(site) : restore(site));
  if (dice.chance(0.6)) await letBurntReturn(site, burnt);
}
