// @module-tag long
import { promisify } from "node:util";
import { gunzip, gzip } from "node:zlib";
import type { AppliedEntry, AppliedRun, SnapshotView } from "@quorumbook/raft-store";
import { createMachine } from "../../src/plain-state/create-machine.ts";
import { type Draw, simulateMachine, SimulationFailure } from "@quorumbook/raft-store/simulator";
import { expect, test } from "vitest";
import { comparable } from "../../src/simulator/cluster/comparable.ts";

type Bug = "clock" | "random" | "forgets" | "forgets-unseen" | "lazy" | "shallow" | "merges" | "throws";
type Order = { readonly type: "take" | "free"; readonly lock: string; readonly owner: string };
type Lease = { readonly owner: string; renewals: number; readonly until: number };

const HOUR_MS = 3_600_000;

/** A lock service with a bug of choice. It compresses its snapshots in another thread. */
class Locks {
  leases = new Map<string, Lease>();
  token = 0;
  refusals = 0;
  readonly #bug: Bug | undefined;

  constructor(bug?: Bug) {
    this.#bug = bug;
  }

  apply({
    command: { type, lock, owner },
    at,
  }: Pick<AppliedEntry<Order>, "command" | "at">): bigint | boolean {
    const held = this.leases.get(lock);
    if (type === "free") {
      if (this.#bug === "throws" && held === undefined) throw new Error("no such lock");
      return this.leases.delete(lock);
    }
    if (held !== undefined && held.until > (this.#bug === "clock" ? Date.now() : at)) {
      if (held.owner === owner) held.renewals += 1;
      else this.refusals += 1;
      return held.owner === owner;
    }
    this.leases.set(lock, {
      owner,
      renewals: 0,
      until: at + HOUR_MS + (this.#bug === "random" ? Math.random() : 0),
    });
    return BigInt(++this.token);
  }

  snapshot(): SnapshotView {
    const state = () => ({
      leases: [...this.leases],
      ...(this.#bug !== "forgets" && { token: this.token }),
      ...(this.#bug !== "forgets-unseen" && { refusals: this.refusals }),
    });
    const copy = this.#bug === "shallow" ? state() : structuredClone(state());
    const isLazy = this.#bug === "lazy";
    return {
      async *encode() {
        yield await promisify(gzip)(JSON.stringify(isLazy ? state() : copy));
      },
    };
  }

  async restore(chunks: AsyncIterable<Uint8Array>): Promise<void> {
    const bytes = await promisify(gunzip)(Buffer.concat(await Array.fromAsync(chunks)));
    const { leases, token = 0, refusals = 0 } = JSON.parse(bytes.toString());
    this.leases = new Map(this.#bug === "merges" ? [...this.leases, ...leases] : leases);
    this.token = token;
    this.refusals = refusals;
  }
}

const locks = (bug?: Bug) => ({
  machine: () => new Locks(bug),
  command: (draw: Draw): Order => ({
    type: draw.chance(0.3) ? "free" : "take",
    lock: draw.pick(["a", "b", "c"]),
    owner: draw.pick(["ann", "bob"]),
  }),
});

async function failureOf(simulation: Promise<unknown>): Promise<SimulationFailure> {
  const failure = await simulation.catch((error: unknown) => error);
  expect(failure).toBeInstanceOf(SimulationFailure);
  return failure as SimulationFailure;
}

test("a sound machine passes through crashes, partitions and disk faults", async () => {
  const real = Date;
  const { commands, events } = await simulateMachine(locks());
  expect(commands).toBeGreaterThan(500);
  expect(Object.keys(events)).toEqual(
    expect.arrayContaining(["power-loss", "split", "disk-error", "snapshot-restored"]),
  );
  expect(Date).toBe(real);
});

test("a seed gives the same run again, although the snapshots take real time", async () => {
  const first = await simulateMachine({ ...locks(), seed: 2, runs: 2 });
  expect(first.events["snapshot-taken"]).toBeGreaterThan(0);
  expect(await simulateMachine({ ...locks(), seed: 2, runs: 2 })).toEqual(first);
});

test.each<[Bug, string, RegExp]>([
  ["clock", "not_deterministic", /depends on the clock.*\nThe result of .*type: "take"/],
  ["random", "not_deterministic", /Look for randomness/],
  ["forgets", "snapshot_incomplete", /expected \d+n\n {2}found {4}1n/],
  ["lazy", "snapshot_changed", /Copy the state/],
  ["shallow", "snapshot_changed", /nested objects/],
  ["merges", "restore_keeps_state", /Replace all/],
  ["throws", "threw", /no such lock \(entry \d+/],
])("the bug %s is reported as %s, and its seed finds it again", async (bug, code, words) => {
  const failure = await failureOf(simulateMachine(locks(bug)));
  expect(failure.message).toMatch(words);
  expect(failure.code).toBe(code);
  expect((await failureOf(simulateMachine({ ...locks(bug), seed: failure.seed }))).code).toBe(code);
});

test("a digest shows a forgotten field that affects no result", async () => {
  const { message } = await failureOf(
    simulateMachine({ ...locks("forgets-unseen"), digest: ({ refusals }) => ({ refusals }) }),
  );
  expect(message).toContain("found    {refusals: 0}");
});

test("a check sees the state after every command", async () => {
  const cause = new Error("the third token");
  const check = ({ token }: Locks) => {
    if (token === 3) throw cause;
  };
  expect((await failureOf(simulateMachine({ ...locks(), check }))).cause).toBe(cause);
});

test("a machine may not depend on its batches, in the version that is asked for", async () => {
  class Batched extends Locks {
    applyRun({ commands, at, version }: AppliedRun<Order>) {
      return (version === 2 ? commands.toReversed() : commands).map((command) => this.apply({ command, at }));
    }
  }
  const options = { ...locks(), machine: () => new Batched() };
  const { message, seed } = await failureOf(simulateMachine({ ...options, version: 2 }));
  expect(message).toContain("batches of applyRun");
  expect(await simulateMachine({ ...options, seed })).toMatchObject({ runs: 1 });
});

test("a run fails if no command can be drawn", async () => {
  const failure = await failureOf(simulateMachine({ ...locks(), command: (draw) => draw.pick<Order>([]) }));
  expect(failure).toMatchObject({
    code: "run_failed",
    message: expect.stringContaining("nothing to pick from"),
  });
});

const shared = new Locks();
test.each<[object, string]>([
  [{ machine: shared }, "machine must be a function"],
  [{ machine: () => shared }, "the same one twice"],
  [{ machine: () => ({ apply: () => 1 }) }, "the method snapshot"],
  [{ command: undefined }, "command is missing"],
  [{ runs: 0 }, "runs must be a whole number, 1 or more"],
  [{ seed: "7" }, "seed must be a whole number"],
  [{ codec: JSON }, "the method encode"],
  [{ check: true }, "check must be a function"],
  [{ checks: () => undefined }, 'no option "checks"'],
])("the wrong option %o is named", async (option, words) => {
  await expect(simulateMachine({ ...locks(), ...option })).rejects.toThrow(words);
});

test("values are compared by their content, whatever the order of their keys", () => {
  expect(comparable({ a: new Set([1, 2]), b: Buffer.of(1), c: undefined })).toBe(
    comparable({ b: Uint8Array.of(1), a: new Set([2, 1]) }),
  );
  const values = [1, 2].flatMap((n) => [
    n,
    `${n}`,
    BigInt(n),
    [n],
    new Set([n]),
    new Map([[0, n]]),
    new Date(n),
    Uint8Array.of(n),
    new Error(`${n}`),
  ]);
  expect(new Set(values.map(comparable)).size).toBe(values.length);
});

/** Each job stands in two places, and is changed through one of them. */
function simulateQueue(noteOf: () => unknown) {
  type Job = { tries: number; note: unknown };
  const initial = { queue: [] as Job[], byId: new Map<number, Job>() };
  const apply = ({ queue, byId }: typeof initial, { command: id }: { command: number }) => {
    const job = byId.get(id) ?? { tries: 0, note: noteOf() };
    if (job.tries++ === 0) queue.push(job);
    byId.set(id, job);
    return queue[0]?.tries;
  };
  return simulateMachine({
    machine: () => createMachine({ initial, apply }),
    command: (draw) => draw.below(5),
    seed: 1,
  });
}

test("the default snapshot passes, and state that it cannot save is named", async () => {
  expect((await simulateQueue(() => "plain")).commands).toBeGreaterThan(0);
  await expect(simulateQueue(() => new WeakMap())).rejects.toThrow("state.queue[0].note cannot be saved");
});
