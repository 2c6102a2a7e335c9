// Scripts import this before any package is built, so it imports no other package.

import { existsSync } from "node:fs";
import { dirname } from "node:path";
import { CommandError } from "./command-error.ts";
import { exitCodes } from "./exit-codes.ts";
import { cacheCompiledCode } from "./program-files.ts";
import { withTypedCommands } from "./typed-command.ts";

/** What to do about a file that the system refuses, by the code of its error. */
const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^(?:ENOSPC|EDQUOT)$/, "Free some space on its disk, and try again"],
  [/^(?:EACCES|EPERM)$/, "Run this as the user who owns the book's folder, or give this user access"],
  [/^(?:ENOENT|ENOTDIR|EISDIR)$/, "Check that path, and that its disk is mounted"],
  [/^/, "Make sure that its disk works, and is mounted for writing"],
];

/**
 * Runs a command's main function and sets the exit code from its result or `CommandError`. That error's message goes to
 * standard error, and so does the name of a file that is damaged or refused. Any other error is a bug, and is printed with its stack.
 */
export async function runCommand(name: string, main: () => Promise<number>): Promise<void> {
  cacheCompiledCode();
  try {
    process.exitCode = await main();
  } catch (error) {
    const known = explained(error);
    const text = known?.message ?? String(error instanceof Error ? error.stack : error);
    process.stderr.write(`${name}: ${withTypedCommands(text)}\n`);
    process.exitCode = known?.exitCode ?? exitCodes.failed;
  }
}

/** Returns undefined for an error that is a bug. */
export function explained(error: unknown): CommandError | undefined {
  if (error instanceof CommandError) return error;
  if (!(error instanceof Error)) return undefined;
  const { code = "", syscall, path, message }: NodeJS.ErrnoException = error;
  if (code === "FILE_DAMAGED") return new CommandError(message, exitCodes.damaged);
  if (syscall === undefined || (path === undefined && !/^(?:ENOSPC|EDQUOT|EIO|EROFS)$/.test(code)))
    return undefined;
  const missing = missingIn(error);
  const cause = missing === undefined ? message : `${missing} does not exist`;
  return new CommandError(`${cause}. ${ADVICE.find(([codes]) => codes.test(code))?.[1]}`);
}

/** The file, or its folder if that is missing too, as for a file that was to be created. A call with two paths may lack either. */
export function missingIn(error: unknown): string | undefined {
  if (!(error instanceof Error) || "dest" in error) return undefined;
  const { code, path }: NodeJS.ErrnoException = error;
  if (code !== "ENOENT" || path === undefined) return undefined;
  return existsSync(dirname(path)) ? path : `the folder ${dirname(path)}`;
}
