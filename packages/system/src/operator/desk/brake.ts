// `suspend --all --here` stops all betting through a node on this machine, without an account.
import type { Command } from "commander";
import { BRAKE_PATH, type Braked } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { Refused } from "../online/refused.ts";
import type { Shell } from "../shell.ts";
import { askHere } from "./ask-here.ts";
import { type Context, contextOf } from "./desk-command.ts";

interface Options {
  readonly all?: true;
  readonly here?: true;
  readonly reason?: string;
}

/** @param signedIn does the work without `--here` */
export function withBrake(
  command: Command,
  shell: Shell,
  signedIn: (context: Context, refs: readonly string[], options: Options) => Promise<void>,
): void {
  command.option("--here", "with --all: every market, through a node on this machine and without an account");
  shell.online(command, "an admin").action(async (refs: readonly string[], options: Options) => {
    if (options.here === undefined) {
      await contextOf(shell, command)
        .then((context) => signedIn(context, refs, options))
        .catch(adviseBrake);
      return;
    }
    if (options.all === undefined || refs.length > 0)
      throw new CommandError("--here needs --all, and no refs");
    const { reason } = options;
    const braked = await askHere<Braked>(shell.env, BRAKE_PATH, { reason }, "some markets may still be open");
    shell.of(command).output.answer(braked, describe(braked));
  });
}

function describe({ fixtures, games }: Braked): string {
  const lines = [
    `Suspended fixtures: ${fixtures}. Suspended games: ${games.length}.`,
    fixtures > 0 && `To open the fixtures again, sign in and run: ${typedCommand("resume --all")}`,
    games.length > 0 && `Each of these games is resumed by its id: ${games.join(", ")}`,
  ];
  return lines.filter((line) => line !== false).join("\n");
}

function adviseBrake(error: unknown): never {
  if (!(error instanceof Refused) || error.code !== "overloaded") throw error;
  throw new CommandError(
    `${error.message}\nIf auth-server is down, run this on a machine of the book: ${typedCommand("suspend --all --here")}`,
  );
}
