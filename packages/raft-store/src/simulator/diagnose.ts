// A cluster shows only that replicas differ. Each experiment here changes one thing more than those before it, so the
// first one that fails names the cause.
import type { InnerSubject } from "./cluster/inner-subject.ts";
import { type Manner, Replay } from "./replay.ts";
import { SimulationFailure, type SimulationFailureCode } from "./simulation-failure.ts";

interface Experiment {
  readonly code: SimulationFailureCode;
  readonly message: string;
  /** Returns the difference that it has found, if any. */
  readonly run: (replay: Replay) => Promise<string | undefined>;
}

/** 400 days and 13:07:11.123, so that every part of a date differs. */
const AHEAD_MS = 34_607_231_123;

const EXPERIMENTS: readonly Experiment[] = [
  {
    code: "not_deterministic",
    message:
      "The machine is not deterministic. Look for randomness, a timer, or a variable that machines share.",
    run: fromStart({}),
  },
  {
    code: "not_deterministic",
    message: "The machine depends on the clock. Use the entry's `at` instead of Date.",
    run: fromStart({ aheadMs: AHEAD_MS }),
  },
  {
    code: "not_deterministic",
    message: "The machine depends on the batches of applyRun, which differ between replicas.",
    run: fromStart({ inBatches: true }),
  },
  {
    code: "snapshot_incomplete",
    message:
      "A restored machine differs from the original. Check that snapshot writes every field, and that restore reads it.",
    run: fromSnapshots({}),
  },
  {
    code: "snapshot_changed",
    message:
      "A snapshot changed while it was written. Copy the state in snapshot(), including nested objects, because apply continues before encode() runs.",
    run: fromSnapshots({ encodesLate: true }),
  },
  {
    code: "restore_keeps_state",
    message:
      "restore keeps some of the earlier state. Replace all of it, because a follower that has fallen behind restores while it runs.",
    run: fromSnapshots({ restoresUsed: true }),
  },
];

/** Replays the commands of a run, and returns what is wrong with the machine, if anything. */
export async function diagnose(subject: InnerSubject, seed: number): Promise<SimulationFailure | undefined> {
  const replay = new Replay(subject);
  try {
    await replay.record();
  } catch (cause) {
    return new SimulationFailure("threw", seed, `The machine or its check threw ${String(cause)}`, { cause });
  }
  for (const { code, message, run } of EXPERIMENTS) {
    try {
      const difference = await run(replay);
      if (difference !== undefined) return new SimulationFailure(code, seed, `${message}\n${difference}`);
    } catch (cause) {
      return new SimulationFailure(code, seed, `${message}\nIt threw ${String(cause)}`, { cause });
    }
  }
  return undefined;
}

function fromStart(manner: Manner): Experiment["run"] {
  return (replay) => replay.difference(replay.machineAt(0, manner), 0, manner);
}

function fromSnapshots({ encodesLate = false, restoresUsed = false }): Experiment["run"] {
  return async (replay) => {
    const original = replay.machineAt(0);
    for (const cut of replay.stretches.keys()) {
      const encode = original.snapshot();
      const early = encodesLate ? undefined : await encode();
      replay.advance(original, cut);
      const restored = replay.machineAt(restoresUsed ? cut >> 1 : 0);
      await restored.restore(early ?? (await encode()));
      const difference = await replay.difference(restored, cut);
      if (difference !== undefined) return difference;
    }
    return undefined;
  };
}
