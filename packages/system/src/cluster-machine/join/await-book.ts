// What `quorumbook start` does with a container's empty disk. From here, a new cluster looks the same as one that is out of
// reach, so it never begins a book: it waits until a member admits it, or an operator runs `init`.
//
// If the first pod began a book by itself, a disk that is lost during a partition would start a second one.
import { existsSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { createBackupKey } from "@quorumbook/server-kit";
import { ENV_FILE, loadEnvFile, warningsOnNames } from "../../config/env-file.ts";
import { ADDRESS, type Placement } from "../../config/placement.ts";
import { readSettings } from "../../config/settings.ts";
import { readMarker } from "../../data-folder/data-folder.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { isAlone } from "./alone.ts";
import { askAsListed, membersAmong } from "./ask-as-listed.ts";
import { readMachine } from "./machine.ts";

const ASK_EVERY_MS = 1_000;

/**
 * Returns once the folder is that of a member, or the signal has come. `env` then has the new file's settings too.
 *
 * @throws CommandError if the folder is another machine's, or cannot take a book
 */
export async function awaitBook(
  placement: Placement,
  env: NodeJS.ProcessEnv,
  say: (line: string) => void,
  signal: AbortSignal,
): Promise<void> {
  const { dataDir, port } = readSettings(env);
  const ownMachine = () => readMarker(dataDir) && readMachine(dataDir);
  const machine = ownMachine();
  if (machine?.host === placement.host) return;
  if (machine !== undefined)
    throw new CommandError(
      `${ADDRESS} is ${placement.host}, but ${dataDir} belongs to ${machine.host}. Mount this machine's own disk, or give that member the new address with: ${typedCommand("init")}`,
      exitCodes.config,
    );
  // A misspelt name may be the reason for the wait.
  for (const warning of warningsOnNames(env)) say(warning);
  const lastSaid = new Map<string, string>();
  const sayOnce = (about: string, line: string): void => {
    if (line !== lastSaid.get(about)) say(line);
    lastSaid.set(about, line);
  };
  const hasBook = readMarker(dataDir) !== undefined;
  while (!signal.aborted && ownMachine() === undefined) {
    const members = hasBook ? [] : await membersAmong(placement.others, port);
    if (members.length === 0) sayOnce(dataDir, `waiting: ${whyWaiting(placement, dataDir, hasBook)}`);
    for (const member of members)
      if (!signal.aborted && readMarker(dataDir) === undefined)
        sayOnce(member, await joinThrough(member, placement, env));
    await sleep(ASK_EVERY_MS, undefined, { signal }).catch(() => undefined);
  }
  loadEnvFile(env);
}

function whyWaiting(placement: Placement, dataDir: string, hasBook: boolean): string {
  const { others, founder } = placement;
  const init = typedCommand("init");
  if (hasBook)
    return `the book in ${dataDir} has not run in a container yet. To keep it and start it, run: ${init}`;
  const elsewhere = others.length === 0 ? "" : `, and no member responds at ${others.join(" or ")}`;
  const ifLost = isAlone(placement)
    ? `\n  To bring a lost book back from its backup, run: ${typedCommand("recover")}`
    : "";
  return `${dataDir} has no book${elsewhere}. Only if there has never been one, create it${founder ? ` at ${founder}` : ""} with: ${init}${ifLost}`;
}

/** Returns what to tell the operator. */
async function joinThrough(
  member: string,
  { host, secret }: Placement,
  env: NodeJS.ProcessEnv,
): Promise<string> {
  const { dataDir, port } = readSettings(env);
  const { createAuthority } = await import("./certificates.ts");
  const { claimFolder, storeGrant } = await import("./store-grant.ts");
  claimFolder(ENV_FILE, dataDir);
  const [own, memberKey] = await Promise.all([createAuthority(), createBackupKey()]);
  const answer = await askAsListed(member, { host, secret, port, own, memberKey: memberKey.publicKey }).catch(
    (error: unknown) => {
      if (error instanceof CommandError) return error;
      throw error;
    },
  );
  if (answer instanceof CommandError) return `cannot join through ${member} yet: ${answer.message}`;
  const { grant, nodeId } = answer;
  // After an interrupted join, `env` also has the settings of the file that is replaced now.
  const lasting = existsSync(ENV_FILE) ? {} : env;
  await storeGrant(grant, { nodeId, host, port, memberKey, lasting }, env, ENV_FILE);
  return `this machine has joined as ${nodeId}${grant.replaces === undefined ? "" : `, in place of ${grant.replaces}`}`;
}
