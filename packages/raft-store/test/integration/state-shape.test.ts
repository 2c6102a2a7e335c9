// The second release of a plain machine adds fields, as the guide describes it.
import { join } from "node:path";
import { inspect } from "node:util";
import { freeAddress, newFolder } from "@quorumbook/test-support";
import { expect, onTestFinished, test } from "vitest";
import { createMachine, describeFailure, type MachineDefinition, RaftStore } from "../../src/index.ts";

type Release = MachineDefinition<{ jobs: string[]; addedAt?: Map<string, number> }, { id: string }, unknown>;

const FIRST: Release = { initial: { jobs: [] }, apply: (state, { command }) => state.jobs.push(command.id) };
const SECOND: Release = {
  initial: { jobs: [] },
  apply(state, { command, at, version }) {
    state.jobs.push(command.id);
    if (version >= 2) (state.addedAt ??= new Map()).set(command.id, at);
  },
};

async function cluster(ids: readonly string[]) {
  const [folder, members] = [newFolder(), {} as Record<string, string>];
  for (const id of ids) members[id] = await freeAddress();
  return async (nodeId: string, release: Release) => {
    const machine = createMachine(release);
    const store = await RaftStore.open({
      clusterId: "jobs",
      nodeId,
      members,
      dataDir: join(folder, nodeId),
      machine,
      begin: "all",
      segmentBytes: 64 << 10,
      timeoutMs: 60_000,
      ...(release === SECOND && { machineVersions: { min: 1, max: 2 } }),
    });
    onTestFinished(() => store.close());
    return { store, machine };
  };
}

test("nodes with and without a snapshot agree on a new field after a rolling upgrade", async () => {
  const ids = ["a", "b", "c"];
  const start = await cluster(ids);
  const nodes = await Promise.all(ids.map((id) => start(id, FIRST)));
  await nodes[0]!.store.submit({ id: "old" });
  for (const { store } of nodes) await store.readBarrier();
  await nodes[0]!.store.takeSnapshot();
  for (const [at, id] of ids.entries()) {
    await nodes[at]!.store.close({ transfer: true });
    nodes[at] = await start(id, SECOND);
    await nodes[at].store.submit({ id });
  }
  await expect.poll(() => nodes[0]!.store.raiseMachineVersion(2)).toBeGreaterThan(0);
  const { at } = await nodes[0]!.store.submit({ id: "new" });
  for (const { store, machine } of nodes) {
    await store.readBarrier();
    expect(machine.state).toEqual({ jobs: ["old", ...ids, "new"], addedAt: new Map([["new", at]]) });
  }
});

test("a field that only initial has is named in the error, and the advice repairs the node", async () => {
  const start = await cluster(["a"]);
  const first = await start("a", FIRST);
  await first.store.submit({ id: "old" });
  await first.store.takeSnapshot();
  await first.store.close();

  const initial = { jobs: [], addedAt: new Map<string, number>() };
  const { store } = await start("a", {
    initial,
    apply: (state, { command }) => state.addedAt!.set(command.id, 1),
  });
  store.submit({ id: "new" }).catch(() => undefined);
  const error = await new Promise<Error>((resolve) => void store.once("fatal", resolve));
  expect(error).toBeInstanceOf(TypeError);
  for (const text of [error.message, inspect(error)])
    expect(text).toMatch(/lacks "addedAt".*state\.addedAt \?\?=/);
  // Members compare their failures, whether or not they have restored a snapshot.
  expect(describeFailure(error, { release: "2", subjectOf: () => "job" })?.error).toMatch(
    /\(reading 'set'\)$/,
  );
  await store.close();

  const fixed = await start("a", {
    initial,
    apply: (state, { command }) => (state.addedAt ??= new Map()).set(command.id, 1),
  });
  await fixed.store.readBarrier();
  expect(fixed.machine.state.addedAt).toEqual(new Map([["new", 1]]));
});
