import { CommandError } from "./command-error.ts";
import { exitCodes } from "./exit-codes.ts";
import { cacheCompiledCode } from "./program-files.ts";

/**
 * Runs a command's main function and sets the exit code from its result or `CommandError`. That error's message goes to
 * standard error. Any other error is a bug, and is printed with its stack.
 */
export async function runCommand(name: string, main: () => Promise<number>): Promise<void> {
  cacheCompiledCode();
  try {
    process.exitCode = await main();
  } catch (error) {
    if (error instanceof CommandError) {
      process.stderr.write(`${name}: ${error.message}\n`);
      process.exitCode = error.exitCode;
    } else {
      process.stderr.write(`${name}: ${error instanceof Error ? error.stack : String(error)}\n`);
      process.exitCode = exitCodes.failed;
    }
  }
}
