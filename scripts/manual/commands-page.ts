// The page of the command line: the `--help` of every command.
import { execFile } from "node:child_process";
import { join } from "node:path";
import { promisify } from "node:util";
import { projectRoot } from "@quorumbook/system/command";
import { createProgram, groupedCommands, partCommands, systemCommands } from "@quorumbook/system/operator";
import { slugOf } from "./dead-links.ts";
import { code, codeBlock, paragraphs } from "./markdown.ts";

type Command = Awaited<ReturnType<typeof createProgram>>;

const COLUMNS = 90;
/** An option in a help text, with its continuation lines. */
const OPTION = /^ {2}(-\S.*?) {2,}(.*(?:\n {5,}[^\s-].*)*)\n/gm;
/** An option that this many commands describe in the same words is described once. */
const SHARED_BY_MIN = 10;
const SIGN_IN = /^To sign in as (an? \w+), .*\n.*QUORUMBOOK_URL\.$/gm;

export async function commandsPage(): Promise<string> {
  const program = await createProgram({}, process.stdout, process.stderr);
  const groups = groupedCommands(program);
  const index = groups.map(([group, commands]) => {
    const links = commands.map((each) => `[${code(each.name())}](#${slugOf(`quorumbook ${each.name()}`)})`);
    return `- ${group}: ${links.join(", ")}`;
  });
  const sections = groups.flatMap(([group, commands]) => [
    Promise.resolve(`## ${group}`),
    ...commands.flatMap((command) => sectionsOf(command, [command.name()])),
  ]);
  const texts = await Promise.all(sections);
  const shared = sharedOptions(texts);
  return paragraphs([
    "# Commands",
    "This is what each command prints for `--help`, except that [shared options](#shared-options) are described once. In a checkout, `npm run -s quorumbook --` stands for `quorumbook`.",
    index.join("\n"),
    "## Shared options",
    [...shared].join("\n"),
    "To sign in, run `quorumbook login`, or set `QUORUMBOOK_TOKEN`, or `QUORUMBOOK_USER` and `QUORUMBOOK_PASSWORD`. " +
      "If `--url` names a node, a password signs in at `QUORUMBOOK_URL`.",
    ...texts.map((text) => withoutShared(text, shared)),
    "## quorumbook",
    codeBlock(helpOf(program)),
  ]);
}

function sharedOptions(texts: readonly string[]): Set<string> {
  const items = [...texts.join("\n").matchAll(OPTION)].map(([, flags = "", words = ""]) =>
    itemOf(flags, words),
  );
  return new Set(items.filter((item) => items.filter((other) => other === item).length >= SHARED_BY_MIN));
}

function itemOf(flags: string, description: string): string {
  return `- ${code(flags)}: ${description.replaceAll(/\s+/g, " ")}`;
}

/** Replaces the shared options of a section by a line with their names. */
function withoutShared(section: string, shared: ReadonlySet<string>): string {
  const names: string[] = [];
  const rest = section
    .replaceAll(OPTION, (option, flags: string, description: string) => {
      if (!shared.has(itemOf(flags, description))) return option;
      if (!flags.endsWith("--help")) names.push(code(flags.replace(/ .*/, "")));
      return "";
    })
    .replace(/\nOptions:\n(?! )/, "")
    .replaceAll(SIGN_IN, "Sign in as $1.");
  return names.length === 0 ? rest : paragraphs([rest.trimEnd(), `Shared options: ${names.join(", ")}.`]);
}

function sectionsOf(command: Command, path: readonly string[]): Promise<string>[] {
  const hasOwnParser = [...systemCommands, ...partCommands].some(({ name }) => name === path.join(" "));
  const help = hasOwnParser ? printedHelp(command.name()) : Promise.resolve(helpOf(command));
  const heading = `${"#".repeat(path.length + 2)} quorumbook ${path.join(" ")}`;
  return [
    help.then((text) => paragraphs([heading, codeBlock(text)])),
    ...command.commands.flatMap((each) => sectionsOf(each, [...path, each.name()])),
  ];
}

function helpOf(command: Command): string {
  let help = "";
  command
    .configureOutput({
      writeOut: (text) => (help += text),
      getOutHelpWidth: () => COLUMNS,
      getOutHasColors: () => false,
    })
    .outputHelp();
  return help;
}

/** Without this machine's variables and settings file, every checkout gets the same text. */
async function printedHelp(name: string): Promise<string> {
  const main = join(projectRoot, "packages/system/src/main.ts");
  const words = ["--conditions=@quorumbook/source", main, name, "--help"];
  return (await promisify(execFile)(process.execPath, words, { cwd: import.meta.dirname, env: {} })).stdout;
}
