// Runs a seed with or without deliberate bugs. They need the sources, so the published entry does not import this.
import { importMutated } from "../../mutants/import-mutated.ts";
import type { Mutant } from "../../mutants/mutants.ts";
import { InnerSubject } from "./inner-subject.ts";
import type { PlanChange } from "./plan-change.ts";
import { runSeed, type SimReport } from "./run-seed.ts";
import type { Subject } from "./subject.ts";

/** Options for `simulate`. */
export interface SimulateOptions {
  /** Deliberate bugs, to see whether they are found. */
  readonly mutants?: ReadonlySet<Mutant>;
  /** The machine to simulate, in place of the simulator's own. */
  readonly subject?: Subject<unknown, unknown>;
  /** Changes the plan that the seed generates. */
  readonly change?: PlanChange;
}

/** Runs `seed` to its end. Never rejects: whatever goes wrong is in the report. */
export async function simulate(seed: number, options: SimulateOptions = {}): Promise<SimReport> {
  const { mutants, ...others } = options;
  if (mutants !== undefined && mutants.size > 0) {
    const mutated = await importMutated<{ simulate: typeof simulate }>(import.meta.url, mutants);
    return mutated.simulate(seed, others);
  }
  return runSeed(seed, options.change ?? {}, options.subject && new InnerSubject(options.subject));
}
