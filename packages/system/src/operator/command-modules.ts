// Which module declares which commands. A run loads only the one that it needs, because all together take half a second.
import type { Command } from "commander";
import type { OnDesk } from "./desk/desk-command.ts";
import type { Shell } from "./shell.ts";

interface Tools {
  readonly program: Command;
  readonly shell: Shell;
  readonly onDesk: OnDesk;
  readonly out: NodeJS.WritableStream;
}

/** By the names of their commands, which are separated by spaces. */
export const COMMAND_MODULES: Readonly<Record<string, (tools: Tools) => Promise<void>>> = {
  drill: async ({ program, shell }) =>
    (await import("./drill/drill-command.ts")).drillCommand(program, shell),
  "login logout": async ({ program, shell }) =>
    (await import("./accounts/login-commands.ts")).loginCommands(program, shell),
  "import fixtures markets suspend resume live late-bets real-start model control rename withdraw teams competitions team competition ratings score scores":
    async ({ program, shell }) =>
      (await import("./desk/fixture-commands.ts")).fixtureCommands(program, shell),
  "feed feeds": async ({ program, shell }) =>
    (await import("./feeds/feed-command.ts")).feedCommands(program, shell),
  game: async ({ program, onDesk }) =>
    (await import("./desk/game-commands.ts")).gameCommands(program, onDesk),
  approve: async ({ program, onDesk }) =>
    (await import("./desk/approve-command.ts")).approveCommand(program, onDesk),
  "customer bet": async ({ program, onDesk }) =>
    (await import("./desk/customer-commands.ts")).customerCommands(program, onDesk),
  multiple: async ({ program, onDesk }) =>
    (await import("./desk/multiple-commands.ts")).multipleCommands(program, onDesk),
  "verify-receipt": async ({ program, shell }) =>
    (await import("./offline/receipt-command.ts")).receiptCommand(program, shell),
  invite: async ({ program, onDesk }) =>
    (await import("./desk/invite-command.ts")).inviteCommand(program, onDesk),
  report: async ({ program, shell }) =>
    (await import("./report/report-command.ts")).reportCommand(program, shell),
  "close-month": async ({ program, onDesk, shell }) =>
    (await import("./report/close-month.ts")).closeMonthCommand(program, onDesk, shell),
  payment: async ({ program, onDesk }) =>
    (await import("./desk/payment-commands.ts")).paymentCommands(program, onDesk),
  reconcile: async ({ program, onDesk, shell }) =>
    (await import("./desk/reconcile-command.ts")).reconcileCommand(program, onDesk, shell),
  "results table points": async ({ program, onDesk }) =>
    (await import("./desk/result-commands.ts")).resultCommands(program, onDesk),
  rules: async ({ program, onDesk }) =>
    (await import("./desk/rules-commands.ts")).rulesCommands(program, onDesk),
  risk: async ({ program, onDesk }) => (await import("./desk/risk-command.ts")).riskCommand(program, onDesk),
  keys: async ({ program, onDesk }) => (await import("./desk/key-commands.ts")).keyCommands(program, onDesk),
  changes: async ({ program, shell, out }) =>
    (await import("./changes/changes-command.ts")).changesCommand(program, shell, out),
  "status ready leader raise-version snapshot": async ({ program, shell }) =>
    (await import("./online/cluster-commands.ts")).clusterCommands(program, shell),
  "check dismiss confirm-clock": async ({ program, shell }) =>
    (await import("./online/check-commands.ts")).checkCommands(program, shell),
  logs: async ({ program, shell }) => (await import("./logs-command.ts")).logsCommand(program, shell),
  "set-aside": async ({ program, shell }) =>
    (await import("./online/set-aside-command.ts")).setAsideCommand(program, shell),
  "freezes unfreeze": async ({ program, onDesk }) =>
    (await import("./desk/freeze-commands.ts")).freezeCommands(program, onDesk),
  guards: async ({ program, shell }) =>
    (await import("./desk/guards-command.ts")).guardsCommand(program, shell),
  "bug-report replay-bug": async ({ program, shell }) =>
    (await import("./bugs/bug-commands.ts")).bugCommands(program, shell),
  backup: async ({ program, shell }) =>
    (await import("./backup/backup-command.ts")).backupCommand(program, shell),
  "backup-key": async ({ program, shell }) =>
    (await import("./backup/backup-key.ts")).backupKeyCommand(program, shell),
  members: async ({ program, shell }) =>
    (await import("./online/members-commands.ts")).membersCommands(program, shell),
  archive: async ({ program, shell, onDesk }) =>
    (await import("./archive/archive-commands.ts")).archiveCommands(program, shell, onDesk),
  "verify restore books lift-mark lift-hold accept-store carry-over recover log": async ({
    program,
    shell,
  }) => (await import("./data-commands.ts")).dataCommands(program, shell),
  replay: async ({ program, shell }) =>
    (await import("./offline/replay-command.ts")).replayCommand(program, shell),
  "create-admin recreate-user accept-lost-accounts reset-link reset-passkeys disable enable create-key site-key rotate-keys":
    async ({ program, shell }) =>
      (await import("./accounts/account-commands.ts")).accountCommands(program, shell),
  "move-accounts": async ({ program, shell }) =>
    (await import("./accounts/move-command.ts")).moveAccountsCommand(program, shell),
};
