export { type Focus, FOCUS_NAMES } from "./focus.ts";
export { type Minimised, minimise } from "./minimise.ts";
export { type Mutant, MUTANTS, SCRIPTED_MUTANTS } from "../../mutants/mutants.ts";
export { FAULT_CLASSES, type FaultClass, type PlanChange } from "./plan-change.ts";
export type { SimReport } from "./run-seed.ts";
export { simulate, type SimulateOptions } from "./simulate.ts";
export type { Draw, Subject } from "./subject.ts";
