// Wiring for the commands of traders and support: common options, the connection, and the question before a change.
import type { Command } from "commander";
import { askYesOrNo, CANCELLED } from "../../lib/ask.ts";
import { CommandError } from "../../lib/command-error.ts";
import type { Output } from "../lib/output.ts";
import type { Shell } from "../shell.ts";
import { Desk } from "./desk.ts";

export interface Context {
  readonly desk: Desk;
  readonly output: Output;
  readonly env: Shell["env"];
}

export interface PreviewOptions {
  readonly dryRun?: true;
  readonly yes?: true;
}

/** Gives a command its action, which gets the command's arguments and then its options. */
export type OnDesk = (
  command: Command,
  action: (context: Context, ...words: never[]) => Promise<void>,
) => void;

export function onDeskOf(shell: Shell): OnDesk {
  return (command, action) => {
    shell.online(command, "an admin").action(async (...words: unknown[]) => {
      await action(await contextOf(shell, command), ...(words as never[]));
    });
  };
}

export async function contextOf(shell: Shell, command: Command): Promise<Context> {
  const { api, verbatim: output } = shell.of(command);
  const { approval = [], json = false } = command.opts<{ approval?: string[]; json?: boolean }>();
  const desk = await Desk.open({ api, approvals: approval, printsJson: json, warn: output.progress });
  return { desk, output, env: shell.env };
}

export const PUBLIC_REASON = ["--public-reason <text>", "what the customers see on their bets"] as const;

export function withPreview(command: Command): Command {
  return command
    .option("--dry-run", "show the preview and change nothing")
    .option("-y, --yes", "do not ask after the preview; a script needs this");
}

export function withApproval(command: Command): Command {
  return command.option(
    "--approval <text>",
    "confirm another admin's request, if two people are required",
    (text, earlier: string[] | undefined) => [...(earlier ?? []), text],
  );
}

/**
 * Shows a preview. In a dry run it is the answer. Otherwise a person has to confirm it, or a script with `--yes`.
 *
 * @returns whether to continue
 */
export async function confirm(
  output: Output,
  { dryRun, yes }: PreviewOptions,
  preview: { readonly json: unknown; readonly words: string },
  question = "Go ahead?",
): Promise<boolean> {
  if (dryRun) {
    output.answer(preview.json, `${preview.words}\nDry run: nothing was changed.`);
    return false;
  }
  output.progress(preview.words);
  if (yes) return true;
  if (!process.stdin.isTTY) throw new CommandError("nothing was changed. To go ahead, add --yes");
  if (await askYesOrNo(question)) return true;
  throw new CommandError(CANCELLED);
}
