// How one machine reads and changes the cluster's values. The log is a stand-in, and each look at it takes a second.
import { rmSync } from "node:fs";
import { createBackupKey, recordIn } from "@quorumbook/server-kit";
import { newFolder } from "@quorumbook/test-support";
import { expect, onTestFinished, test, vi } from "vitest";
import { ClusterValues, isOpen, keysOf } from "../../src/cluster-machine/shared-values/cluster-values.ts";
import { heldFile, writeHeldFile } from "../../src/cluster-machine/shared-values/held-files.ts";
import type { RecordStore } from "../../src/cluster-machine/shared-values/record-store.ts";

const PATIENCE_S = 2;
const [own, other] = [await createBackupKey(), await createBackupKey()];

type Refusal = { code: string; detail: string } | undefined;

/** This machine is "a". Revision 1 is sealed to it alone, since "b" has not reported yet. */
async function newMachine() {
  vi.useFakeTimers({ toFake: ["performance"] });
  onTestFinished(() => void vi.useRealTimers());
  const records = new Map<string, { name: string; index: number; text: string }>();
  const log = {
    members: ["a", "b"],
    down: [] as string[],
    index: 0,
    looks: 0,
    wakes: 0,
    onLook: (): Refusal | void => undefined,
    onWrite: (): Refusal | void => undefined,
  };
  const put = (name: string, record: object) =>
    void records.set(name, { name, index: ++log.index, text: JSON.stringify(record) });
  const store = {
    wake: async () => void log.wakes++,
    async read() {
      vi.advanceTimersByTime(1_000);
      if (++log.looks > 100) throw new Error("this wait does not end");
      const members = log.members.map((nodeId) => ({ nodeId, reachable: !log.down.includes(nodeId) }));
      return log.onLook() ?? { nodeId: "a", leader: "a", members, records: [...records.values()] };
    },
    async write({ name, ifIndex, text }) {
      if ((records.get(name)?.index ?? 0) !== ifIndex) return false;
      if (text === "") records.delete(name);
      else put(name, JSON.parse(text));
      return log.onWrite() ?? true;
    },
  } as RecordStore;
  const dataDir = newFolder();
  writeHeldFile(dataDir, "member.key", JSON.stringify(own));
  const cluster = new ClusterValues(dataDir, store, { lookMs: 0, patienceMs: PATIENCE_S * 1_000 });
  const look = async () => (await cluster.look())!;
  const report = (id: string, more = {}) =>
    put(`member/${id}`, { key: (id === "a" ? own : other).publicKey, taken: 1, ...more });
  put("trial", {});
  await cluster.sealFor(await look(), { NAME: "old" });
  log.looks = 0;
  return { cluster, dataDir, log, look, put, report };
}

test("a member keeps its first key, and a report with another key does not count", async () => {
  const { cluster, log, look, report } = await newMachine();
  log.down = ["a", "b"];
  expect(keysOf(await look())).toStrictEqual({ a: own.publicKey });
  report("b");
  expect([await cluster.change((values) => values), await cluster.change((values) => values)]).toEqual([
    2, 2,
  ]);
  report("b", { key: "another" });
  expect((await look()).members).toMatchObject([
    { id: "a", isReachable: true },
    { id: "b", isReachable: false, key: other.publicKey, report: undefined },
  ]);
});

test.for([
  [1, "old"],
  [2, "copy"],
] as const)("with a copy of revision %i, the value is %s", async ([revision, NAME]) => {
  const { dataDir, look } = await newMachine();
  writeHeldFile(dataDir, "values.json", JSON.stringify({ revision, values: { NAME: "copy" }, sealed: "{}" }));
  const view = await look();
  expect([view.values, isOpen(view)]).toEqual([{ NAME }, NAME === "old"]);
});

test.for(["was removed", "has another key", "has no key"])(
  "a machine that %s gets no values",
  async (what) => {
    const { cluster, dataDir, log } = await newMachine();
    if (what === "was removed") log.members = ["b"];
    else if (what === "has no key") rmSync(heldFile(dataDir, "member.key"));
    else writeHeldFile(dataDir, "member.key", JSON.stringify(other));
    await expect(cluster.require()).rejects.toThrow("not encrypted for this machine");
  },
);

