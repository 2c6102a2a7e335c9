import { expect, test } from "vitest";
import { resolveTuning } from "../../src/config.ts";
import type { Entry } from "../../src/core/entry.ts";
import { encodeStateDigest } from "../../src/core/state-digest.ts";
import { commandMachine } from "../../src/driver/commands/command-machine.ts";
import { Replica, type ReplicaHandler } from "../../src/driver/commands/replica.ts";
import { TurnEnd } from "../../src/driver/turn-end.ts";
import type { AppliedRun, StateMachine } from "../../src/index.ts";
import { logIndex, term, unixMillis } from "../../src/units.ts";
import { entry } from "../storage/fixtures.ts";
import { ManualRuntime } from "./manual-runtime.ts";

/** Answers each command with its text and how many came before it. */
class Lists implements StateMachine<string, string> {
  readonly runs: AppliedRun<string>[] = [];
  #count = 0;

  apply(): string {
    throw new Error("a machine that takes lists is given lists");
  }

  applyRun(run: AppliedRun<string>): string[] {
    this.runs.push(run);
    return run.commands.map((command) => `${command} ${this.#count++}`);
  }

  snapshot(): { encode(): AsyncIterable<Uint8Array> } {
    throw new Error("no snapshot is due");
  }

  async restore(): Promise<void> {
    throw new Error("there is nothing to restore");
  }

  digest(): string {
    return `${this.#count}`;
  }
}

const CODEC = {
  encode: (text: string): Uint8Array => Buffer.from(text),
  decode: (bytes: Uint8Array): string => {
    const text = Buffer.from(bytes).toString();
    if (text === "poison") throw new Error("cannot be read");
    return text;
  },
};

function replica(
  machine: StateMachine<string, string>,
  digestEveryEntries = 1000,
): { apply: (entries: readonly Entry[]) => void; reported: string[]; errors: unknown[] } {
  const runtime = new ManualRuntime();
  const reported: string[] = [];
  const errors: unknown[] = [];
  const handler: ReplicaHandler = {
    applied: ({ index }, result) => reported.push(`${index}: ${String(result)}`),
    appliedRun: (run, results) => {
      for (const [place, result] of results.entries())
        reported.push(`${run.index + place}: ${String(result)}`);
    },
    progressed: () => undefined,
    restored: () => undefined,
    snapshotDue: () => undefined,
    digested: ({ index, digest }) => reported.push(`digest ${index}: ${Buffer.from(digest).toString()}`),
    failed: (error) => errors.push(error),
  };
  const made = new Replica(
    commandMachine(machine, CODEC),
    { read: () => machine.snapshot().encode() },
    runtime,
    new TurnEnd(runtime.scheduler, () => undefined),
    { ...resolveTuning({}), digestEveryEntries },
    { min: 1, max: 1, initial: 1 },
    handler,
  );
  // A node's first batch has one entry, because the cost per entry is not known yet.
  made.apply([entry(1, { type: "noop" })], "at-once");
  reported.length = 0;
  return { apply: (entries) => made.apply(entries, "at-once"), reported, errors };
}

const command = (index: number, data = `c${index}`, at = 7): Entry => ({
  ...entry(index, { data }),
  at: unixMillis(at),
});

test("commands of one term and time are one list, and each is answered", () => {
  const machine = new Lists();
  const { apply, reported } = replica(machine);
  apply([2, 3, 4].map((index) => command(index)));
  expect(machine.runs).toEqual([
    { index: logIndex(2), term: term(1), at: unixMillis(7), version: 1, commands: ["c2", "c3", "c4"] },
  ]);
  expect(reported).toEqual(["2: c2 0", "3: c3 1", "4: c4 2"]);
});

test("a list ends at an entry that is not a command, at another time or term, and at a digest", () => {
  const machine = new Lists();
  const { apply, reported } = replica(machine, 8);
  const digest = { index: logIndex(8), digest: Buffer.from("6") };
  apply([
    command(2),
    command(3),
    { ...command(4), type: "noop", data: new Uint8Array(0) },
    command(5),
    command(6, "c6", 8),
    { ...command(7, "c7", 8), term: term(2) },
    { ...command(8, "c8", 8), term: term(2) },
    { ...command(9, "c9", 8), term: term(2) },
    { ...command(10, "", 8), term: term(2), type: "digest", data: encodeStateDigest(digest) },
    { ...command(11, "c11", 8), term: term(2) },
  ]);
  expect(machine.runs.map(({ commands }) => commands)).toEqual([
    ["c2", "c3"],
    ["c5"],
    ["c6"],
    ["c7", "c8"],
    ["c9"],
    ["c11"],
  ]);
  expect(reported).toContain("digest 8: 6");
});

test("a command that cannot be read stops the node, and nothing after it is applied", () => {
  const machine = new Lists();
  const { apply, reported, errors } = replica(machine);
  apply([command(2), command(3)]);
  apply([command(4, "poison"), command(5)]);
  expect(reported).toEqual(["2: c2 0", "3: c3 1"]);
  expect(errors).toEqual([new Error("cannot be read (entry 4 cannot be applied)")]);
});

test("a machine that leaves out a result stops the node", () => {
  const machine = new Lists();
  machine.applyRun = () => ["only one"];
  const { apply, reported, errors } = replica(machine);
  apply([command(2), command(3)]);
  expect(reported).toEqual([]);
  expect(errors).toEqual([new Error("applyRun returned 1 results for 2 commands")]);
});
