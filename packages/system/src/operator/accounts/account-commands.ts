import { existsSync } from "node:fs";
import { join } from "node:path";
import { type Command, Option } from "commander";
import {
  acceptLostAccounts,
  createAdmin,
  makeKey,
  makeResetLink,
  makeSiteKey,
  readStoreConfig,
  recreateUser,
  replaceKeysNow,
  ROTATION_LEAD,
  rotateKeys,
  describeRotation,
  resetPasskeys,
  SCOPES,
  invitationsUsedBy,
  setDisabled,
} from "@quorumbook/auth-server";
import { readMachine } from "../../cluster-machine/join/machine.ts";
import { CommandError } from "../../lib/command-error.ts";
import { isTrialFolder } from "../../data-folder/data-folder.ts";
import { parseDomain } from "../../config/domain.ts";
import { isSite } from "../../config/plain-start.ts";
import { DEFAULT_PORT, readDataDir } from "../../config/settings.ts";
import { asTrial } from "../../config/trial.ts";
import { networkOrigins } from "../../start/outside.ts";
import { readCount } from "../lib/readers.ts";
import type { Shell } from "../shell.ts";
import { isCutOff } from "./is-cut-off.ts";

const WHERE =
  "\nRuns where auth-server runs, with its QUORUMBOOK_AUTH_DATA and DATABASE_URL, or in the folder of quorumbook start. The server may run meanwhile.";

const STAFF = ["admin", "operator", "trader", "support", "cashier"] as const;

interface KeyOptions {
  readonly scope: (typeof SCOPES)[number];
  readonly admin: string;
  readonly days: number;
}

