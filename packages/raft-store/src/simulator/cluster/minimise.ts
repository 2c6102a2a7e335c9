// Shrinks a failing run: removes fault classes one by one and shortens the run, as long as it still fails.
import type { PlanChange } from "./plan-change.ts";
import type { SimReport } from "./run-seed.ts";

/** The simplest run that still fails, and what was changed to make it so. */
export interface Minimised {
  readonly change: PlanChange;
  readonly report: SimReport;
  /** The number of runs needed. */
  readonly runs: number;
}

/** Removing a fault may delay the failure. A run that grows by more than this factor does not count as simpler. */
const GROWTH_MAX = 1.5;

/**
 * Removes fault classes and shortens the run, as long as it still fails.
 *
 * @param run runs the failing seed with a changed plan
 * @param first the report of the original failure
 * @param change the plan change of the original run
 */
export async function minimise(
  run: (change: PlanChange) => Promise<SimReport>,
  first: SimReport,
  change: PlanChange = {},
): Promise<Minimised> {
  let runs = 0;
  let best: Omit<Minimised, "runs"> = { change, report: first };
  const fails = async (milder: PlanChange): Promise<boolean> => {
    runs += 1;
    const report = await run(milder);
    if (report.failure === undefined || report.virtualMs > GROWTH_MAX * best.report.virtualMs) return false;
    best = { change: milder, report };
    return true;
  };
  for (let again = true; again;) {
    again = false;
    for (const fault of best.report.failure?.faults ?? []) {
      if (await fails({ ...best.change, without: [...(best.change.without ?? []), fault] })) again = true;
    }
  }
  // Try shorter fault phases. Faults after the failure are irrelevant.
  for (const share of [0.25, 0.5, 1]) {
    const troubledMs = Math.ceil(share * best.report.virtualMs) + 1;
    if (troubledMs < (best.change.troubledMs ?? Infinity) && (await fails({ ...best.change, troubledMs })))
      break;
  }
  return { ...best, runs };
}
