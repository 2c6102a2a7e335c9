export { type Focus, FOCUS_NAMES } from "./focus.ts";
export { type Minimised, minimise } from "./minimise.ts";
export { type Mutant, MUTANTS, SCRIPTED_MUTANTS } from "../mutants/mutants.ts";
export { FAULT_CLASSES, type FaultClass, type PlanChange } from "./plan-change.ts";
export { simulate, type SimReport, type SimulateOptions } from "./simulate.ts";
export type { Draw, Subject } from "./subject.ts";
