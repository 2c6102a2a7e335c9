// What an operator does. A fault may make any command fail. The operator then gives up, or repeats it as the manual says.
import { demand, WELL_WITHIN_SECONDS } from "../laws.ts";
import { backUp, newHeir } from "../site/disasters.ts";
import { type Machine, TAKEN_PORT } from "../site/machine.ts";
import { changeDatabaseLogin } from "../site/settle.ts";
import { Store } from "../stand-ins/store.ts";
import { within } from "../wait.ts";
import type { Scene } from "./scene.ts";

type Acts = Readonly<Record<string, (scene: Scene) => unknown>>;

/** These may overlap with each other. */
export const ACTS: Acts = {
  "a good setting"({ machine, dice }) {
    const number = dice.between(10, 20);
    // They restart the node, auth-server, and all servers.
    const settings = [
      `BACKUP_DAYS=${number}`,
      `SITE_NAME=Book${number}`,
      `ACME_URL=https://acme.example/${number}`,
    ];
    return machine.run(`settings set ${dice.pick(settings)}`);
  },
  "a bad setting"({ site, machine, dice }) {
    const settings = [
      "BACKUP_DAYS=seven",
      "BACKUP_URL=/usr/bin/caddy",
      `DATABASE_URL=${site.database.url("nobody")}`,
      `SMTP_URL=smtp://${site.feed.address}:25 MAIL_FROM=book@bets.example`,
    ];
    return machine.run(`settings set ${dice.pick(settings)}`);
  },
  "a domain whose port is taken": ({ machine }) =>
    machine.run(`settings set DOMAIN=bets.example:${TAKEN_PORT}`),
  "a new login at the database": ({ site }) => site.hasDatabase && changeDatabaseLogin(site),
  "another leader": ({ site, machine }) =>
    site.machines.length > 1 && machine.run(`leader transfer ${machine.nodeId}`),
  async "a restart"({ machine, witness }) {
    const { server } = machine;
    if (!machine.isRunning) return;
    await machine.stop();
    const isExcused = witness.knows(/disk|database|link|pause/);
    demand(
      "clean stop",
      isExcused || !/did not stop/.test(server?.output ?? ""),
      `${machine.name} gives one up`,
    );
    if (machine.hasPower && !machine.isRunning) machine.boot();
  },
  "a rotation": ({ machine }) => machine.run("rotate-secrets"),
  "a backup file": ({ site, machine }) => backUp(site, machine),
  async "a move of the backup"({ site, dice, oldCopy }) {
    const store = new Store();
    const said = await insist("the backup moves", () =>
      dice.pick(site.machines).must(`settings set BACKUP_URL=${store.url}`),
    );
    site.store = store;
    if (said.includes("Warning")) oldCopy.settings = undefined;
  },
};

/** The manual asks for one change of the members at a time. The cluster keeps at least three machines. */
export const CHANGES_OF_MEMBERS: Acts = {
  "a machine joins or leaves": (scene) => (scene.site.machines.length > 3 ? remove(scene) : join(scene)),
  "a machine is replaced"(scene) {
    const { site, machine } = scene;
    site.machines = site.others(machine);
    machine.cutPower();
    site.removed.push(machine);
    return join(scene, machine);
  },
};

export const ALL_ACTS = { ...ACTS, ...CHANGES_OF_MEMBERS };

/** A restore takes a book that is down or cut off from its store for dead, so these meet no fault. */
export const MISTAKES: Acts = {
  "a restore of the living book": (scene) => restoreByMistake(scene, scene.site.safe.settings),
  "a restore with the first settings": (scene) =>
    restoreByMistake(scene, scene.oldCopy.settings ?? scene.site.safe.settings),
  // Such a copy has no new signs of life, so only the database can show that the book lives.
  async "a restore of a stale mirror"(scene) {
    const { site } = scene;
    if (!site.hasDatabase) return;
    await restoreByMistake(scene, site.safe.settings.replace(site.store.url, site.store.mirror().url));
  },
};

export function insist<Value>(wanted: string, attempt: () => Promise<Value>): Promise<Value> {
  return within(WELL_WITHIN_SECONDS, wanted, attempt, "advice suffices");
}

async function join({ site, dice }: Scene, replaced?: Machine): Promise<void> {
  const machine = site.newMachine();
  await insist(`${machine.name} joins`, async () => {
    const input = await dice.pick(site.machines).must("join-token");
    await machine.must(replaced ? `join --replace ${replaced.address}` : "join", { input });
  });
  machine.boot();
  site.machines = [...site.machines, machine];
}

async function remove({ site, machine, dice }: Scene): Promise<void> {
  await insist(`${machine.name} is removed`, async () => {
    const { code, output } = await dice.pick(site.others(machine)).run(`members remove ${machine.nodeId}`);
    return code === 0 || output.includes(`There is no member ${machine.nodeId}`);
  });
  site.machines = site.others(machine);
  machine.cutPower();
  site.removed.push(machine);
}

async function restoreByMistake({ site }: Scene, settings: string): Promise<void> {
  const heir = newHeir(site, settings);
  const hasStarted = await heir.tryStart(`restore ${/\/mnt\/[\w-]+/.exec(settings)?.[0]} --key backup.key`);
  demand("one book", !hasStarted, `${heir.name} runs a second book`);
}
