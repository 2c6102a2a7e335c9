// A life: a site opens, goes through rounds in which faults and acts overlap, burns, and is restored.
import assert from "node:assert/strict";
import { demand, STORED_WITHIN_SECONDS } from "../laws.ts";
import { Dice } from "../runtime/dice.ts";
import { note, world } from "../runtime/world.ts";
import { burn, recover, restore, saveSettings } from "../site/disasters.ts";
import { cut } from "../site/partition.ts";
import { finish, settle } from "../site/settle.ts";
import { Site } from "../site/site.ts";
import { pass, within } from "../wait.ts";
import { ACTS, CHANGES_OF_MEMBERS, MISTAKES } from "./acts.ts";
import { FAULTS, spoil } from "./faults.ts";
import type { Scene } from "./scene.ts";

const FIRES = { "the database burns too": true, "the database survives the fire": false };
/** `check` has so long to notice one of these faults. */
const NOTICE_SECONDS = 15;
const PLAIN_FAULTS = /kill$|power cut|pause|full disk|^the (?:database|store)/;

export const NAMES = {
  Faults: Object.keys({ ...FAULTS, ...FIRES }),
  Acts: [...Object.keys({ ...ACTS, ...CHANGES_OF_MEMBERS, ...MISTAKES }), "recover"],
};

interface LifeOptions {
  readonly rounds: number;
}

export async function live({ rounds }: LifeOptions): Promise<void> {
  const site = await Site.open({ hasFeed: true });
  const life = new Life(site);
  await site.startCashier();
  for (let round = 1; round <= rounds; round++) {
    note("life", `===== Round ${round} =====`);
    await life.playRound();
  }
  note("life", "===== The fire =====");
  await life.endInFire();
}

class Life {
  readonly #site: Site;
  readonly #oldCopy: Scene["oldCopy"];
  /** Draws the plan. Each fault and act gets dice of its own, so the plan does not depend on the product's timing. */
  readonly #dice = new Dice(`life ${world.options.seed}`);
  /** These acts have begun, and have not ended. */
  readonly #running = new Set<string>();
  /** When a fault or an act last ended. */
  #changedAt = 0;

  constructor(site: Site) {
    this.#site = site;
    this.#oldCopy = { settings: site.safe.settings };
  }

  async playRound(): Promise<void> {
    const [site, dice] = [this.#site, this.#dice];
    site.startBetting();
    site.feed.addMatch();
    if (dice.next() < 0.08) await this.#loseMajority();
    else {
      const acts = [
        ...this.#draw(ACTS, dice.pick([1, 1, 2])),
        ...this.#draw(CHANGES_OF_MEMBERS, dice.pick([0, 0, 1])),
      ];
      const faults = this.#draw(FAULTS, dice.pick([1, 2, 3, 4]));
      const acting = Promise.all(acts.map((act) => this.#act(...act)));
      await Promise.all(faults.map((fault) => this.#strike(...fault)));
      await finish(site, acting);
    }
    await settle(site);
    await site.audit();
  }

  async endInFire(): Promise<void> {
    const [site, dice] = [this.#site, this.#dice];
    site.startBetting();
    await saveSettings(site);
    for (const mistake of this.#draw(MISTAKES, 1)) await this.#act(...mistake);
    await pass(2 * STORED_WITHIN_SECONDS);
    const storedUntil = world.now;
    const mend = dice.next() < 0.5 ? await this.#betWithoutStore() : undefined;
    await burn(site, storedUntil);
    mend?.();
    for (const [name, isLost] of this.#draw(FIRES, 1)) {
      note("fault", name);
      if (isLost) site.database.empty();
    }
    await restore(site);
    await settle(site);
    await site.audit();
  }

  #draw<Item>(table: Readonly<Record<string, Item>>, count: number): [string, Item][] {
    const rest = Object.entries(table);
    return Array.from({ length: count }, () =>
      rest.splice(Math.floor(this.#dice.next() * rest.length), 1),
    ).flat();
  }

  /** Waits for a moment early in the round. Half of all scenes are at the leader. */
  async #nextScene(): Promise<Scene> {
    const [site, dice] = [this.#site, new Dice(String(this.#dice.next()))];
    await pass(dice.between(200, 8_000) / 1_000);
    const leader = dice.next() < 0.5 ? await site.findLeader() : undefined;
    return { site, dice, machine: leader ?? dice.pick(site.machines), oldCopy: this.#oldCopy };
  }

  async #act(name: string, act: (scene: Scene) => Promise<unknown>): Promise<void> {
    const scene = await this.#nextScene();
    note("act", name);
    this.#running.add(name);
    await act(scene);
    this.#running.delete(name);
    this.#changedAt = world.now;
  }

  async #strike(name: string, begin: (scene: Scene) => () => unknown): Promise<void> {
    const scene = await this.#nextScene();
    const seconds = scene.dice.between(500, 30_000) / 1_000;
    const { store } = this.#site;
    note("fault", `${name}, for ${seconds} s`);
    const mend = begin(scene);
    const { server } = scene.machine;
    await pass(seconds);
    // The end of another fault may have started the machine again, and an act may have made the book do without it.
    const stillMatters = (): boolean =>
      scene.machine.server === server &&
      this.#site.machines.includes(scene.machine) &&
      store === this.#site.store &&
      !this.#running.has(name.startsWith("the store") ? "a move of the backup" : "a machine joins or leaves");
    if (seconds > NOTICE_SECONDS && PLAIN_FAULTS.test(name))
      await this.#expectNotice(name, scene, stillMatters);
    note("fault", `over: ${name}`);
    await mend();
    this.#changedAt = world.now;
  }

  /** A book that was down until a moment ago has not tried its store yet, so it gets the whole time to notice that fault. */
  async #expectNotice(
    name: string,
    { site, dice, machine }: Scene,
    stillMatters: () => boolean,
  ): Promise<void> {
    const isMissed = async (): Promise<boolean> =>
      (await dice.pick(site.others(machine)).run("check")).output.includes("All is well") && stillMatters();
    if (!(await isMissed())) return;
    const wasDisturbed = this.#running.size > 0 || world.now - this.#changedAt < NOTICE_SECONDS * 1_000;
    demand("honest check", name.startsWith("the store") && wasDisturbed, `it misses this: ${name}`);
    await pass(NOTICE_SECONDS);
    demand("honest check", !(await isMissed()), `it still misses this: ${name}`);
  }

  /** The survivor has been cut off for a while, so it lacks acknowledged bets. */
  async #loseMajority(): Promise<void> {
    const { site, machine, dice } = await this.#nextScene();
    note("act", "recover");
    cut([machine], site.others(machine));
    await pass(dice.between(10, 5_000) / 1_000);
    await recover(site, machine);
    while (site.machines.length < 3) await site.addMachine();
  }

  async #betWithoutStore(): Promise<() => unknown> {
    const { ann, store } = this.#site;
    const mend = spoil("store", store.volume, this.#dice.pick(["hangs", "fails"]));
    for (let left = this.#dice.between(2, 12); left > 0; left--) {
      await pass(1);
      await within(
        1,
        "Ann bets",
        async () => assert.equal(await ann.bet(), "accepted"),
        "no wait for the store",
      );
    }
    return mend;
  }
}
