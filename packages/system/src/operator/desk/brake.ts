// `suspend --all --here` stops all betting through a node on this machine, without an account.
import type { Command } from "commander";
import { BRAKE_PATH, type Braked } from "@quorumbook/node-server/operations";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { Refused } from "../online/refused.ts";
import type { Shell } from "../shell.ts";
import { askHere } from "./ask-here.ts";
import { type Context, contextOf } from "./desk-command.ts";
import { printable } from "./format-report.ts";

const NAMED_MAX = 20;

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
  command.option(
    "--here",
    "with --all: every market, also later ones, through a node on this machine and without an account",
  );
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

function describe({ fixtures, games, isLasting }: Braked): string {
  const counts = `Suspended fixtures: ${fixtures}. Suspended games: ${games.length}.`;
  if (isLasting)
    return `${counts}\nNew markets are suspended too, until the stop ends. To end it, sign in and run: ${typedCommand("resume --all")}`;
  const lines = [
    counts,
    "Warning: the book has not recorded the stop, so markets that are opened later take bets. Stop your feeds, and run this again.",
    fixtures > 0 && `To open the fixtures again, sign in and run: ${typedCommand("resume --all")}`,
    games.length > 0 && `Each of these games is resumed by its id: ${games.join(", ")}`,
  ];
  return lines.filter((line) => line !== false).join("\n");
}

/** `resume --all` does this first. Not every API key may. */
export async function endEmergencyStop(
  { desk, output }: Pick<Context, "desk" | "output">,
  reason?: string,
): Promise<void> {
  const body = { seenIndex: desk.http.seenIndex, ...(reason && { reason }) };
  const ended = await desk
    .ask((commands) => commands.call("POST /api/admin/emergency-stop/end", { body }))
    .catch((error: unknown) => {
      if (!(error instanceof Refused) || error.status !== 403) throw error;
    });
  if (ended?.changed === true)
    output.progress(
      `The emergency stop has ended. Resumed fixtures: ${ended.fixtures}. Resumed games: ${ended.games}.`,
    );
}

/** Signed in, `suspend --all` stops only fixtures. */
export async function nameOpenGames({ desk, output }: Pick<Context, "desk" | "output">): Promise<void> {
  const open = await desk.list((commands, cursor) =>
    commands.games({ status: "open", standalone: true, cursor }),
  );
  if (open.length === 0) return;
  output.progress(
    [
      "These games belong to no fixture, and still take bets:",
      ...open.slice(0, NAMED_MAX).map(({ id, question }) => `  ${id}: ${printable([question])}`),
      ...(open.length > NAMED_MAX ? [`  … and ${open.length - NAMED_MAX} more`] : []),
      `To stop them too, run this on a machine of the book: ${typedCommand("suspend --all --here")}`,
    ].join("\n"),
  );
}

function adviseBrake(error: unknown): never {
  if (!(error instanceof Refused) || error.code !== "overloaded") throw error;
  throw new CommandError(
    `${error.message}\nIf auth-server is down, run this on a machine of the book: ${typedCommand("suspend --all --here")}`,
  );
}
