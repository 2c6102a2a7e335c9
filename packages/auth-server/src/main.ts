// The process: command line, signals, exit codes.
import { readFileSync } from "node:fs";
import {
  ConfigError,
  decodeText,
  EXIT_BAD_CONFIG,
  EXIT_FATAL,
  InputError,
  standardLogOutput,
  variablesHelp,
} from "@quorumbook/server-kit";
import { Command, InvalidArgumentError, Option } from "commander";
import { readStoreConfig, VARIABLES } from "./config.ts";
import { createAdmin } from "./create-admin.ts";
import { CommandError, KeyStoreError, StoreError } from "./errors.ts";
import { replaceKeysNow, rotateKeys } from "./rotate-keys.ts";
import { describeRotation } from "./describe-rotation.ts";
import { runAuth } from "./run-auth.ts";
import { makeSiteKey } from "./site-book/site-key.ts";
import { ROTATION_LEAD } from "./tokens/signing-keys.ts";

const program = new Command("auth-server")
  .description("Accounts, credentials and tokens of Quorumbook; serves the web app.")
  .helpCommand(false)
  .addHelpText("after", () => `\nEnvironment:\n${variablesHelp(VARIABLES)}`);

program.command("serve", { isDefault: true }).description("run the server (the default)").action(serve);

program
  .command("create-admin")
  .description("create an admin; works while the server runs")
  .requiredOption("--username <name>", "3 to 32 of A-Z a-z 0-9 . _ -")
  .option("--password-stdin", "read the password from standard input instead of making a random one")
  .option("--json", "print {username, password} as JSON")
  .action(async (options: { username: string; passwordStdin?: true; json?: true }) => {
    const given = options.passwordStdin ? readPassword() : undefined;
    const result = await createAdmin(readStoreConfig(process.env), options.username, given);
    const text =
      given === undefined
        ? `made ${result.username}, password ${result.password}`
        : `made ${result.username}`;
    process.stdout.write(`${options.json ? JSON.stringify(result) : text}\n`);
  });

program
  .command("first-site-key")
  .description("print the API key for a new site's book, or nothing if one was made before")
  .action(async () => {
    process.stdout.write(`${(await makeSiteKey(readStoreConfig(process.env), "first")) ?? ""}\n`);
  });

program
  .command("rotate-keys")
  .description("start a new signing key; a running server loads it automatically")
  .option("--lead <seconds>", "how long it is published before it signs", readSeconds, ROTATION_LEAD)
  .addOption(
    new Option(
      "--now",
      "after a leak: use the new key at once, and revoke all other keys and their tokens",
    ).conflicts("lead"),
  )
  .option("--json", "print {kid, signsFrom, withdrawn} as JSON")
  .action(async ({ lead, now, json }: { lead: number; now?: true; json?: true }) => {
    const config = readStoreConfig(process.env);
    const result = now ? await replaceKeysNow(config) : await rotateKeys(config, lead);
    process.stdout.write(`${json ? JSON.stringify(result) : describeRotation(result)}\n`);
  });

try {
  await program.parseAsync();
} catch (error) {
  process.exitCode = report(error);
}

async function serve(): Promise<void> {
  const onFatal = (error: unknown) => process.exit(report(error));
  const server = await runAuth(
    { env: process.env, output: standardLogOutput(), onFatal },
    (line) => void process.stderr.write(line),
  );
  let isStopping = false;
  const stop = (signal: string) => {
    // Ignore further signals while the server stops.
    if (isStopping) return;
    isStopping = true;
    server.close(signal).then(() => process.exit(0), onFatal);
  };
  process.on("SIGTERM", stop);
  process.on("SIGINT", stop);
}

function report(error: unknown): number {
  if (error instanceof ConfigError) {
    process.stderr.write(`auth-server: ${error.message}\n`);
    return EXIT_BAD_CONFIG;
  }
  if (error instanceof CommandError || error instanceof InputError) {
    process.stderr.write(`auth-server: ${error.message}\n`);
    return 1;
  }
  printFatal(error);
  return EXIT_FATAL;
}

function printFatal(error: unknown): void {
  const isExpected = error instanceof StoreError || error instanceof KeyStoreError;
  const text = isExpected
    ? `${error.code}: ${error.message}`
    : error instanceof Error
      ? error.stack
      : String(error);
  process.stderr.write(`auth-server: fatal: ${text}\n`);
}

/** Empty lines at the end come from the shell or an editor. Blanks may belong to the password, so they stay. */
function readPassword(): string {
  const password = decodeText(readFileSync(0)).replace(/\n\s*$/, "");
  if (/^\s|\s$|\p{Cc}/u.test(password)) {
    process.stderr.write(
      "auth-server: the password has outer blanks or control characters. Logins need them too.\n",
    );
  }
  return password;
}

function readSeconds(text: string): number {
  if (!/^\d{1,6}$/.test(text)) throw new InvalidArgumentError("Must be a whole number of seconds.");
  return Number(text);
}
