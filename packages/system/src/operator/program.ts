import { Command } from "commander";
import { feedCommands } from "./feeds/feed-command.ts";
import { accountCommands } from "./accounts/account-commands.ts";
import { loginCommands } from "./accounts/login-commands.ts";
import { moveAccountsCommand } from "./accounts/move-command.ts";
import { archiveCommands } from "./archive/archive-commands.ts";
import { changesCommand } from "./changes/changes-command.ts";
import { approveCommand } from "./desk/approve-command.ts";
import { customerCommands } from "./desk/customer-commands.ts";
import { onDeskOf } from "./desk/desk-command.ts";
import { fixtureCommands } from "./desk/fixture-commands.ts";
import { gameCommands } from "./desk/game-commands.ts";
import { inviteCommand } from "./desk/invite-command.ts";
import { keyCommands } from "./desk/key-commands.ts";
import { multipleCommands } from "./desk/multiple-commands.ts";
import { paymentCommands } from "./desk/payment-commands.ts";
import { reconcileCommand } from "./desk/reconcile-command.ts";
import { resultCommands } from "./desk/result-commands.ts";
import { riskCommand } from "./desk/risk-command.ts";
import { rulesCommands } from "./desk/rules-commands.ts";
import { drillCommand } from "./drill/drill-command.ts";
import { dataCommands } from "./data-commands.ts";
import { receiptCommand } from "./offline/receipt-command.ts";
import { replayCommand } from "./offline/replay-command.ts";
import { checkCommands } from "./online/check-commands.ts";
import { clusterCommands } from "./online/cluster-commands.ts";
import { setAsideCommand } from "./online/set-aside-command.ts";
import { membersCommands } from "./online/members-commands.ts";
import { partCommands, systemCommands } from "../system-commands.ts";
import { closeMonthCommand } from "./report/close-month.ts";
import { reportCommand } from "./report/report-command.ts";
import { createShell } from "./shell.ts";
import { logsCommand } from "./logs-command.ts";
import { overviewOf } from "../lib/help/overview.ts";
import { shownHelp } from "../lib/help/shown-help.ts";
import { suggestCommand } from "../lib/help/suggest-command.ts";
import { VERSION } from "@quorumbook/node-server/operations";
import { backupCommand } from "./backup/backup-command.ts";
import { backupKeyCommand } from "./backup/backup-key.ts";
import { bugCommands } from "./bugs/bug-commands.ts";
import { freezeCommands } from "./desk/freeze-commands.ts";
import { guardsCommand } from "./desk/guards-command.ts";

type Screen = NodeJS.WritableStream & { readonly columns?: number };

/** The whole command line. Parsing rejects with a CommanderError for bad arguments, or with a command's own error. */
export function createProgram(
  env: Readonly<Record<string, string | undefined>>,
  out: Screen,
  err: Screen,
): Command {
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
  const shell = createShell(env, out, err);
  const onDesk = onDeskOf(shell);
  drillCommand(program, shell);
  loginCommands(program, shell);
  fixtureCommands(program, shell);
  feedCommands(program, shell);
  gameCommands(program, onDesk);
  approveCommand(program, onDesk);
  customerCommands(program, onDesk);
  multipleCommands(program, onDesk);
  receiptCommand(program, shell);
  inviteCommand(program, onDesk);
  reportCommand(program, shell);
  closeMonthCommand(program, onDesk, shell);
  paymentCommands(program, onDesk);
  reconcileCommand(program, onDesk, shell);
  resultCommands(program, onDesk);
  rulesCommands(program, onDesk);
  riskCommand(program, onDesk);
  keyCommands(program, onDesk);
  changesCommand(program, shell, out);
  clusterCommands(program, shell);
  checkCommands(program, shell);
  logsCommand(program, shell);
  setAsideCommand(program, shell);
  freezeCommands(program, onDesk);
  guardsCommand(program, shell);
  bugCommands(program, shell);
  backupCommand(program, shell);
  backupKeyCommand(program, shell);
  membersCommands(program, shell);
  archiveCommands(program, shell, onDesk);
  dataCommands(program, shell);
  replayCommand(program, shell);
  accountCommands(program, shell);
  moveAccountsCommand(program, shell);
  program.helpInformation = () => overviewOf(program);
  // Commander's own `help` ignores a subcommand, and its suggestions leave them out.
  program
    .command("help [command...]", { hidden: true })
    .allowUnknownOption()
    .action((words: readonly string[]) => findCommand(program, words).help());
  program.on("command:*", ([word = ""]: readonly string[]) => refuseUnknown(program, word));
  return program;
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