export function accountCommands(program: Command, shell: Shell): void {
  shell
    .local(
      program
        .command("create-admin")
        .description("create an admin with a random password, printed once")
        .argument("<name>", "3 to 32 of A-Z a-z 0-9 . _ -")
        .addOption(new Option("--role <role>", "create other staff").choices(STAFF).default("admin"))
        .addHelpText("after", `${WHERE} QUORUMBOOK_PASSWORD, where set, is the password.`),
    )
    .action(async (name: string, { role }: { readonly role: (typeof STAFF)[number] }, command) => {
      const { output } = shell.of(command);
      const given = shell.env["QUORUMBOOK_PASSWORD"] || undefined;
      const made = await createAdmin({ ...storeOf(shell), role }, name, given);
      const words =
        given === undefined ? `made ${made.username}, password ${made.password}` : `made ${made.username}`;
      output.answer(made, words);
    });

  shell
    .local(program.command("recreate-user"))
    .description("give a customer their id, money and bets back after a restore lost them")
    .argument("<id>", "as restore and verify list it", readCount)
    .argument("<name>", "3 to 32 of A-Z a-z 0-9 . _ -")
    .addHelpText(
      "after",
      `${WHERE}\nCheck first who they are, for example by their receipt or their payment.`,
    )
    .action(async (id: number, name: string, _, command: Command) => {
      const made = await recreateUser(storeOf(shell), id, name);
      shell
        .of(command)
        .output.answer(made, `made ${made.username} with the id ${made.id}, password ${made.password}`);
    });

  shell
    .local(program.command("accept-lost-accounts"))
    .description("continue with a user database that was reverted, or has lost the customers of the book")
    .addHelpText(
      "after",
      `${WHERE}\nAnybody can then register the lost names, and credentials whose revocation was lost work again. If there is a backup, use restore --accounts instead.`,
    )
    .action(async (_, command: Command) => {
      await acceptLostAccounts(storeOf(shell));
      const words =
        "auth-server now runs without the old customers that it lacks. recreate-user gives each customer their money back. If the database was reverted, repeat the revocations that it has lost";
      shell.of(command).output.answer({ accepted: true }, words);
    });

  shell
    .local(
      program
        .command("reset-link")
        .description("make a link with which a user sets a new password; it works once, within an hour")
        .argument("<name>", "the user's name")
        .addHelpText("after", `${WHERE} Without QUORUMBOOK_ORIGIN, the link is a path.`),
    )
    .action(async (name: string, _, command) => {
      const link = await makeResetLink(storeOf(shell), name);
      const { output } = shell.of(command);
      output.answer(link, link.url);
      // Scripts put the address in front of the path themselves, so the whole link is not the answer.
      const [origin] = networkOrigins({
        host: shell.env["QUORUMBOOK_BIND"] || undefined,
        port: Number(shell.env["PORT"]) || DEFAULT_PORT,
      });
      if (origin !== undefined && link.url.startsWith("/")) output.progress(`Open ${origin}${link.url}`);
    });

  const change = (
    name: string,
    description: string,
    done: string,
    work: (store: ReturnType<typeof storeOf>, name: string) => Promise<string | void>,
  ) =>
    shell
      .local(program.command(name).description(description).argument("<name>", "the user's name"))
      .addHelpText("after", WHERE)
      .action(async (username: string, _, command: Command) => {
        const note = (await work(storeOf(shell), username)) ?? "";
        shell.of(command).output.answer({ username }, `${username} ${done}${note}`);
      });
  change(
    "reset-passkeys",
    "remove a user's lost passkeys, and revoke their sessions",
    "has no passkey now",
    async (store, name) => {
      const env = isTrialFolder(readDataDir(shell.env)) ? asTrial(shell.env) : shell.env;
      const failure = await resetPasskeys(store, name, env);
      return failure && `. Tell the user yourself, because the mail failed: ${failure}`;
    },
  );
  change(
    "disable",
    "disable an account, also an admin's, and revoke its sessions and API keys",
    "is disabled",
    async (store, name) => {
      await setDisabled(store, name, true);
      return (await invitationsUsedBy(store, name)).length === 0
        ? undefined
        : ". Their invitation may still open another account. To stop that, open their file on the site, and press Replace invitation";
    },
  );
  change("enable", "enable a disabled account", "is enabled", (store, name) =>
    setDisabled(store, name, false),
  );

  shell
    .local(
      program
        .command("create-key")
        .description("create an API key, printed once; a cashier's key needs no second admin")
        .argument("<name>", "what the key is for")
        .addOption(new Option("--scope <scope>", "what it may do").choices(SCOPES).makeOptionMandatory())
        .requiredOption("--admin <name>", "the admin whom it acts for")
        .option("--days <days>", "how long it lasts, two years at most", readCount, 90)
        .addHelpText("after", WHERE),
    )
    .action(async (name: string, { scope, admin, days }: KeyOptions, command) => {
      const expiresAt = new Date(Date.now() + Math.min(days, 9_999) * 86_400_000).toISOString();
      const made = await makeKey(storeOf(shell), { name, scope, admin, expiresAt });
      shell.of(command).output.answer(made, `key ${made.id}, until ${made.expiresAt}: ${made.key}`);
    });

  shell
    .local(program.command("site-key"))
    .description("replace the API key of a site's book, and print the new one once")
    .addHelpText("after", `${WHERE}\nThe old key and its users' tokens stop working within five seconds.`)
    .action(async (_, command: Command) => {
      // The settings count too, because a user database that was lost has no earlier key.
      const key = await makeSiteKey(storeOf(shell), isSite(shell.env) ? "any" : "replace");
      if (key === undefined)
        throw new CommandError(
          "this is not a site's book, and only that has such a key. To begin one, run quorumbook init --kind site in an empty folder",
        );
      shell.of(command).output.answer({ key }, key);
    });

  shell
    .local(
      program
        .command("rotate-keys")
        .description("create a new signing key; a running server picks it up automatically")
        .option("--lead <seconds>", "how long it is published before it signs", readCount, ROTATION_LEAD)
        .addOption(
          new Option(
            "--now",
            "after a leak: use the new key at once, and revoke all other keys and their tokens",
          ).conflicts("lead"),
        )
        .addHelpText("after", WHERE),
    )
    .action(async ({ lead, now }: { readonly lead: number; readonly now?: true }, command) => {
      const { output } = shell.of(command);
      const config = storeOf(shell);
      if (now && isCutOff(shell.env))
        output.progress(
          "Warning: this machine is cut off, and the cluster is still running on the others. This revokes all sessions there too, and can stop its backup until the network is repaired",
        );
      const made = now ? await replaceKeysNow(config) : await rotateKeys(config, lead);
      output.answer(made, describeRotation(made));
    });
}

/** In the folder of `quorumbook start`, the accounts and the origin are those that it gives auth-server. */
export function storeOf({ env: given }: Pick<Shell, "env">): ReturnType<typeof readStoreConfig> {
  const dataDir = readDataDir(given);
  const env = isTrialFolder(dataDir) ? asTrial(given) : given;
  const { nodeId, accountsAt = nodeId } = readMachine(dataDir) ?? {};
  // A command would make an empty database here, and report success.
  if (accountsAt !== nodeId && !env["DATABASE_URL"] && !env["QUORUMBOOK_AUTH_DATA"])
    throw new CommandError(
      `the accounts of this cluster are on the machine of ${accountsAt}. Run this there`,
    );
  const isStarted = existsSync(join(dataDir, "quorumbook.json"));
  return readStoreConfig({
    ...env,
    QUORUMBOOK_AUTH_DATA: env["QUORUMBOOK_AUTH_DATA"] || (isStarted ? join(dataDir, "auth") : undefined),
    QUORUMBOOK_ORIGIN: env["QUORUMBOOK_ORIGIN"] || parseDomain(env["QUORUMBOOK_DOMAIN"] ?? "")?.origin,
  });
}
