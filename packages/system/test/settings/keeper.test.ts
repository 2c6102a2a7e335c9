// Machines with real keepers, keys and folders. Their log and their servers are stand-ins.
import { rmSync } from "node:fs";
import { setImmediate } from "node:timers/promises";
import { recordIn } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import { expect, onTestFinished, test, vi } from "vitest";
import { Attempts } from "../../src/cluster-machine/shared-values/attempts.ts";
import { ClusterValues, type Values } from "../../src/cluster-machine/shared-values/cluster-values.ts";
import { heldFile, readHeld, readMemberKey } from "../../src/cluster-machine/shared-values/held-files.ts";
import { Keeper, type Servers } from "../../src/cluster-machine/shared-values/keeper.ts";
import { proposalIn, proposed } from "../../src/cluster-machine/shared-values/proposal.ts";
import type { Records, RecordStore } from "../../src/cluster-machine/shared-values/record-store.ts";
import { unseal } from "../../src/cluster-machine/shared-values/seal.ts";
import {
  endJoinSecret,
  joinSecretRecords,
  noteDeparture,
} from "../../src/cluster-machine/secrets/join-secret.ts";
import { withHolders } from "../../src/cluster-machine/secrets/secrets.ts";
import { changeSettings } from "../../src/cluster-machine/settings/change-settings.ts";
import { settingsAmong } from "../../src/cluster-machine/settings/held-settings.ts";
import { REVERTIBLE } from "../../src/cluster-machine/settings/holdable.ts";
import { digestsOf } from "../../src/cluster-machine/settings/secret-parts.ts";

const PATIENCE_MS = 30_000;
const DOMAIN = "QUORUMBOOK_DOMAIN";

async function newCluster() {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const log = {
    records: [] as Records["records"],
    index: 0,
    members: ["a", "b"],
    down: new Set<string>(),
    /** These members report as release 0.4.0 does. */
    losesAnswer: false,
  };
  function machine(id: string, dataDir = newFolder()) {
    const store: RecordStore = {
      wake: async () => undefined,
      async read() {
        const members = log.members.map((nodeId) => ({
          nodeId,
          address: "",
          voter: true,
          reachable: !log.down.has(nodeId),
        }));
        return { nodeId: id, leader: "a", members, records: log.records };
      },
      async write({ name, ifIndex, text }) {
        if ((log.records.find((one) => one.name === name)?.index ?? 0) !== ifIndex) return false;
        log.records = [
          ...log.records.filter((one) => one.name !== name),
          ...(text ? [{ name, text, index: ++log.index }] : []),
        ];
        return log.losesAnswer ? { code: "outcome_unknown", detail: "" } : true;
      },
    };
    const state = { runs: {} as Values, starting: async (_values: Values): Promise<void> => undefined };
    const servers: Servers = {
      haveStarted: true,
      take: async (values) =>
        ["DATABASE_URL", DOMAIN].every((name) => values[name] === state.runs[name]) ? [] : ["auth"],
      async restart(_servers, values) {
        await state.starting(values);
        state.runs = values;
      },
      try: async () => undefined,
      digests: (salt) => digestsOf(state.runs, salt),
      withoutSecrets: (text) => text,
    };
    const cluster = new ClusterValues(dataDir, store, { lookMs: 1, patienceMs: PATIENCE_MS });
    const attempts = new Attempts(dataDir, REVERTIBLE, () => undefined);
    const keeper = new Keeper({ cluster, servers, attempts, takers: [], say: () => undefined });
    return {
      state,
      dataDir,
      cluster,
      keeper,
      set: (url: string) => cluster.change((values) => ({ ...values, DATABASE_URL: url })),
      /** Proposes a change that this machine is to try first. */
      propose: (edits: Values) =>
        cluster.change((values) => proposed(values, { ...values, ...edits }, `${log.index}`, id)),
      failure: async () => proposalIn((await cluster.require()).values)?.failure,
      /** Returns a function that lets the restart succeed. */
      hangInRestart: () =>
        new Promise<() => Promise<unknown>>((isRestarting) => {
          const step = keeper.step();
          state.starting = () =>
            new Promise((succeed) =>
              isRestarting(() => {
                state.starting = async () => undefined;
                succeed();
                return step;
              }),
            );
        }),
      opens: async () =>
        (await unseal(recordIn(log.records, "values")!.sealed, readMemberKey(dataDir)!)) !== undefined,
    };
  }
  /** Returns once the machines write nothing more. */
  async function settle(...machines: readonly { readonly keeper: Keeper }[]): Promise<void> {
    for (let before: unknown; before !== log.records;) {
      before = log.records;
      for (const { keeper } of machines) await keeper.step();
    }
  }
  const [a, b] = [machine("a"), machine("b")];
  await settle(a, b);
  return { log, machine, settle, a, b };
}

