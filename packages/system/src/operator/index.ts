// The commands of `quorumbook`, for the manual's reference: re-exports only.
export { groupedCommands } from "../lib/help/overview.ts";
export { partCommands, systemCommands } from "../system-commands.ts";
export { createProgram } from "./program.ts";
