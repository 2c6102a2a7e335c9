// What a command does when its output cannot be written, as after `| head`, or on a full disk.
import { exitCodes } from "./exit-codes.ts";

/**
 * - `finish`: it does all its work, and keeps its exit code. This is safe for every command, so it is the default.
 * - `listing`: it has no other work than its output, so it ends at once, and quietly if the reader has gone.
 * - `secret`: its output is the only copy of a new secret, so it fails.
 */
export type OutputKind = "finish" | "listing" | "secret";

/** Each command that is not named here has the kind `finish`. */
export const OUTPUT_KINDS: Readonly<Record<Exclude<OutputKind, "finish">, readonly string[]>> = {
  listing: [
    "archive list",
    "books",
    "changes",
    "competitions",
    "customer bets",
    "customer find",
    "customer refused",
    "customer statement",
    "fixtures",
    "game bets",
    "game list",
    "keys list",
    "log",
    "logs",
    "markets",
    "multiple list",
    "payment list",
    "points",
    "report",
    "results",
    "table",
    "teams",
  ],
  secret: [
    "create-admin",
    "create-key",
    "host-link",
    "invite",
    "join-token",
    "keys create",
    "recreate-user",
    "reset-link",
    "site-key",
  ],
};

export function outputKindOf(command: string, env: NodeJS.ProcessEnv): OutputKind {
  // The caller has chosen that password, and it is not printed.
  if (command === "create-admin" && env["QUORUMBOOK_PASSWORD"]) return "finish";
  if (OUTPUT_KINDS.secret.includes(command)) return "secret";
  return OUTPUT_KINDS.listing.includes(command) ? "listing" : "finish";
}

/** @param kind is asked at the first failure, by when the command line has been parsed */
export function watchOutput(kind: () => OutputKind): void {
  // After `> log 2>&1` on a full disk, the warning below fails too, and that must not end the command.
  process.stderr.on("error", () => undefined);
  let hasFailed = false;
  process.stdout.on("error", ({ code, message }: NodeJS.ErrnoException) => {
    if (hasFailed) return;
    hasFailed = true;
    const isFailure = code !== "EPIPE" || kind() === "secret";
    if (isFailure) {
      const lost =
        kind() === "secret" ? ". The new secret exists, but nobody has it. Revoke or replace it" : "";
      process.stderr.write(`quorumbook: the output could not be written: ${message}${lost}\n`);
      // The command sets its own exit code later.
      process.once("exit", () => (process.exitCode ||= exitCodes.failed));
    }
    if (kind() === "listing") process.exit();
  });
}
