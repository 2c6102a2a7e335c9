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
import { dataCommands } from "./data-commands.ts";
import { receiptCommand } from "./offline/receipt-command.ts";
import { replayCommand } from "./offline/replay-command.ts";
import { checkCommands } from "./online/check-commands.ts";
import { clusterCommands } from "./online/cluster-commands.ts";
import { setAsideCommand } from "./online/set-aside-command.ts";
import { membersCommands } from "./online/members-commands.ts";
import { partCommands, type SystemCommand, systemCommands } from "../system-commands.ts";
import { closeMonthCommand } from "./report/close-month.ts";
import { reportCommand } from "./report/report-command.ts";
import { createShell } from "./shell.ts";
import { logsCommand } from "./logs-command.ts";
import { shortenHelp } from "./shorten-help.ts";
import { VERSION } from "@quorumbook/node-server/operations";
import { backupCommand } from "./backup/backup-command.ts";
import { backupKeyCommand } from "./backup/backup-key.ts";
import { bugCommands } from "./bugs/bug-commands.ts";
import { freezeCommands } from "./desk/freeze-commands.ts";
import { guardsCommand } from "./desk/guards-command.ts";

/** The whole command line. Parsing rejects with a CommanderError for bad arguments, or with a command's own error. */
export function createProgram(
  env: Readonly<Record<string, string | undefined>>,
  out: NodeJS.WritableStream,
  err: NodeJS.WritableStream,
): Command {
  const program = new Command("quorumbook")
    .description(
      "Runs Quorumbook and its match days, operates a cluster, and reads the data of stopped nodes.",
    )
    .version(VERSION, "-V, --version", "print the release")
    .enablePositionalOptions()
    .exitOverride()
    .configureOutput({ writeOut: (text) => out.write(text), writeErr: (text) => err.write(text) })
    .showHelpAfterError("(add --help for usage)");
  program.commandsGroup("Run the whole system on this machine:");
  listed(program, systemCommands);
  const shell = createShell(env, out, err);
  const onDesk = onDeskOf(shell);
  program.commandsGroup("Sign in to a running book:");
  loginCommands(program, shell);
  program.commandsGroup("Run a match day:");
  fixtureCommands(program, shell);
  feedCommands(program, shell);
  gameCommands(program, onDesk);
  approveCommand(program, onDesk);
  program.commandsGroup("Support customers and keep the books:");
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
  program.commandsGroup("Operate a running cluster:");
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
  program.commandsGroup("Read, verify and restore the data of a stopped node:");
  dataCommands(program, shell);
  replayCommand(program, shell);
  program.commandsGroup("Manage accounts and keys, where auth-server runs:");
  accountCommands(program, shell);
  moveAccountsCommand(program, shell);
  program.commandsGroup("Run one part of a system, with settings from the environment:");
  listed(program, partCommands);
  shortenHelp(program);
  return program;
}

/** Lists commands that parse their own arguments. main.ts runs them. */
function listed(program: Command, commands: readonly SystemCommand[]): void {
  for (const { name, usage, description } of commands)
    program.command(name).usage(usage).description(description);
}
