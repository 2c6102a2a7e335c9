// `quorumbook logs` prints the logs of all programs on this machine as one.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Command, Option } from "commander";
import { readDataDir } from "../config/settings.ts";
import { CommandError } from "../lib/command-error.ts";
import { formatLogLine, type Level, LEVELS, type LogLine, readLogLine } from "../logs/log-line.ts";
import { readCount } from "./lib/readers.ts";
import type { Shell } from "./shell.ts";

/** These fields say nothing that the rest of the line lacks. */
const KNOWN_FACTS = new Set(["pid", "hostname", "node", "name", "err", "error", "reason"]);

export function logsCommand(program: Command, shell: Shell): void {
  shell
    .local(program.command("logs"))
    .description("show what the programs on this machine have logged, in the order of time")
    .argument("[parts...]", "only these programs, such as node1, auth, gateway or launcher")
    .addOption(new Option("--level <level>", "leave out what is less serious").choices(LEVELS))
    .option("--lines <count>", "how many of the newest lines", readCount, 100)
    .addHelpText("after", "\nRun it in the book's folder. The book need not run, and times are in UTC.")
    .action(
      (parts: readonly string[], options: { readonly level?: Level; readonly lines: number }, command) => {
        const { output } = shell.of(command);
        const folder = join(readDataDir(shell.env), "logs");
        const levels = LEVELS.slice(LEVELS.indexOf(options.level ?? "debug"));
        const newest = (all: readonly TimedLine[]) => all.slice(Math.max(0, all.length - options.lines));
        const lines = partsIn(folder, parts)
          .flatMap((part) => newest(linesOf(folder, part).filter(({ level }) => levels.includes(level))))
          .toSorted((a, b) => a.time - b.time);
        if (lines.length === 0) output.progress("The logs have no such line.");
        for (const line of newest(lines))
          output.answer({ ...line, time: new Date(line.time).toISOString() }, describe(line));
      },
    );
}

type TimedLine = LogLine & { readonly time: number };

function partsIn(folder: string, wanted: readonly string[]): readonly string[] {
  if (!existsSync(folder))
    throw new CommandError(
      `there are no logs in ${folder}. Run this in the book's folder, as the user who runs the book`,
    );
  const all = readdirSync(folder).flatMap((name) => /^(.+)\.log$/.exec(name)?.[1] ?? []);
  const unknown = wanted.find((part) => !all.includes(part));
  if (unknown !== undefined)
    throw new CommandError(`${unknown} has no log. These have one: ${all.join(", ")}`);
  return wanted.length > 0 ? wanted : all;
}

/** A line without a time gets that of the one before it, so a stack trace stays in its place. */
function linesOf(folder: string, part: string): TimedLine[] {
  const lines = [`${part}.log.1`, `${part}.log`]
    .map((name) => join(folder, name))
    .filter((file) => existsSync(file))
    .flatMap((file) => readFileSync(file, "utf8").match(/[^\n]+/g) ?? [])
    .map((text) => readLogLine(part, text));
  let time = lines.find((line) => line.time !== undefined)?.time ?? Date.now();
  return lines.map((line) => {
    time = line.time ?? time;
    return { ...line, time };
  });
}

function describe(line: LogLine): string {
  const facts = Object.entries(line.facts)
    .filter(([name]) => !KNOWN_FACTS.has(name))
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return formatLogLine({ ...line, message: [line.message, ...facts].join(" ") });
}
