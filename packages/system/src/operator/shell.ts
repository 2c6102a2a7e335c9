// What every command has in common: where it asks, how it answers.
import { resolve } from "node:path";
import type { Command } from "commander";
import { type Output, outputTo } from "./lib/output.ts";
import { readUrl } from "./lib/readers.ts";
import { ClusterApi } from "./online/api.ts";
import { credentialsFrom } from "./online/credentials.ts";
import { ENTRY_POINT, entryPointFrom } from "./online/entry-point.ts";

export interface Shell {
  readonly env: Readonly<Record<string, string | undefined>>;
  /** A command that asks a running cluster. */
  online(command: Command, role?: "an operator" | "an admin"): Command;
  /** A command on what lies on this machine. */
  local(command: Command): Command;
  /** Reads a path as it is meant: from where whoever types it stands. */
  readonly readPath: (text: string) => string;
  /** For a command's action: its answers, and the cluster that it asks. */
  of(command: Command): { readonly output: Output; readonly api: ClusterApi };
}

export function createShell(
  env: Readonly<Record<string, string | undefined>>,
  out: NodeJS.WritableStream,
  progress: NodeJS.WritableStream,
): Shell {
  const local = (command: Command): Command =>
    command.option("--json", "answer as JSON, one document a line");
  return {
    env,
    local,
    online: (command, role = "an operator") =>
      local(command)
        .option(
          "--url <address>",
          `the entry point, or a node (default: QUORUMBOOK_URL, or ${ENTRY_POINT})`,
          readUrl,
        )
        .addHelpText(
          "after",
          `\nTo sign in as ${role}, set QUORUMBOOK_TOKEN, or QUORUMBOOK_USER and QUORUMBOOK_PASSWORD.`,
        ),
    readPath: (text) => resolve(callersFolder(env), text),
    of: (command) => {
      const { json, url } = command.opts<{ readonly json?: true; readonly url?: URL }>();
      return {
        output: outputTo(out, progress, json === true),
        // Made for who asks a cluster: for anybody else it does not matter whether its address is one.
        get api() {
          return new ClusterApi(url ?? entryPointFrom(env), credentialsFrom(env));
        },
      };
    },
  };
}

/**
 * As a script of the project this runs in the project's folder, from wherever npm was called. Paths are not left to a change
 * of folder: the caller's may be closed to the user that a command runs as.
 */
function callersFolder(env: Readonly<Record<string, string | undefined>>): string {
  const isScript = env["npm_lifecycle_event"] === "quorumbook";
  return (isScript ? env["INIT_CWD"] : undefined) ?? "";
}