test.for([
  ["book_ended", /^Why\.$/, 1],
  ["no_leader", /majority of the machines runs\. Why\.$/, PATIENCE_S + 1],
] as const)("after %s, the error says %s", async ([code, message, looks]) => {
  const { cluster, log } = await newMachine();
  log.onLook = () => ({ code, detail: "Why." });
  await expect(cluster.require()).rejects.toThrow(message);
  expect(log.looks).toBe(looks);
});

test("a change whose answer is lost is made once, and a lasting refusal of it is reported", async () => {
  const { cluster, log } = await newMachine();
  const append = () => cluster.change(({ NAME }) => ({ NAME: `${NAME}er` }));
  log.onWrite = () => ({ code: "outcome_unknown", detail: "" });
  expect([await append(), (await cluster.require()).values]).toEqual([2, { NAME: "older" }]);
  expect(log.wakes).toBe(2);
  log.onWrite = () => ({ code: "invalid_request", detail: "Too large." });
  await expect(append()).rejects.toThrow("Too large.");
});

test("a confirmed change succeeds, even if the majority is lost right after it", async () => {
  const { cluster, log } = await newMachine();
  log.onLook = () => (log.looks > 1 ? { code: "no_leader", detail: "" } : undefined);
  expect(await cluster.change(() => ({ NAME: "new" }))).toBe(2);
});

test("a record is removed only if it has not changed since the view", async () => {
  const { cluster, look, put } = await newMachine();
  const stale = await look();
  put("turn", { holder: "b" });
  expect(await cluster.put(stale, "turn", undefined)).toBe(false);
  expect(await cluster.put(await look(), "turn", undefined)).toBe(true);
  expect(recordIn((await look()).records, "turn")).toBeUndefined();
});

test("a change waits for each member that answers, and only its own failure ends it", async () => {
  const { cluster, log, report } = await newMachine();
  const failure = { revision: 1, reason: "no database" };
  report("a", { taken: 2 });
  log.onLook = () => report("b", { failure, taken: log.looks < 3 ? 0 : 2 });
  const said: string[] = [];
  expect([await cluster.untilTaken(2, (line) => said.push(line)), log.looks]).toEqual([[], 3]);
  expect(said).toEqual(["a has taken the change", "b has taken the change"]);
  await expect(cluster.untilTaken(1)).rejects.toThrow("it fails on b: no database");
});

test("a silent member is waited for only while it has the turn to restart, and not for ever", async () => {
  const { cluster, log, put, report } = await newMachine();
  report("a");
  log.down = ["b"];
  expect(await cluster.untilTaken(1)).toEqual(["b"]);
  put("turn", { holder: "b" });
  log.looks = 0;
  await expect(cluster.untilTaken(1)).rejects.toThrow("there is no report from b.");
  // The first look makes progress, and the last one comes too late.
  expect(log.looks).toBe(10 * PATIENCE_S + 2);
});

test("each password that a removed machine knows is noted once, beside older ones", async () => {
  const { cluster, log, look, put, report } = await newMachine();
  const older = { digest: "first", knownTo: "c" };
  put("leaked", { SMTP_URL: [older] });
  for (const id of log.members) report(id, { passwords: { SMTP_URL: "second", BACKUP_URL: "third" } });
  expect(await cluster.remind("d", (name) => name === "SMTP_URL")).toEqual(["SMTP_URL"]);
  expect(recordIn((await look()).records, "leaked")).toEqual({
    SMTP_URL: [older, { digest: "second", knownTo: "d" }],
  });
  expect(await cluster.remind("e")).toEqual(["SMTP_URL", "BACKUP_URL"]);
  log.onWrite = () => ({ code: "no_leader", detail: "" });
  await expect(cluster.remind("f")).rejects.toThrow("majority");
});
