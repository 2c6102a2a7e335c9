// `quorumbook logs` prints the logs of all programs on this machine as one.
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type Command, Option } from "commander";
import { readMachine } from "../cluster-machine/join/machine.ts";
import { confirmOwnNode, otherMember } from "../control/other-members.ts";
import { readMarker } from "../data-folder/data-folder.ts";
import { findBook } from "../data-folder/find-book.ts";
import { membersOf } from "../data-folder/members.ts";
import { unlessDamaged } from "../data-folder/this-book.ts";
import { CommandError } from "../lib/command-error.ts";
import { formatLogLine, type Level, LEVELS, type LogLine } from "../logs/log-line.ts";
import { LogReader, type TimedLine } from "../logs/log-reader.ts";
import { readCount } from "./lib/readers.ts";
import type { Shell } from "./shell.ts";

/** These fields say nothing that the rest of the line lacks. */
const KNOWN_FACTS = new Set(["pid", "hostname", "node", "name", "err", "error", "reason"]);
const FOLLOW_EVERY_MS = 250;

interface Options {
  readonly level?: Level;
  readonly lines: number;
  readonly follow?: true;
  readonly data?: string;
}

export function logsCommand(program: Command, shell: Shell): void {
  shell
    .local(program.command("logs"))
    .description("show what the programs on this machine have logged, in the order of time")
    .argument("[parts...]", "only these programs, such as a node's id, auth, gateway or launcher")
    .addOption(new Option("--level <level>", "leave out what is less serious").choices(LEVELS))
    .option("--lines <count>", "how many of the newest lines", readCount, 100)
    .option("-f, --follow", "keep printing new lines, until Ctrl-C")
    .option(
      "--data <folder>",
      "the data folder of another book, such as a room, a demo or a drill",
      shell.readPath,
    )
    .addHelpText("after", "\nRun it in the book's folder. The book need not run, and times are in UTC.")
    .action(async (parts: readonly string[], options: Options, command: Command) => {
      const { output } = shell.of(command);
      const words = command.parent?.args.join(" ") ?? "logs";
      const dataDir = findBook({ named: options.data, words, onlyReads: true }, shell.env, output.progress);
      const folder = join(dataDir, "logs");
      const ids = idsByFolder(dataDir);
      const wanted: string[] = [];
      for (const part of parts) wanted.push(await logOf(part, dataDir, ids));
      const levels = LEVELS.slice(LEVELS.indexOf(options.level ?? "debug"));
      const readers = new Map<string, LogReader>();
      const printNewest = (count: number): number => {
        // A node that joins brings a new log.
        for (const part of partsIn(folder, wanted, ids))
          if (!readers.has(part)) readers.set(part, new LogReader(folder, part));
        const newest = (all: readonly TimedLine[]) => all.slice(Math.max(0, all.length - count));
        const lines = [...readers.values()]
          .flatMap((reader) =>
            newest(reader.read(!options.follow).filter(({ level }) => levels.includes(level))),
          )
          .toSorted((a, b) => a.time - b.time);
        for (const line of newest(lines)) {
          const nodeId = writerOf(line, ids);
          const json = { ...line, time: new Date(line.time).toISOString(), nodeId };
          output.answer(json, describe({ ...line, part: nodeId ?? line.part }));
        }
        return lines.length;
      };
      if (printNewest(options.lines) === 0 && !options.follow) output.progress("The logs have no such line.");
      while (options.follow) {
        await sleep(FOLLOW_EVERY_MS);
        // A demo deletes its folder when it stops.
        if (!existsSync(folder)) return output.progress(`${folder} was deleted.`);
        printNewest(Number.POSITIVE_INFINITY);
      }
    });
}

/** Maps the folder of each node, which also names its log, to the node's id. */
function idsByFolder(dataDir: string): ReadonlyMap<string, string> {
  // The logs are needed most when other files are damaged.
  const marker = unlessDamaged(() => readMarker(dataDir));
  const machine = unlessDamaged(() => readMachine(dataDir));
  return new Map(marker && membersOf(marker).map(({ name, id }) => [name, machine?.nodeId ?? id]));
}

/** @returns the name of the log that the user means @throws CommandError for a member elsewhere */
async function logOf(part: string, dataDir: string, ids: ReadonlyMap<string, string>): Promise<string> {
  const other = otherMember(unlessDamaged(() => readMachine(dataDir))?.peers ?? {}, part);
  if (other === undefined) return [...ids].find(([, id]) => id === part)?.[0] ?? part;
  await confirmOwnNode(other, ids.get(part), { command: "logs", verb: "read the log of" });
  return part;
}

/** A rebuilt node's log also has the lines of its earlier id. */
function writerOf({ part, facts: { node } }: LogLine, ids: ReadonlyMap<string, string>): string | undefined {
  return ids.has(part) && typeof node === "string" ? node : ids.get(part);
}

function partsIn(
  folder: string,
  wanted: readonly string[],
  ids: ReadonlyMap<string, string>,
): readonly string[] {
  if (!existsSync(folder))
    throw new CommandError(
      `there are no logs in ${folder}. Run this in the book's folder, as the user who runs the book`,
    );
  const all = readdirSync(folder).flatMap((name) => /^(.+)\.log$/.exec(name)?.[1] ?? []);
  const unknown = wanted.find((part) => !all.includes(part));
  if (unknown !== undefined)
    throw new CommandError(
      `${unknown} has no log. These have one: ${all.map((part) => ids.get(part) ?? part).join(", ")}`,
    );
  return wanted.length > 0 ? wanted : all;
}

function describe(line: LogLine): string {
  // The message of a cluster event has all its facts.
  if ("event" in line.facts && "node" in line.facts) return formatLogLine(line);
  const facts = Object.entries(line.facts)
    .filter(([name]) => !KNOWN_FACTS.has(name))
    .map(([name, value]) => `${name}=${JSON.stringify(value)}`);
  return [formatLogLine({ ...line, message: [line.message, ...facts].join(" ") }), ...stackOf(line)].join(
    "\n",
  );
}

/** Its first line only repeats the message. All others are indented, so that none can pass for a line of the log. */
function stackOf({ facts, level }: LogLine): string[] {
  const stack = (facts["err"] as Partial<Error> | null | undefined)?.stack;
  if (typeof stack !== "string" || (level !== "error" && level !== "fatal")) return [];
  return stack
    .split("\n")
    .slice(1)
    .map((frame) => `    ${frame.replaceAll(/\p{Cc}/gu, " ").trim()}`);
}
