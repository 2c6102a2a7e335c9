// `quorumbook --help` describes the commands that a newcomer needs, and `quorumbook help` describes all.
import type { Command } from "commander";
import { COMMAND_GROUPS, COMMAND_NAMES } from "../command-groups.ts";
import { fitHelp } from "./fit-help.ts";

const FIRST_COMMANDS = {
  demo: "watch a simulated Saturday in a temporary book",
  drill: "kill nodes under load, and check that no bet is lost",
  init: "set up your own book by answering a few questions",
  start: "run the book and its web page",
  login: "sign in, so that you can run games from this terminal",
  game: "open, list and settle games",
  cluster: "list the nodes, and kill, pause or restart them",
  status: "show the leader, and how many nodes may fail",
  logs: "show what the servers have logged",
  check: "see whether anything needs your attention",
};

const INTRODUCTION = `Usage: quorumbook [options] [command]

Quorumbook is a bookmaker that you host yourself. Its nodes replicate every bet
with Raft, so you can kill one and lose nothing.`;

const EXAMPLES = `Examples:
  quorumbook start
  quorumbook game open "Will it rain?" Yes No
  quorumbook cluster kill leader`;

const MORE = `To see more:
  quorumbook help            describe all commands
  quorumbook COMMAND --help  show the options of one command
  quorumbook --version       print the release`;

const COLUMNS = 80;

export function overviewOf(program: Command): string {
  const sections = program.args[0] === "help" ? allCommands(program) : firstCommands();
  return fitHelp(`${[INTRODUCTION, ...sections, MORE].join("\n\n")}\n`, COLUMNS);
}

function firstCommands(): string[] {
  const first = Object.entries(FIRST_COMMANDS).map(([name, purpose]) => `  ${name.padEnd(9)}${purpose}`);
  // Every name appears, because a script may search the help to learn whether this release has a command.
  const others = [...COMMAND_GROUPS].map(([heading, names]) => `${heading}:\n    ${names.join(", ")}`);
  return [EXAMPLES, ["Begin with these commands:", ...first].join("\n"), others.join("\n")];
}

function allCommands(program: Command): string[] {
  const width = Math.max(...COMMAND_NAMES.map((name) => name.length));
  return groupedCommands(program).map(([heading, commands]) =>
    [`${heading}:`, ...commands.map((one) => `  ${one.name().padEnd(width)}  ${one.description()}`)].join(
      "\n",
    ),
  );
}

export function groupedCommands({ commands }: Command): [heading: string, commands: Command[]][] {
  return [...COMMAND_GROUPS].map(([heading, names]) => [
    heading,
    names.flatMap((name) => commands.filter((command) => command.name() === name)),
  ]);
}
