import { type Environment, readSwitch } from "./config-readers.ts";

export const ROOM = [
  "QUORUMBOOK_ROOM",
  "0",
  "`1`: this book is a [room](docs/start/room.md); `start --room` sets it for its servers",
] as const;

/** Simulated customers have login names that begin with this. A room leaves them off its screens. */
export const SIMULATED_PREFIX = "demo.";

/** A guest's login name is this and a hash, so people know them only by their nickname. */
export const GUEST_PREFIX = "guest.";

/** @throws ConfigError */
export function readRoom(env: Environment): boolean {
  return readSwitch(ROOM[0], env[ROOM[0]] || ROOM[1]);
}
