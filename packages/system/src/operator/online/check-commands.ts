import {
  describeList,
  type Finding,
  type Item,
  minuteOf,
  NO_ACCOUNTS,
  NOTHING_CHECKED,
  sentItems,
} from "@quorumbook/server-kit";
import type { Command } from "commander";
import { CommandError } from "../../lib/command-error.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import type { Shell } from "../shell.ts";
import type { Connection } from "./connection.ts";
import { dismissCommand } from "./dismiss-command.ts";
import { OWN_NODE_SILENT, runsHere, whySilent, withLoadingNodes } from "./why-silent.ts";

interface Check {
  readonly isWell: boolean;
  readonly findings: readonly Finding[];
  readonly items: readonly Item[];
}

/** From outside, a dead auth-server and a dead database look alike. */
const NO_LOGIN: Item = {
  ...NO_ACCOUNTS,
  text: "auth-server does not respond, so nothing else was checked.",
  remedy: "Make sure that its database runs. In the book's folder on a server, quorumbook check says more.",
};

const HELP = `
An API key with the scope read is enough. The report also has what could not be checked, the daily work, notes and advice.
Those leave the exit code at 0. It is 1 for these problems:

  members      There is no leader, a node is unreachable or 10 s behind, or two nodes have different books.
               A node cannot apply an entry, and waits for a decision.
               A machine does not serve the page, or would refuse a write to the book.
  disk         A node or auth-server has less than 1 GiB free. Nodes refuse bets at 64 MiB.
               A node's disk fails a test write, or takes more than 4 s for it.
               No node has a file of the archive.
  clock        A clock has jumped or is more than a second off, or the book's time is ahead.
  backup       It fails, is two minutes old or is not set on all nodes, or another book has replaced this one.
               A book without a continuous backup gets only a note, and one on its own disk gets advice.
  payments     Withdrawals wait after a restore, or because the node cannot read the backup storage.
               A book with real money and without a second admin gets only a note.
  accounts     auth-server or its database does not respond, or it lacks customers of the book.
               The database rejects writes. The mail server rejects the sender, or mail to three recipients in a row.
               Every machine is checked.
  certificate  That of a node, its authority or QUORUMBOOK_ORIGIN expires within 14 days, and within a sixth of its lifetime.
               A machine's own Caddy has none.
  feeds        A feed fails, or is five minutes late with its report.
  keys         A staff API key that is in use expires within 14 days.
  settings     The name of a setting is misspelt.`;

export function checkCommands(program: Command, shell: Shell): void {
  const report = (command: Command, check: Check): void => {
    shell.of(command).output.answer(check, describeList(check.items));
    if (!check.isWell) throw new CommandError("something needs an operator");
  };

  shell
    .repair(program.command("check").description("report problems, and how to fix them"))
    .addHelpText("after", HELP)
    .action(async (_, command) => {
      const { api } = shell.of(command);
      const check = await checkOf(api, shell.env);
      // Only the user who runs the book may ask its launcher.
      const items = check.isWell
        ? undefined
        : await withLoadingNodes(check.items, api.url, shell.env).catch(() => undefined);
      report(command, { ...check, ...(items && sentItems(items)) });
    });

  dismissCommand(program, shell);

  shell
    .repair(
      program
        .command("confirm-clock")
        .description("after a node's clock has jumped: confirm that this computer's time is correct")
        .option("--yes", "do it; the book's time never goes back"),
    )
    .action(async (options: { readonly yes?: true }, command) => {
      if (options.yes !== true)
        throw new CommandError(
          `this computer shows ${minuteOf(Date.now())}. The book's time never goes back, so compare that with your watch. If it is right, run ${typedCommand("confirm-clock --yes")}`,
        );
      const { api } = shell.of(command);
      const now = new Date().toISOString();
      report(
        command,
        await api.ask((commands) => commands.call("POST /api/cluster/clock", { body: { now } })),
      );
    });
}

/** The faults that keep a node from telling are findings too. Any other failure is the caller's own. */
async function checkOf(api: Connection, env: Shell["env"]): Promise<Check> {
  try {
    return await api.ask((commands) => commands.call("GET /api/cluster/check", { query: {} }));
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    const [hasNode, hasAccounts] = await Promise.all(
      ["/api/cluster", "/api/auth/site"].map((path) =>
        api.fetch(path, {}).then(
          ({ status }) => status < 500,
          () => false,
        ),
      ),
    );
    // Where no node answers, the way to auth-server may be all that it lacks.
    if (!hasNode) return stoppedBy(whySilent(api.url, env));
    if (!hasAccounts) return stoppedBy(NO_LOGIN);
    if (api.isGuest && runsHere(api.url, env)) return stoppedBy(OWN_NODE_SILENT);
    throw error;
  }
}

function stoppedBy(fault: Item): Check {
  return { isWell: false, ...sentItems([fault, NOTHING_CHECKED]) };
}
