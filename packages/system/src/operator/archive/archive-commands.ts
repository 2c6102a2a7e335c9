// `quorumbook archive …`: shows the archive, and deletes its oldest part.
import type { Command } from "commander";
import type { Archive } from "@quorumbook/client";
import { CommandError } from "../../lib/command-error.ts";
import { table } from "../../lib/table.ts";
import {
  confirm,
  type Context,
  type OnDesk,
  type PreviewOptions,
  withApproval,
} from "../desk/desk-command.ts";
import { readTime } from "../desk/typed-values.ts";
import type { Shell } from "../shell.ts";
import { numbersOf } from "./needed-segments.ts";

type Segments = Archive["segments"];

export function archiveCommands(program: Command, shell: Shell, onDesk: OnDesk): void {
  const archive = program.command("archive").description("show the archive, or delete its oldest records");
  shell
    .online(archive.command("list", { isDefault: true }).description("show what the archive holds"))
    .option("--all", "one line for each segment")
    .action(async (options: { readonly all?: true }, command: Command) => {
      const { api, output } = shell.of(command);
      const view = await api.ask((commands) => commands.archive());
      output.answer(view, (options.all ? formatSegments(view) : "") + formatArchive(view));
    });
  onDesk(
    withApproval(archive.command("forget"))
      .description("permanently delete old segments on all nodes")
      .requiredOption("--before <date>", "at least 365 days ago, such as 2027-01-01", readTime)
      .requiredOption("--reason <text>", "kept in the audit log")
      .option("--dry-run", "show the preview and change nothing")
      .option("-y, --yes", "do not ask after the preview; a script needs this"),
    forget,
  );
}

async function forget(
  { desk, output }: Context,
  { before, reason, ...options }: PreviewOptions & { readonly before: string; readonly reason: string },
): Promise<void> {
  const time = Date.parse(before);
  if (Number.isNaN(time)) throw new CommandError(`--before ${before} is not in the calendar`);
  const { segments } = await desk.ask((commands) => commands.archive());
  const old = segments.filter(({ until }) => Date.parse(until) < time);
  if (old.length === 0) {
    output.answer({ deleted: [], kept: [] }, `No segment ends before ${before}. Nothing was changed.`);
    return;
  }
  const words =
    `To be deleted permanently: ${contentOf(old)}.\n` +
    "Their bets, statements, receipts, games and audit rows go. Balances stay.";
  if (!options.yes && !options.dryRun && !process.stdin.isTTY) {
    output.progress(words);
    throw new CommandError("nothing was changed. To go ahead without a terminal, add --yes");
  }
  if (!(await confirm(output, options, { json: { segments: old }, words }))) return;
  const { forgotten } = await desk.ask((commands, key) => commands.forgetArchive(before, reason, key));
  const deleted = old.filter(({ number }) => number <= forgotten);
  const kept = old.slice(deleted.length);
  const lines = [
    deleted.length === 0
      ? "Nothing was deleted."
      : `Deleted: ${contentOf(deleted)}. Backups still have them.`,
    ...(kept.length === 0 ? [] : [`Kept for a game that is still in memory: ${contentOf(kept)}.`]),
  ];
  output.answer({ deleted, kept }, lines.join("\n"));
}

function contentOf(segments: Segments): string {
  const bets = segments.reduce((sum, segment) => sum + segment.bets, 0);
  return `segments ${numbersOf(segments)} with ${bets} bets, until ${segments.at(-1)?.until}`;
}

function formatArchive({ nodeId, forgotten, segments }: Archive): string {
  const lacking = segments.filter(({ here }) => !here);
  return table([
    ["archived", segments.length === 0 ? "nothing" : contentOf(segments)],
    ["forgotten", forgotten === 0 ? "nothing" : `up to segment ${forgotten}`],
    [`${nodeId} lacks`, lacking.length === 0 ? "nothing" : `segments ${numbersOf(lacking)}`],
  ]);
}

function formatSegments({ nodeId, segments }: Archive): string {
  const rows = segments.map(({ number, until, bets, hash, here }) => [
    String(number),
    until,
    String(bets),
    hash.slice(0, 16),
    here ? "yes" : "no",
  ]);
  return `${table([["segment", "until", "bets", "hash", `on ${nodeId}`], ...rows])}\n\n`;
}
