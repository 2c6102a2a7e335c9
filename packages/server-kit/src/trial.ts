import { type Environment, readSwitch } from "./config-readers.ts";

export const TRIAL = [
  "QUORUMBOOK_TRIAL",
  "0",
  "`1`: this is a [trial restore](docs/operate/disaster-recovery.md#rehearse), which fences no other cluster, and pays and sends nothing",
] as const;

/** @throws ConfigError */
export function readTrial(env: Environment): boolean {
  return readSwitch(TRIAL[0], env[TRIAL[0]] || TRIAL[1]);
}
