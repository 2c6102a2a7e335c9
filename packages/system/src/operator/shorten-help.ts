// `quorumbook --help` describes the commands that a newcomer needs, and `quorumbook help` describes all.
import type { Command, HelpContext } from "commander";

/** They stand in the order in which the owner of a new book needs them. */
const FIRST_COMMANDS = {
  demo: "watch a simulated Saturday in a temporary book",
  init: "set up your own book by answering a few questions",
  start: "run the book and its web page",
  login: "sign in, so that you can use the commands below",
  invite: "make a link with which people can join",
  import: "add fixtures and their odds from a file",
  fixtures: "list the fixtures",
  score: "enter a result, which settles its bets",
  check: "see whether anything needs your attention",
  backup: "save the book to a file",
};
const COLUMNS = 80;

export function shortenHelp(program: Command): void {
  const fullHelp = program.helpInformation.bind(program);
  program.helpInformation = (context?: HelpContext) =>
    program.args[0] === "help" ? fullHelp(context) : shortHelp(program);
}

function shortHelp(program: Command): string {
  // Every name still appears, because a script may search the help to learn whether this release has a command.
  const others = program.commands
    .map((command) => command.name())
    .filter((name) => !(name in FIRST_COMMANDS));
  return [
    `Usage: quorumbook ${program.usage()}`,
    "",
    "Begin with these commands:",
    ...Object.entries(FIRST_COMMANDS).map(([name, purpose]) => `  ${name.padEnd(10)}${purpose}`),
    "",
    "To see more:",
    "  quorumbook help            describe all commands, grouped by task",
    "  quorumbook COMMAND --help  show the options of one command",
    "  quorumbook --version       print the release",
    "",
    program.createHelp().boxWrap(`Other commands: ${others.toSorted().join(", ")}`, COLUMNS),
    "",
  ].join("\n");
}
