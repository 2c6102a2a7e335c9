import { DamagedFile } from "@quorumbook/raft-store/platform";
import { CommanderError } from "commander";
import { type OutputKind, outputKindOf, watchOutput } from "../lib/closed-output.ts";
import { explained, missingIn } from "../lib/run-command.ts";
import { CommandError } from "../lib/command-error.ts";
import { createProgram } from "./program.ts";
import { withSourceLines } from "../lib/source-lines.ts";
import { withTypedCommands } from "../lib/typed-command.ts";

let kind: OutputKind = "finish";
watchOutput(() => kind);

try {
  await (await createProgram(process.env, process.stdout, process.stderr, process.argv.slice(2)))
    .hook("preAction", (program, command) => {
      const group = command.parent === program ? "" : `${command.parent?.name()} `;
      kind = outputKindOf(group + command.name(), process.env);
    })
    .parseAsync();
} catch (error) {
  process.exitCode = await report(error);
}

/** @returns the exit code */
async function report(thrown: unknown): Promise<number> {
  const error = thrown instanceof DamagedFile || missingIn(thrown) !== undefined ? explained(thrown) : thrown;
  // Commander has printed the message. Its exit code is 0 after --help, and 1 for bad arguments.
  if (error instanceof CommanderError) return error.exitCode === 0 ? 0 : 2;
  if (error instanceof CommandError) return say(withTypedCommands(error.message), error.exitCode);
  // These know the errors of every package, and so load much.
  const [{ isUserError }, { exitCodeOf }] = await Promise.all([
    import("./lib/is-user-error.ts"),
    import("./lib/exit-code-of.ts"),
  ]);
  const words =
    error instanceof Error && !isUserError(error)
      ? withSourceLines(String(error.stack))
      : withTypedCommands(messageOf(error));
  return say(words, exitCodeOf(error));
}

function say(words: string, exitCode: number): number {
  process.stderr.write(`quorumbook: ${words}\n`);
  return exitCode;
}

function messageOf(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
