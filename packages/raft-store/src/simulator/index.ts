export type { Draw, Subject } from "../sim/subject.ts";
export { simulateMachine, type SimulationOptions, type SimulationSummary } from "./simulate-machine.ts";
export { SimulationFailure, type SimulationFailureCode } from "./simulation-failure.ts";
