// `quorumbook bug-report` and `replay-bug`: see docs/operate/halts.md.
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import type { Command } from "commander";
import { checkBook, decodeCommand, restoreBook } from "@quorumbook/betting-core";
import { readFailureFile, VERSION } from "@quorumbook/node-server/operations";
import { readDataDir } from "../../config/settings.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { printable } from "../desk/format-report.ts";
import type { Output } from "../lib/output.ts";
import { readCount } from "../lib/readers.ts";
import { BOOK_OPTIONS } from "../offline/book-options.ts";
import type { Shell } from "../shell.ts";
import { attempt, type Place } from "./attempt.ts";
import { findFailure } from "./find-failure.ts";
import { type ReportHead, writeReport } from "./write-report.ts";

const CONTENT =
  "It has every bet, balance, limit and time of the book, but aliases in place of names and other texts.";

export function bugCommands(program: Command, shell: Shell): void {
  shell
    .local(program.command("bug-report"))
    .description("write a file from which the maintainers can replay a failed entry")
    .argument("[entry]", "its number, which is also that of its freeze (default: the newest)", readCount)
    .option(
      "--data <folder>",
      "the folder of a system or a node (default: that of quorumbook start)",
      shell.readPath,
    )
    .option("--out <file>", "where to write it (default: quorumbook-bug-ENTRY.gz)", shell.readPath)
    .addHelpText("after", `\nThe system may run meanwhile. See docs/operate/halts.md.\n${CONTENT}`)
    .action(async (index: number | undefined, options: { data?: string; out?: string }, command: Command) => {
      const root = options.data ?? (shell.env["QUORUMBOOK_NODE_DATA"] || readDataDir(shell.env));
      const failed = await findFailure(root, index);
      const path = options.out ?? shell.readPath(`quorumbook-bug-${failed.entry.index}.gz`);
      if (existsSync(path)) throw new CommandError(`${path} exists already. Name another file with --out`);
      if (!existsSync(dirname(path))) throw new CommandError(`there is no folder ${dirname(path)}`);
      showReport(path, await writeReport(path, failed), shell.of(command).output);
    });

  shell
    .local(program.command("replay-bug"))
    .description("apply the entry of a bug report, and say whether it still fails")
    .argument("<file>", "the report", shell.readPath)
    .addHelpText("after", "\nThe exit code is 0 only if this release has fixed the failure.")
    .action((path: string, _options: unknown, command: Command) => replay(path, shell.of(command).output));
}

function showReport(path: string, { entry, place, message }: ReportHead, output: Output): void {
  const lines = [`Wrote ${path}, about entry ${entry.index}.`, CONTENT];
  if (place !== null && message !== null)
    lines.push(`Checked: the report fails in the same way as the book, with ${place.name}: ${message}`);
  output.answer(
    { file: path, index: entry.index, replays: message !== null, place, message },
    printable(lines),
  );
  if (message !== null) return;
  throw new CommandError(
    place === null
      ? `entry ${entry.index} does not fail with this release, so the report is not checked. If you have upgraded since, the bug may be fixed. If a node failed alone, its machine may be at fault`
      : "the report does not replay the failure, which depends on a real text or on a file of the archive. Send it anyway: it says where the rule has thrown",
    exitCodes.incomplete,
  );
}

async function replay(path: string, output: Output): Promise<void> {
  const file = await readFailureFile(path);
  if (file === undefined)
    throw new CommandError(`${path} is not a bug report, or is damaged`, exitCodes.damaged);
  if (!("place" in file.head))
    throw new CommandError(`${path} is a node's own file, with real names. Do not send it: run bug-report`);
  const { release, entry, place, message, ...head } = file.head as ReportHead;
  const command = decodeCommand(Buffer.from(head.command, "base64"));
  const book = await restoreBook([file.snapshot], BOOK_OPTIONS);
  const now = attempt(book, command, entry);
  const lines = [
    `Entry ${entry.index} of a book of version ${Math.max(book.version, entry.version ?? 1)}: ${JSON.stringify(command)}`,
    ...(place === null ? [] : failureLines(`Release ${release} reported`, place, message)),
    ...(now.place === undefined
      ? [`With this release (${VERSION}), the entry is ${now.answer}.`]
      : failureLines(`This release (${VERSION}) throws`, now.place, now.message)),
  ];
  const show = (result: string, ...more: string[]): void =>
    output.answer(
      { result, entry, command, reported: { release, place, message }, now },
      printable([...lines, ...more]),
    );
  if (now.place !== undefined) {
    const isSame = now.place.name === place?.name && now.message === message;
    show(isSame ? "same" : "different");
    throw new CommandError(`the entry ${isSame ? "still fails with the same" : "fails with another"} error`);
  }
  if (message === null) {
    show("unknown");
    throw new CommandError(
      "this report has never replayed its failure, so it cannot confirm a fix",
      exitCodes.incomplete,
    );
  }
  checkBook(book);
  show("mended", "The failure no longer occurs, and the book passes its checks: it is fixed.");
}

function failureLines(title: string, { name, stack }: Place, message: string | null): string[] {
  return [
    `${title} ${name}${message === null ? "" : `: ${message}`}`,
    ...stack.map((frame) => `    at ${frame}`),
  ];
}
