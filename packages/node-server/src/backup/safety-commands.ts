import type { LoggedCommand } from "../replication/book/betting-state-machine.ts";

/** These can stop or limit a customer or the staff. A self-exclusion is a `setLimits`. */
const SAFETY_COMMANDS: ReadonlySet<LoggedCommand["type"]> = new Set([
  "setLimits",
  "setBreak",
  "setTerms",
  "linkAccounts",
  "setGuards",
] as const);

/** Whether the backup sends the command at once, and `check` reports it until it is there. */
export function isSafetyCommand({ type }: LoggedCommand): boolean {
  return SAFETY_COMMANDS.has(type);
}
