import { Command } from "commander";
import { COMMAND_MODULES } from "./command-modules.ts";
import { partCommands, systemCommands } from "../system-commands.ts";
import { overviewOf } from "../lib/help/overview.ts";
import { shownHelp } from "../lib/help/shown-help.ts";
import { suggestCommand } from "../lib/help/suggest-command.ts";
import { VERSION } from "@quorumbook/node-server/operations";

type Screen = NodeJS.WritableStream & { readonly columns?: number };

const ALL_MODULES = Object.keys(COMMAND_MODULES);
/** These need no command. */
const OWN_OPTIONS = ["-V", "--version", "-h", "--help"];

/**
 * The command line. Parsing rejects with a CommanderError for bad arguments, or with a command's own error.
 *
 * @param words the arguments that it will parse. It then has only the commands that they need, and otherwise all
 */
export async function createProgram(
  env: Readonly<Record<string, string | undefined>>,
  out: Screen,
  err: Screen,
  words?: readonly string[],
): Promise<Command> {
  const program = new Command("quorumbook")
    .version(VERSION, "-V, --version", "print the release")
    .enablePositionalOptions()
    .exitOverride()
    .configureOutput({
      writeOut: (text) => out.write(shownHelp(text, env, out)),
      writeErr: (text) => err.write(shownHelp(text, env, err)),
    })
    .configureHelp({ minWidthToWrap: 30 })
    .showHelpAfterError("(add --help for usage)");
  // main.ts runs these, and shows their help.
  for (const { name, description } of [...systemCommands, ...partCommands])
    program.command(name).description(description);
  const modules = words === undefined ? ALL_MODULES : modulesFor(words);
  if (modules.length > 0) {
    const [{ createShell }, { onDeskOf }] = await Promise.all([
      import("./shell.ts"),
      import("./desk/desk-command.ts"),
    ]);
    const shell = createShell(env, out, err);
    const tools = { program, shell, onDesk: onDeskOf(shell), out };
    for (const names of modules) await COMMAND_MODULES[names]!(tools);
  }
  program.helpInformation = () => overviewOf(program);
  // Commander's own `help` ignores a subcommand, and its suggestions leave them out.
  program
    .command("help [command...]", { hidden: true })
    .allowUnknownOption()
    .action((words: readonly string[]) => findCommand(program, words).help());
  program.on("command:*", ([word = ""]: readonly string[]) => refuseUnknown(program, word));
  return program;
}

/** The list of all commands needs every module, and so do the suggestions after a typo. */
function modulesFor([first, second]: readonly string[]): readonly string[] {
  if (first === undefined || OWN_OPTIONS.includes(first)) return [];
  const name = first === "help" ? second : first;
  const own = ALL_MODULES.filter((names) => names.split(" ").includes(name ?? ""));
  return own.length > 0 ? own : ALL_MODULES;
}

function findCommand(parent: Command, [word, ...rest]: readonly string[]): Command {
  if (word === undefined || word.startsWith("-") || parent.commands.length === 0) return parent;
  const found = parent.commands.find((one) => [one.name(), ...one.aliases()].includes(word));
  if (found !== undefined) return findCommand(found, rest);
  return parent.parent === null ? refuseUnknown(parent, word) : parent;
}

function refuseUnknown(program: Command, word: string): never {
  const known = [
    ...program.commands.flatMap((one) => [
      one.name(),
      ...one.commands.map((sub) => `${one.name()} ${sub.name()}`),
    ]),
    ...systemCommands.flatMap(({ name, subcommands = [] }) => subcommands.map((sub) => `${name} ${sub}`)),
  ];
  const message = `error: unknown command '${word}'\n${suggestCommand(word, known)}`;
  return program.error(message.trim(), { code: "commander.unknownCommand" });
}
