import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { CommandError } from "@quorumbook/system/command";

/** Runs a program and returns its output. @throws CommandError with its error output if it fails */
export async function runProgram(program: string, ...args: readonly string[]): Promise<string> {
  try {
    return (await promisify(execFile)(program, args)).stdout;
  } catch (error) {
    const errorText = error instanceof Error && "stderr" in error ? String(error.stderr).trim() : "";
    throw new CommandError(`${program} ${args.join(" ")}: ${errorText || String(error)}`, undefined, {
      cause: error,
    });
  }
}
