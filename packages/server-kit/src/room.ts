import { type Environment, readSwitch } from "./config-readers.ts";

export const ROOM = [
  "QUORUMBOOK_ROOM",
  "0",
  "`1`: this book is a [room](docs/start/room.md); `start --room` sets it for its servers",
] as const;

/** Simulated customers have login names that begin with this. A room leaves them off its screens. */
export const SIMULATED_PREFIX = "demo.";

/** @throws ConfigError */
export function readRoom(env: Environment): boolean {
  return readSwitch(ROOM[0], env[ROOM[0]] || ROOM[1]);
}
