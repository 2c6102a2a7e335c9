// Each fault begins when it is called, and returns the function that ends it.
import type { Volume } from "../runtime/volume.ts";
import { note } from "../runtime/world.ts";
import type { Machine } from "../site/machine.ts";
import { cut, cutOneWay } from "../site/partition.ts";
import type { Site } from "../site/site.ts";
import { throwOn } from "../site/throw-on.ts";
import type { Scene } from "./scene.ts";

type Mend = () => unknown;

export const FAULTS: Readonly<Record<string, (scene: Scene) => Mend>> = {
  "a kill": ({ site, machine }) => bringDown(site, [machine], "kill"),
  "a power cut": ({ site, machine }) => bringDown(site, [machine], "cutPower"),
  "a power cut everywhere": ({ site }) => bringDown(site, site.machines, "cutPower"),
  "a pause"({ machine }) {
    note(machine.name, "(is paused)");
    machine.signal("SIGSTOP");
    return () => machine.signal("SIGCONT");
  },
  "a machine is cut off": ({ site, machine }) => cut([machine], site.others(machine)),
  "one link is cut": ({ site, machine, dice }) =>
    cut([machine], [dice.pick([...site.others(machine), site.database])]),
  "a machine hears nothing": ({ site, machine }) => cutOneWay(site.others(machine), [machine]),
  "a machine is not heard": ({ site, machine }) => cutOneWay([machine], site.others(machine)),
  "a slow disk"({ machine: { name, disk }, dice }) {
    disk.slowness = dice.between(100, 5_000);
    note(name, `(its disk is ${disk.slowness} times as slow)`);
    return () => (disk.slowness = 1);
  },
  "a full disk": ({ machine }) => spoil(machine.name, machine.disk, "is full"),
  "a clock jumps"({ machine, dice }) {
    const ms = dice.pick([1, -1]) * dice.between(500, 60_000);
    note(machine.name, `(its clock jumps by ${ms} ms)`);
    machine.clockAheadMs += ms;
    return () => (machine.clockAheadMs -= ms);
  },
  "an entry throws": ({ site }) => throwOn(site, site.machines),
  "an entry throws on some machines": ({ site, machine }) => throwOn(site, site.others(machine)),
  "the database is cut off": ({ site }) => cut([site.database], site.machines),
  "the database is stopped"({ site: { database } }) {
    database.isStopped = true;
    return () => (database.isStopped = false);
  },
  "the database is empty"({ site: { database } }) {
    const { file } = database;
    database.empty();
    return () => (database.file = file);
  },
  "the store is away": ({ site, dice }) =>
    spoil("store", site.store.volume, dice.pick(["fails", "hangs", "is full"])),
  "the store is empty"({ site: { store } }) {
    store.empty();
    return () => store.putBack();
  },
  "the feed is away": ({ site }) => cut([site.feed], site.machines),
  "the cashier is killed"({ site }) {
    site.cashier.signal("SIGKILL");
    return () => site.startCashier();
  },
};

function bringDown(site: Site, machines: readonly Machine[], how: "kill" | "cutPower"): Mend {
  for (const machine of machines) machine[how]();
  return () => {
    for (const machine of machines) if (site.machines.includes(machine) && !machine.isRunning) machine.boot();
  };
}

export function spoil(name: string, volume: Volume, state: Volume["state"]): Mend {
  note(name, `(its disk ${state})`);
  volume.state = state;
  return () => (volume.state = "works");
}
