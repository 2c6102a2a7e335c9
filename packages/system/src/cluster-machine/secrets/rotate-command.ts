// `quorumbook rotate-secrets`: replaces every secret that the book has made.
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { listAccess, readStoreConfig } from "@quorumbook/auth-server";
import { minuteOf, recordIn } from "@quorumbook/server-kit";
import { ClusterValues, type View } from "../shared-values/cluster-values.ts";
import { readMachine } from "../join/machine.ts";
import { GRACE_MS } from "../join/renewal.ts";
import { ControlClient } from "../../control/control-client.ts";
import { isTrialFolder } from "../../data-folder/data-folder.ts";
import { readDataDir } from "../../config/settings.ts";
import { asTrial } from "../../config/trial.ts";
import { CommandError } from "../../lib/command-error.ts";
import { exitCodes } from "../../lib/exit-codes.ts";
import { ownCommand, parseOptions } from "../../lib/options.ts";
import { table } from "../../lib/table.ts";
import { typedCommand } from "../../lib/typed-command.ts";
import { until } from "../../lib/until.ts";
import { removeStolen } from "./remove-stolen.ts";
import { rotate } from "./rotate.ts";
import { secretsIn } from "./secrets.ts";

const command = () =>
  ownCommand("rotate-secrets")
    .description(
      "Replaces the certificates, keys and secrets that the book has made, while it runs. Run it in the book's folder, on any member.",
    )
    .option(
      "--stolen <name>",
      "first remove this machine, named by its id or IP address; then revoke the old signing keys and staff's sessions at once, and list all staff and API keys. Close the database to it beforehand",
    )
    .option(
      "--log-out",
      "revoke the old signing keys and everybody's sessions at once, and print the same list",
    )
    .addHelpText(
      "after",
      `
Without an option, nobody is logged out. A machine that is down gets the new secrets when it returns.
If the command is interrupted, run it again.`,
    );

/** An idle book must be silent for two minutes before it counts as dead. */
const TAKEOVER_MS = 180_000;
/** A planted name must not move the cursor, and hide its own line. */
const CONTROL_CHARACTERS = /[^\P{C}\n]/gu;

/** @returns the exit code */
export async function rotateCommand(
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  write: (text: string) => unknown,
): Promise<number> {
  const options = parseOptions(command(), argv, write);
  if (options === undefined) return exitCodes.ok;
  // Only the last one would count, and the others would get the new secrets.
  if (argv.filter((word) => word.startsWith("--stolen")).length > 1)
    throw new CommandError("--stolen names one machine. Run the command once for each");
  const say = (line: string): void => void write(`${line}\n`);
  const [dataDir, stolen] = [readDataDir(env), options.get("stolen")?.trim()];
  if (stolen !== undefined && readMachine(dataDir) === undefined)
    throw new CommandError(
      `${dataDir} belongs to no cluster, so there is no machine to remove. See docs/security/secrets.md`,
    );
  const cluster = ClusterValues.at(dataDir);
  if (stolen !== undefined) await removeStolen(cluster, stolen, say);
  await untilTakenOver(cluster, say);
  const logsOut = options.has("log-out") ? "all" : stolen === undefined ? undefined : "staff";
  const running = await ControlClient.find(dataDir)?.ownSettings();
  const revision = await rotate(cluster, { receiptKeyPath: running?.["QUORUMBOOK_RECEIPT_KEY"], logsOut });
  say("The new secrets are in the log, encrypted for each member.");
  for (const id of await cluster.untilTaken(revision, say))
    say(`${id} is down, and gets them when it returns`);
  // Until its old connections have ended, a thief could still add to what the lists below show.
  const [hasAccountsFollowed] = await Promise.all([
    untilAccountsFollow(cluster),
    sleep(stolen === undefined ? 0 : GRACE_MS),
  ]);
  const view = await cluster.require();
  if (stolen !== undefined) say(machinesToReview(view));
  for (const line of passwordsToChange(view)) say(line);
  if (!hasAccountsFollowed)
    throw new CommandError(
      "the old signing keys and sessions still work, because auth-server is unreachable. They are replaced once it is back",
    );
  if (logsOut === undefined) {
    say(
      "All secrets are replaced. The old signing key expires after its last token, so nobody is logged out.",
    );
    return exitCodes.ok;
  }
  say(
    `All secrets are replaced. The old signing keys are revoked, and ${logsOut === "all" ? "everybody" : "staff"} must log in again.`,
  );
  say(
    await accessToReview(env).catch(
      ({ message }: Error) => `Staff and API keys cannot be listed: ${message}`,
    ),
  );
  return exitCodes.ok;
}

