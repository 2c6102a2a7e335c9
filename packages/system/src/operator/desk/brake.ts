// The emergency stop at the terminal. With `--here`, it goes through a node on this machine, and needs no account.
import type { Command } from "commander";
import type { Fixture, RouteAnswer } from "@quorumbook/client";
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
  command.option("--here", "with --all: through a node on this machine and without an account");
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
    shell.of(command).output.answer(braked, describe({ ...braked, games: braked.games.length }));
  });
}

export async function pullEmergencyStop(
  { desk, output }: Pick<Context, "desk" | "output">,
  reason?: string,
): Promise<void> {
  const body = { ...(reason && { reason }) };
  const pulled = await desk.ask((commands, key) =>
    commands.call("POST /api/admin/emergency-stop", { body }, key),
  );
  output.answer(pulled, describe(pulled));
}

function describe({ fixtures, games, isLasting }: RouteAnswer<"POST /api/admin/emergency-stop">): string {
  const rest = isLasting
    ? `New markets are suspended too, until the stop ends. To end it, sign in and run: ${typedCommand("resume --all")}`
    : "Warning: the book has not recorded the stop, so markets that are opened later take bets. Stop your feeds, and run this again. Each of these must then be resumed by itself.";
  return `Suspended fixtures: ${fixtures}. Suspended games: ${games}.\n${rest}`;
}

/** @returns the fixtures that have no result yet */
export async function endEmergencyStop(
  { desk, output }: Pick<Context, "desk" | "output">,
  reason?: string,
): Promise<Fixture[]> {
  const body = { seenIndex: desk.http.seenIndex, ...(reason && { reason }) };
  const ended = await desk.ask((commands) => commands.call("POST /api/admin/emergency-stop/end", { body }));
  const inState = (state: Fixture["state"]) =>
    desk.list((commands, cursor) => commands.fixtures({ state, cursor }));
  const fixtures = [...(await inState("halfTime")), ...(await inState("scheduled"))];
  const left = fixtures.filter(({ suspension }) => suspension);
  const lines = [
    ended.changed
      ? `The emergency stop has ended. Resumed fixtures: ${ended.fixtures}. Resumed games: ${ended.games}.`
      : "No emergency stop stands.",
    ...(left.length > 0
      ? [`These stay suspended, until you run ${typedCommand("resume")} with their refs:`]
      : []),
    ...left
      .slice(0, NAMED_MAX)
      .map(({ name, ref, suspension }) => `  ${name} (${ref}): ${suspension?.reason ?? "no reason given"}`),
    ...(left.length > NAMED_MAX ? [`  … and ${left.length - NAMED_MAX} more`] : []),
  ];
  output.answer(ended, printable(lines));
  return fixtures;
}

function adviseBrake(error: unknown): never {
  if (!(error instanceof Refused) || error.code !== "overloaded") throw error;
  throw new CommandError(
    `${error.message}\nIf auth-server is down, run this on a machine of the book: ${typedCommand("suspend --all --here")}`,
  );
}