test("a machine waits for the one that restarts, but not for ever if that one dies", async () => {
  const { log, settle, a, b } = await newCluster();
  const revision = await a.set("new");
  await a.hangInRestart();
  await settle(b);
  vi.advanceTimersByTime(PATIENCE_MS + 1);
  await settle(b);
  expect(b.state.runs).toEqual({});
  log.down.add("a");
  await settle(b);
  expect([b.state.runs["DATABASE_URL"], await b.cluster.untilTaken(revision)]).toEqual(["new", ["a"]]);
});

test("a machine that fails says so, frees the turn, and tries again later", async () => {
  const { settle, a, b } = await newCluster();
  a.state.starting = () => Promise.reject(new Error("auth does not start"));
  const revision = await b.set("new");
  await settle(a, b);
  await expect(b.cluster.untilTaken(revision)).rejects.toThrow("fails on a: auth does not start");
  expect(b.state.runs["DATABASE_URL"]).toBe("new");
  a.state.starting = async () => undefined;
  vi.advanceTimersByTime(PATIENCE_MS);
  await settle(a);
  expect(await b.cluster.untilTaken(revision)).toEqual([]);
});

async function withTakenPort(values: Values): Promise<void> {
  if (values[DOMAIN] === "taken") throw new Error("caddy does not start");
}

test("a proposal that fails on the first machine is withdrawn, and reaches no other", async () => {
  const { settle, a, b } = await newCluster();
  a.state.starting = withTakenPort;
  await a.propose({ [DOMAIN]: "taken", DATABASE_URL: "new" });
  await settle(b, a);
  expect([await b.failure(), settingsAmong(a.state.runs), b.state.runs]).toEqual([
    "caddy does not start",
    {},
    {},
  ]);
  await a.propose({ [DOMAIN]: "free" });
  await settle(b, a);
  expect(settingsAmong(b.state.runs)).toEqual({ [DOMAIN]: "free" });
});

test("silence withdraws a proposal, and a success that comes later does not bring it back", async () => {
  const { settle, a, b } = await newCluster();
  await a.propose({ [DOMAIN]: "slow" });
  const succeed = await a.hangInRestart();
  await settle(b);
  vi.advanceTimersByTime(5 * PATIENCE_MS);
  await settle(b);
  expect(await b.failure()).toBeUndefined();
  vi.advanceTimersByTime(1);
  await settle(b);
  await succeed();
  await settle(a, b);
  expect(await b.failure()).toContain("has not reported a success within 150 s");
  expect([settingsAmong(a.state.runs), b.state.runs]).toEqual([{}, {}]);
});

test("a proposal that has ended the first machine's process gets no second attempt", async () => {
  const { machine, settle, a, b } = await newCluster();
  await a.propose({ [DOMAIN]: "deadly" });
  await a.hangInRestart();
  const again = machine("a", a.dataDir);
  await settle(again, b);
  expect([await b.failure(), again.state.runs]).toEqual([expect.stringContaining("stopped while"), {}]);
});

test("another machine goes first with a change, unless it is down", async () => {
  const { log, a, b } = await newCluster();
  async function set(domain: string, ...running: (typeof a)[]): Promise<string> {
    const said: string[] = [];
    const command = changeSettings(b.cluster, { [DOMAIN]: domain }, (line) => said.push(line));
    while (await Promise.race([command, setImmediate(true)]))
      for (const { keeper } of running) await keeper.step();
    return said.join("\n");
  }
  expect(await set("one", a, b)).toMatch(/^a runs with the change first/m);
  log.down.add("a");
  expect(await set("two", b)).toMatch(/^b runs with the change first/m);
  expect(b.state.runs[DOMAIN]).toBe("two");
});

