import { InnerSubject } from "./cluster/inner-subject.ts";
import type { PlanChange } from "./cluster/plan-change.ts";
import { runSeed } from "./cluster/run-seed.ts";
import type { Subject } from "./cluster/subject.ts";
import type { StateMachine } from "../state-machine.ts";
import { checkOptions } from "./check-options.ts";
import { diagnose } from "./diagnose.ts";
import { returnsNewState } from "./easy-mistakes.ts";
import { SimulationFailure } from "./simulation-failure.ts";

/** A machine, its commands, and the runs to make. */
export interface SimulationOptions<Machine extends StateMachine<never, unknown>>
  extends Subject<Parameters<Machine["apply"]>[0]["command"], unknown, Machine> {
  /** The seed of the first run. Each further run takes the next number. The default is 1. */
  readonly seed?: number;
  /** The number of runs. The default is 10, or 1 if you give a `seed`. */
  readonly runs?: number;
}

/** What the machine has been through, in all runs together. */
export interface SimulationSummary {
  readonly runs: number;
  /** The number of commands that were committed. */
  readonly commands: number;
  /** How often each fault and each kind of recovery happened. The names may change with a release. */
  readonly events: Readonly<Record<string, number>>;
}

const RUNS = 10;
/** Each seed draws its own kinds of fault, so many short runs try more than one long run. */
const SHORT_AND_BUSY: PlanChange = { busy: true, troubledMs: 5000, without: ["ballast"] };

/**
 * Runs your state machine in a simulated cluster, under crashes, partitions and disk faults. It opens no ports and
 * writes no files.
 *
 * @throws SimulationFailure if the machine is not deterministic, its snapshot loses something, or it returns a new state
 * instead of changing its own
 * @throws TypeError that names a wrong option
 */
export async function simulateMachine<Machine extends StateMachine<never, unknown>>(
  options: SimulationOptions<Machine>,
): Promise<SimulationSummary> {
  checkOptions(options);
  const { seed: first = 1, runs = options.seed === undefined ? RUNS : 1 } = options;
  const events: Record<string, number> = {};
  let commands = 0;
  for (let run = 0; run < runs; run++) {
    const seed = first + run;
    const subject = new InnerSubject(options);
    const { failure, tallies } = await runSeed(seed, SHORT_AND_BUSY, subject);
    const diagnosis = await diagnose(subject, seed);
    if (diagnosis !== undefined) throw diagnosis;
    if (failure !== undefined)
      throw new SimulationFailure("run_failed", seed, `The run failed: ${failure.message}`);
    if (returnsNewState(options.machine(), options.machine(), subject))
      throw new SimulationFailure(
        "state_never_changes",
        seed,
        "The state never changes, although apply returns other states. Change the state in place, as in state.count += 1. What apply returns is only the result for the caller.",
      );
    commands += subject.log.length;
    for (const [name, count] of Object.entries(tallies)) events[name] = (events[name] ?? 0) + count;
  }
  return { runs, commands, events };
}
