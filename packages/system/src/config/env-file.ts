// quorumbook.env: the settings of the book in the current folder. `init` writes it, and the other commands read it.
import { existsSync, readFileSync } from "node:fs";
import { parseEnv } from "node:util";
import { decodeText, describeUnknown, unknownSettings } from "@quorumbook/server-kit";
import { zoneWarning } from "@quorumbook/server-kit/text";
import { CommandError } from "../lib/command-error.ts";
import { exitCodes } from "../lib/exit-codes.ts";
import { wrongLines } from "./env-lines.ts";

export const ENV_FILE = "quorumbook.env";

/** A file in a stranger's folder must not be able to choose programs, as NODE_OPTIONS would. */
const SETTING =
  /^(?:QUORUMBOOK_\w+|PORT|DATABASE_URL|AWS_(?:ACCESS_KEY_ID|SECRET_ACCESS_KEY|SESSION_TOKEN|SHARED_CREDENTIALS_FILE|PROFILE|REGION|ENDPOINT_URL))$/;

export function isSetting(name: string): boolean {
  return SETTING.test(name);
}

/**
 * Adds the file's settings to `env`, if the file exists. Variables that are already set win.
 *
 * @throws CommandError (exit 78) if the file cannot be read, or has something else than settings
 */
export function loadEnvFile(env: NodeJS.ProcessEnv, file = ENV_FILE): void {
  if (!existsSync(file)) return;
  const text = readText(file);
  const [wrong] = wrongLines(text);
  if (wrong !== undefined)
    throw new CommandError(`line ${wrong.number} of ${file} ${wrong.fault}`, exitCodes.config);
  const settings = parseEnv(text);
  for (const [name, value] of Object.entries(settings)) {
    if (!isSetting(name)) {
      const message = `${file} sets ${name}, but may set only PORT, DATABASE_URL and QUORUMBOOK_…, and the backup's AWS_…`;
      throw new CommandError(message, exitCodes.config);
    }
    env[name] ||= value;
  }
  if (settings["PORT"]) env["QUORUMBOOK_URL"] ||= `http://127.0.0.1:${env["PORT"]}`;
}

/** One warning for each name that no program reads, with its line if the file has it. */
export function warningsOnNames(env: NodeJS.ProcessEnv, file = ENV_FILE): string[] {
  const lines = existsSync(file) ? readText(file).split("\n") : [];
  return unknownSettings(env).map((unknown) => {
    const at = lines.findIndex((line) => /^\s*(?:export\s+)?(\w+)\s*=/.exec(line)?.[1] === unknown.name);
    return `Warning: ${at < 0 ? "in the environment" : `in line ${at + 1} of ${file}`}, ${describeUnknown(unknown)}`;
  });
}

/** A warning if the first rules name an ambiguous time zone. The nodes refuse rules that are not valid. */
export function warningsOnZone(env: NodeJS.ProcessEnv): string[] {
  const warning = zoneWarning(/"timeZone"\s*:\s*"(\w+)"/.exec(env["QUORUMBOOK_RULES"] ?? "")?.[1]);
  return warning === undefined ? [] : [`Warning about QUORUMBOOK_RULES: ${warning}`];
}

/** One line of the file. The format has no escapes, so the value gets a kind of quotes that it does not contain. */
export function envLine(name: string, value: string): string {
  if (/^[\w.:,/@-]*$/.test(value)) return `${name}=${value}`;
  const quote = ["'", "`", '"'].find(
    (sign) => !value.includes(sign) && !(sign === '"' && value.includes("\\n")),
  );
  if (quote === undefined)
    throw new CommandError(`${name} cannot hold all three kinds of quotes. Leave one out`);
  return `${name}=${quote}${value}${quote}`;
}

function readText(file: string): string {
  try {
    return decodeText(readFileSync(file));
  } catch (error) {
    throw new CommandError(`${file} cannot be read: ${(error as Error).message}`, exitCodes.config, {
      cause: error,
    });
  }
}
