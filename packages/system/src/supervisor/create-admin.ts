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
export async function createAdmin(command: AuthCommand, username: string): Promise<AdminCredentials> {
  const words = ["create-admin", "--username", username, "--json"];
  return JSON.parse(await create(command, words, `the admin ${username}`)) as AdminCredentials;
}

/** @returns the key, or "" if the user database has had one */
export async function createSiteKey(command: AuthCommand): Promise<string> {
  return (await create(command, ["first-site-key"], "the site's API key")).trim();
}

async function create({ args, env }: AuthCommand, words: readonly string[], what: string): Promise<string> {
  const child = spawn(process.execPath, [...args, ...words], {
    env: { ...env },
    stdio: ["ignore", "pipe", "pipe"],
    timeout: CREATE_MS,
    // Its own process group, so that Ctrl-C cannot stop it before it prints the password.
    detached: true,
    windowsHide: true,
  });
  const [made, complaint, [code, signal]] = await Promise.all([
    text(child.stdout),
    text(child.stderr),
    once(child, "close") as Promise<[number | null, string | null]>,
  ]);
  if (code === 0) return made;
  throw new CommandError(`could not create ${what}: ${complaint.trim() || (signal ?? `exit code ${code}`)}`);
}
