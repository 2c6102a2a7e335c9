export type { Draw, Subject } from "./cluster/subject.ts";
export { simulateMachine, type SimulationOptions, type SimulationSummary } from "./simulate-machine.ts";
export { SimulationFailure, type SimulationFailureCode } from "./simulation-failure.ts";
