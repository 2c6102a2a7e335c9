// What all commands share: the cluster's address, paths and output.
import { resolve } from "node:path";
import type { Command } from "commander";
import { adviseOn } from "../data-folder/this-book.ts";
import { type Output, outputTo } from "./lib/output.ts";
import { readUrl } from "./lib/readers.ts";
import { Connection } from "./online/connection.ts";
import { credentialsFrom } from "./online/credentials.ts";
import { DEFAULT_URL, entryPointFrom } from "./online/entry-point.ts";
import { repairConnection } from "./online/repair-connection.ts";
import { withTypedCommands } from "../lib/typed-command.ts";

export interface Shell {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** A command that asks a running cluster. */
  online(command: Command, role?: "an operator" | "an admin"): Command;
  /** A command that examines or mends a running cluster. In the book's folder, it needs no login. */
  repair(command: Command): Command;
  /** A command that works on local files. */
  local(command: Command): Command;
  /** Resolves a path from the folder in which the user typed the command. */
  readonly readPath: (text: string) => string;
  /** The output and the cluster for a command's action. `output` adapts advised commands, so users' text goes to `verbatim`. */
  of(command: Command): { readonly output: Output; readonly verbatim: Output; readonly api: Connection };
}

export function createShell(
  env: Readonly<Record<string, string | undefined>>,
  out: NodeJS.WritableStream,
  progress: NodeJS.WritableStream,
): Shell {
  const local = (command: Command): Command => command.option("--json", "print JSON, one document per line");
  const chosen = new Map<Command, Connection>();
  const shell: Shell = {
    env,
    local,
    online: (command, role = "an operator") =>
      local(command)
        .option("--url <address>", `the gateway, or a node (default: ${DEFAULT_URL})`, readUrl)
        .addHelpText(
          "after",
          `\nTo sign in as ${role}, run quorumbook login, or set QUORUMBOOK_TOKEN, or QUORUMBOOK_USER and QUORUMBOOK_PASSWORD.\nWith the --url of a node, a password signs in at QUORUMBOOK_URL.`,
        ),
    repair: (command) =>
      shell
        .online(command)
        .addHelpText("after", "In the book's folder on a server, and without --url, it needs no login.")
        .hook("preAction", async () => {
          if (command.getOptionValue("url") !== undefined) return;
          const { api, output } = shell.of(command);
          chosen.set(command, await repairConnection(api, env, output.progress));
        }),
    readPath: (text) => resolve(callersFolder(env), text),
    of: (command) => {
      const { json, url } = command.opts<{ readonly json?: true; readonly url?: URL }>();
      if (url !== undefined) adviseOn({ ...env, QUORUMBOOK_URL: url.href.replace(/\/$/, "") });
      return {
        output: outputTo(out, progress, json === true, (text) => withTypedCommands(text, env)),
        verbatim: outputTo(out, progress, json === true),
        // Lazy, so that a bad QUORUMBOOK_URL does not stop local commands.
        get api() {
          // A password goes only to an address that the user has named.
          const entryPoint = env["QUORUMBOOK_URL"] ? entryPointFrom(env) : undefined;
          return (
            chosen.get(command) ??
            new Connection(url ?? entryPointFrom(env), credentialsFrom(env), entryPoint)
          );
        },
      };
    },
  };
  return shell;
}

/**
 * `npm run` changes to the project's folder. This does not change back, because the command's user may have no
 * permission to enter the caller's folder.
 */
function callersFolder(env: Readonly<Record<string, string | undefined>>): string {
  const isScript = env["npm_lifecycle_event"] === "quorumbook";
  return (isScript ? env["INIT_CWD"] : undefined) ?? "";
}
