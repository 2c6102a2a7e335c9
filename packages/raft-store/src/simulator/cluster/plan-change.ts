// Changes to a seed's plan: fewer fault classes, or a shorter run. `minimise.ts` uses them to shrink a failure.
import { type Focus, FOCUSES } from "./focus.ts";
import { type Plan, FAULTS, type Fault } from "./plan.ts";

/** Fault classes that last for the whole run instead of being injected by the nemesis. */
const BACKGROUND_FAULTS = [
  "slow",
  "loss",
  "duplicate",
  "reorder",
  "late",
  "stall",
  "tear",
  "mixed",
  "ballast",
  "padding",
  "leases",
  "pulses",
] as const;

/** A kind of fault that can be disabled. */
export type FaultClass = Fault | (typeof BACKGROUND_FAULTS)[number];

/** Everything that can go wrong in a run, by name. */
export const FAULT_CLASSES: readonly FaultClass[] = [...FAULTS, ...BACKGROUND_FAULTS];

/** Changes to the plan that the seed draws. */
export interface PlanChange {
  readonly without?: readonly FaultClass[];
  /** The length of the fault phase, in virtual milliseconds. */
  readonly troubledMs?: number;
  /** Removes the quiet periods. */
  readonly busy?: boolean;
  /** Makes one rare situation frequent. */
  readonly focus?: Focus;
}

export function changedPlan(drawn: Plan, { without = [], troubledMs, busy, focus }: PlanChange): Plan {
  const plan: Plan = { ...drawn, ...(focus !== undefined && FOCUSES[focus]) };
  const off = (name: FaultClass): boolean => without.includes(name);
  const { link, disk } = plan;
  return {
    ...plan,
    ...(troubledMs !== undefined && { troubledMs }),
    ...(busy === true && { tempo: { ...plan.tempo, quietMs: 1 } }),
    mixed: plan.mixed && !off("mixed"),
    leaseReads: plan.leaseReads && !off("leases"),
    pulses: off("pulses") ? undefined : plan.pulses,
    ballastBytes: off("ballast") ? 0 : plan.ballastBytes,
    paddingMax: off("padding") ? 0 : plan.paddingMax,
    link: {
      ...link,
      slowProbability: off("slow") ? 0 : link.slowProbability,
      lossProbability: off("loss") ? 0 : link.lossProbability,
      duplicateProbability: off("duplicate") ? 0 : link.duplicateProbability,
      reorderProbability: off("reorder") ? 0 : link.reorderProbability,
      lateProbability: off("late") ? 0 : link.lateProbability,
    },
    disk: {
      ...disk,
      stallProbability: off("stall") ? 0 : disk.stallProbability,
      tearProbability: off("tear") ? 0 : disk.tearProbability,
    },
    weights: new Map([...plan.weights].map(([fault, weight]) => [fault, off(fault) ? 0 : weight])),
  };
}

/** The kinds of fault that a plan has. */
export function faultsOf(plan: Plan): FaultClass[] {
  const { link, disk, weights } = plan;
  const background: Readonly<Record<(typeof BACKGROUND_FAULTS)[number], boolean>> = {
    slow: link.slowProbability > 0,
    loss: link.lossProbability > 0,
    duplicate: link.duplicateProbability > 0,
    reorder: link.reorderProbability > 0,
    late: link.lateProbability > 0,
    stall: disk.stallProbability > 0,
    tear: disk.tearProbability > 0,
    mixed: plan.mixed,
    leases: plan.leaseReads,
    pulses: plan.pulses !== undefined,
    ballast: plan.ballastBytes > 0,
    padding: plan.paddingMax > 0,
  };
  return [
    ...FAULTS.filter((fault) => (weights.get(fault) ?? 0) > 0),
    ...BACKGROUND_FAULTS.filter((name) => background[name]),
  ];
}