test("a later machine falls back, but to no replaced secret, guard, database or store", async () => {
  const { log, settle, a, b } = await newCluster();
  const names = ["BACKUP_URL", "BACKUP_KEY", "SECOND_PERSON", "REGISTRATION", "SMTP_URL", "JOIN_SECRET"];
  const lasting = (value: string) =>
    Object.fromEntries(
      ["secret/all", "DATABASE_URL", ...names.map((name) => `QUORUMBOOK_${name}`)].map((name) => [
        name,
        value,
      ]),
    );
  b.state.starting = withTakenPort;
  await a.propose({ ...lasting("old"), [DOMAIN]: "free" });
  await settle(a, b);
  const revision = await a.propose({ ...lasting("new"), [DOMAIN]: "taken" });
  await settle(a, b);
  expect(b.state.runs).toMatchObject({ ...lasting("new"), [DOMAIN]: "free" });
  await expect(a.cluster.untilTaken(revision)).rejects.toThrow("fails on b: caddy does not start");

  const rotation = await a.cluster.change((values) => ({ ...values, "secret/all": "newer" }));
  await settle(a, b);
  expect(await a.cluster.untilTaken(rotation)).toEqual([]);

  // It tries again, but not while the cluster needs it.
  b.state.starting = async () => undefined;
  vi.advanceTimersByTime(300_001);
  log.down.add("a");
  await settle(b);
  expect(b.state.runs[DOMAIN]).toBe("free");
  log.down.clear();
  await settle(b);
  expect([b.state.runs[DOMAIN], await a.cluster.untilTaken(revision)]).toEqual(["taken", []]);
});

test("neither a removed machine nor one that poses as a member can open a later value", async () => {
  const { log, machine, settle, a, b } = await newCluster();
  const impostor = machine("b");
  await expect(impostor.keeper.step()).rejects.toThrow("encrypted to a key that this machine has lost");
  const key = readMemberKey(impostor.dataDir)!.publicKey;
  await impostor.cluster.put((await impostor.cluster.look())!, "member/b", { key, taken: 9, facts: {} });
  await a.set("mysql://book:hush-hush@db/book");
  expect([await impostor.opens(), await b.opens()]).toEqual([false, true]);
  log.members = ["a"];
  await settle(a);
  expect([await b.opens(), await b.cluster.look(), recordIn(log.records, "member/b")]).toEqual([
    false,
    undefined,
    undefined,
  ]);
  expect(await a.cluster.remind("b")).toEqual(["DATABASE_URL"]);
  expect(JSON.stringify(log.records)).not.toContain("hush-hush");
});

test("changes that race are both kept, and one whose answer was lost is made once", async () => {
  const { log, a, b } = await newCluster();
  const append = (letter: string) => (values: Values) => ({
    ...values,
    list: `${values["list"] ?? ""}${letter}`,
  });
  await Promise.all([a.cluster.change(append("a")), b.cluster.change(append("b"))]);
  log.losesAnswer = true;
  await a.cluster.change(append("c"));
  expect((await b.cluster.require()).values["list"]).toMatch(/^(ab|ba)c$/);
});

test("a log that has lost a change gets it back from a machine, and a machine from the log", async () => {
  const { log, settle, a, b } = await newCluster();
  const earlier = log.records;
  await a.set("new");
  await settle(a);
  log.records = earlier;
  rmSync(heldFile(b.dataDir, "values.json"));
  await settle(a, b);
  expect(readHeld(b.dataDir).values["DATABASE_URL"]).toBe("new");
});

test("a machine that has grown into a cluster seals to itself before it has reported under its new name", async () => {
  const { log, machine, a } = await newCluster();
  log.members = ["grown"];
  const grown = machine("grown", a.dataDir);
  await grown.set("new");
  expect(await grown.opens()).toBe(true);
});

test("the join secret outlasts a lost disk, and ends with any other removal or a theft", async () => {
  const { settle, a, b } = await newCluster();
  const records = joinSecretRecords(a.cluster);
  const use = (secret: string) => {
    a.state.runs = { QUORUMBOOK_JOIN_SECRET: secret };
    return settle(a, b);
  };
  const leave = async (id: string) => noteDeparture(a.cluster, (await a.cluster.require()).values, id);
  await use("first");
  await records.noteEmptied(["b"]);
  await leave("b");
  await records.requireInForce("first");
  await leave("c");
  await expect(records.requireInForce("first")).rejects.toThrow("was revoked when c was removed");
  await use("second");
  await records.requireInForce("second");
  await endJoinSecret(a.cluster, "b");
  await expect(records.requireInForce("second")).rejects.toThrow("was revoked when b was removed");
});

test("the join secret admits nobody while a removal could not end it, or has not yet ended it", async () => {
  const { log, settle, a, b } = await newCluster();
  const ask = () => joinSecretRecords(a.cluster).requireInForce("first");
  await expect(ask()).rejects.toThrow("still starting");
  a.state.runs = { QUORUMBOOK_JOIN_SECRET: "first" };
  await a.cluster.change((values, { members }) => withHolders(values, members));
  await settle(a, b);
  await ask();
  log.members = ["a"];
  await expect(ask()).rejects.toThrow("replacing its secrets");
  log.members = ["b"];
  await expect(ask()).rejects.toThrow("cannot reach a quorum");
});
