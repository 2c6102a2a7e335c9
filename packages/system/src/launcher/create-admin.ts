import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { CommandError } from "../lib/command-error.ts";

export interface AdminCredentials {
  readonly username: string;
  readonly password: string;
}

/** The Node arguments and environment for running auth-server's commands. */
export interface AuthCommand {
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
}

const CREATE_MS = 30_000;

/** Creates an admin account with auth-server's command, while the server runs. */
export async function createAdmin({ args, env }: AuthCommand, username: string): Promise<AdminCredentials> {
  const child = spawn(process.execPath, [...args, "create-admin", "--username", username, "--json"], {
    env: { ...env },
    stdio: ["ignore", "pipe", "pipe"],
    timeout: CREATE_MS,
    // Its own process group, so that Ctrl-C cannot stop it before it prints the password.
    detached: true,
  });
  const [made, complaint, [code, signal]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "close") as Promise<[number | null, string | null]>,
  ]);
  if (code === 0) return JSON.parse(made) as AdminCredentials;
  throw new CommandError(
    `could not create the admin ${username}: ${complaint.trim() || (signal ?? `exit code ${code}`)}`,
  );
}
