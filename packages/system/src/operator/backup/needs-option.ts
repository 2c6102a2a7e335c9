import { CommandError } from "../../lib/command-error.ts";

/** A refusal that advises an option of `restore`, such as `--accept-gaps`. */
export class NeedsOption extends CommandError {}

export function needsOption(error: unknown): boolean {
  return error instanceof NeedsOption || (error instanceof Error && needsOption(error.cause));
}
