// Each fault begins when it is called, and returns the function that ends it.
import { connect } from "node:net";
import { count } from "../counters.ts";
import type { Volume } from "../runtime/volume.ts";
import { note } from "../runtime/world.ts";
import type { Machine } from "../site/machine.ts";
import { cut, cutOneWay } from "../site/partition.ts";
import type { Site } from "../site/site.ts";
import { throwOn } from "../site/throw-on.ts";
import type { Scene } from "./scene.ts";

type Mend = () => unknown;

type Faults = Readonly<Record<string, (scene: Scene) => Mend>>;

/** The ports of auth-server and of the node. */
const OWN_PORTS = [8081, 8091];

export const FAULTS: Faults = {
  "a kill": ({ site, machine }) => bringDown(site, [machine], "kill"),
  "a power cut": ({ site, machine }) => bringDown(site, [machine], "cutPower"),
  "a power cut everywhere": ({ site }) => bringDown(site, site.machines, "cutPower"),
  "the power fails during a write": ({ site, machine, dice }) => layFuse(site, machine, dice.between(1, 100)),
  "the power returns, and fails during the start"({ site, machine, dice }) {
    bringDown(site, [machine], "cutPower")();
    return layFuse(site, machine, dice.between(2, 40));
  },
  "a pause"({ machine }) {
    note(machine.name, "(is paused)");
    machine.signal("SIGSTOP");
    return () => machine.signal("SIGCONT");
  },
  "a client falls silent"({ machine }) {
    const open = (port: number) => connect(port).on("error", () => undefined);
    const sockets = machine.does(() => OWN_PORTS.map(open));
    return () => machine.does(() => sockets.map((socket) => socket.destroy()));
  },
  "the name server hangs"({ site: { machines, first } }) {
    for (const machine of machines) machine.isNameServerHanging = true;
    // The site itself hardly ever looks a name up, so the operator mistypes one.
    first.launch(
      "settings set BACKUP_URL=s3://bucket/book?endpoint=http://no-store.example AWS_ACCESS_KEY_ID=a AWS_SECRET_ACCESS_KEY=b",
    );
    return () => machines.map((machine) => (machine.isNameServerHanging = false));
  },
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
  "the store is away": ({ site, dice }) =>
    spoil("store", site.store.volume, dice.pick(["fails", "hangs", "is full"])),
  "single calls to the store fail"({
    site: {
      store: { volume },
    },
    dice,
  }) {
    volume.failsNow = nowAndThen(dice, "a single call to the store fails");
    return () => (volume.failsNow = undefined);
  },
  "single connections break"({ machine, dice }) {
    machine.resetsNow = nowAndThen(dice, "a single connection breaks");
    return () => (machine.resetsNow = undefined);
  },
  "the store is empty"({ site: { store } }) {
    store.empty();
    return () => store.putBack();
  },
  "the feed is away": ({ site }) => cut([site.feed], site.machines),
  "the provider is away": ({ site }) => cut([site.provider], [site.cashier]),
  "the cashier is killed"({ site }) {
    site.cashier.signal("SIGKILL");
    return () => site.startCashier();
  },
};

export const FAULTS_OF_CLUSTERS: Faults = {
  "a machine is cut off": ({ site, machine }) => cut([machine], site.others(machine)),
  "one link is cut": ({ site, machine, dice }) =>
    cut([machine], [dice.pick([...site.others(machine), site.database])]),
  "a machine hears nothing": ({ site, machine }) => cutOneWay(site.others(machine), [machine]),
  "a machine is not heard": ({ site, machine }) => cutOneWay([machine], site.others(machine)),
  "an entry throws on some machines": ({ site, machine }) => throwOn(site, site.others(machine)),
};

export const FAULTS_OF_DATABASES: Faults = {
  "the database is cut off": ({ site }) => cut([site.database], site.machines),
  "the database is stopped"({ site: { database } }) {
    database.isStopped = true;
    return () => (database.isStopped = false);
  },
  "the database refuses writes"({ site: { database } }) {
    database.refusesWrites = true;
    return () => (database.refusesWrites = false);
  },
  "the database is empty"({ site: { database } }) {
    const { file } = database;
    database.empty();
    return () => (database.file = file);
  },
};

export const ALL_FAULTS = { ...FAULTS, ...FAULTS_OF_CLUSTERS, ...FAULTS_OF_DATABASES };

/** Returns a function that is true for a few of its calls, ever more rarely. */
function nowAndThen(dice: Scene["dice"], counter: Parameters<typeof count>[0]): () => boolean {
  let rate = 0.1;
  return () => {
    if (!dice.chance(rate)) return false;
    rate /= 2;
    count(counter);
    return true;
  };
}

/** The power fails in that call which changes a file, counted from now. */
function layFuse(site: Site, machine: Machine, calls: number): Mend {
  const blow = (): void => {
    count("the power fails in the middle of a write");
    machine.cutPower();
  };
  machine.fuse = { left: calls, blow };
  return () => {
    machine.fuse = undefined;
    bootAgain(site, [machine]);
  };
}

function bringDown(site: Site, machines: readonly Machine[], how: "kill" | "cutPower"): Mend {
  for (const machine of machines) machine[how]();
  return () => bootAgain(site, machines);
}

function bootAgain(site: Site, machines: readonly Machine[]): void {
  for (const machine of machines) if (site.machines.includes(machine) && !machine.isRunning) machine.boot();
}

export function spoil(name: string, volume: Volume, state: Volume["state"]): Mend {
  note(name, `(its disk ${state})`);
  volume.state = state;
  return () => (volume.state = "works");
}