/** A book that was just recovered still needs its present key. If the time runs out, `rotate` says why. */
async function untilTakenOver(cluster: ClusterValues, say: (line: string) => void): Promise<void> {
  const isOver = async (): Promise<boolean> => (await cluster.require()).isTakingOver !== true;
  if (await isOver()) return;
  say("waiting until this book has taken over the address of its backup, which can take two minutes");
  await until(isOver, TAKEOVER_MS, cluster.pace.lookMs);
}

async function untilAccountsFollow(cluster: ClusterValues): Promise<boolean> {
  const generation = secretsIn((await cluster.require()).values)?.accounts.generation ?? 0;
  const haveFollowed = async (): Promise<boolean> => {
    const members = (await cluster.look())?.members.filter(({ isReachable }) => isReachable) ?? [];
    const reached = members.flatMap(({ report }) => report?.facts["accounts"] ?? []);
    return reached.length > 0 && reached.every((one) => Number(one) >= generation);
  };
  return (await until(haveFollowed, cluster.pace.patienceMs, cluster.pace.lookMs)) === true;
}

/** Any member can let a machine join, so the stolen one may have done that. */
function machinesToReview({ members }: View): string {
  return [
    "\nThese machines get the new secrets. If one of them is not yours, run this command for it too, before you change a password:",
    ...members.map(({ id, address }) => `  ${id} at ${address}`),
  ]
    .join("\n")
    .replaceAll(CONTROL_CHARACTERS, "?");
}

function passwordsToChange({ records, members }: View): string[] {
  const known = Object.entries(recordIn(records, "leaked") ?? {}).filter(([name, leaks]) =>
    leaks.some(({ digest }) => members.some(({ report }) => report?.passwords?.[name] === digest)),
  );
  if (known.length === 0) return [];
  return [
    "\nA removed machine knows these passwords, which only you can change. Get new ones, set them, and revoke the old ones:",
    ...known.map(([name]) => `  ${typedCommand(`settings set ${name}`)}`),
    "",
  ];
}

async function accessToReview(env: NodeJS.ProcessEnv): Promise<string> {
  const dataDir = readDataDir(env);
  const { nodeId, accountsAt = nodeId } = readMachine(dataDir) ?? {};
  if (accountsAt !== nodeId && !env["DATABASE_URL"])
    throw new CommandError(`the accounts are on the machine of ${accountsAt}. Run this command again there`);
  const own = isTrialFolder(dataDir) ? asTrial(env) : env;
  const { staff, keys } = await listAccess(
    readStoreConfig({ ...own, QUORUMBOOK_AUTH_DATA: join(dataDir, "auth") }),
  );
  const staffRows = staff.map(({ username, role, createdAt }) => [username, role, minuteOf(createdAt)]);
  const keyRows = keys.map((key) => [
    String(key.id),
    key.name,
    key.scope,
    key.username,
    minuteOf(key.createdAt),
  ]);
  const text = [
    `\nReview who can act for the house. ${typedCommand("disable NAME")} disables an account and revokes its API keys.`,
    table([["staff", "role", "created"], ...staffRows]),
    keys.length === 0
      ? "There are no API keys."
      : table([["key", "name", "scope", "account", "created"], ...keyRows]),
  ];
  return text.join("\n\n").replaceAll(CONTROL_CHARACTERS, "?");
}
