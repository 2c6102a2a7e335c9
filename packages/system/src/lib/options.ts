import { Command, CommanderError } from "commander";
import { CommandError } from "./command-error.ts";
import { typedCommand } from "./typed-command.ts";
import { shownHelp } from "./help/shown-help.ts";

/** What a command was given: the text of each `--name value`, and `"true"` for each switch. */
export type Options = ReadonlyMap<string, string>;

/** The largest seed: generators take 32 bits. */
export const SEED_MAX = 2 ** 32 - 1;

/** Declares a command that runs without the rest of the command line. Its help names it as people type it here. */
export function ownCommand(name: string, usage = typedCommand(`${name} [OPTIONS]`)): Command {
  return new Command(name).configureHelp({ commandUsage: () => usage });
}

/**
 * Parses a command's words. Those that are no options are in `command.args` afterwards.
 *
 * @returns undefined if the words asked for the help, which has then been written
 * @throws CommandError for words that the command does not take
 */
export function parseOptions(
  command: Command,
  argv: readonly string[],
  write: (text: string) => unknown,
): Options | undefined {
  try {
    command
      .exitOverride()
      .configureOutput({ writeOut: (help) => write(shownHelp(help)), outputError: () => undefined });
    refuseMissingValues(command, argv);
    command.parse(argv, { from: "user" });
  } catch (cause) {
    if (!(cause instanceof CommanderError)) throw cause;
    if (cause.exitCode === 0) return undefined;
    const reason = cause.message.replaceAll(/^error: |\.$/g, "").replaceAll("\n", " ");
    throw new CommandError(`${reason}; see --help`, undefined, { cause });
  }
  const given = command.options.filter(
    (one) =>
      command.getOptionValueSource(one.attributeName()) === "cli" &&
      // --name and --no-name share their value.
      one.negate === (command.getOptionValue(one.attributeName()) === false),
  );
  return new Map(
    given.map((one) => [
      one.name(),
      one.required ? String(command.getOptionValue(one.attributeName())) : "true",
    ]),
  );
}

/** In `--name $EMPTY --yes`, commander would take `--yes` for the name. */
function refuseMissingValues(command: Command, argv: readonly string[]): void {
  for (const [at, word] of argv.entries()) {
    const needsValue = command.options.some(({ long, required }) => required && long === word);
    if (needsValue && /^-./.test(argv[at + 1] ?? ""))
      command.error(`${word} needs a value. Write one that begins with a dash as ${word}=VALUE`);
  }
}

/** Reads `--name value` pairs, `--switch` and `--help` for a tool that writes its own help. */
export function readOptions(
  argv: readonly string[],
  names: readonly string[],
  switches: readonly string[] = [],
): Options {
  const command = new Command();
  for (const name of names) command.option(`--${name} <value>`);
  for (const name of switches) command.option(`--${name}`);
  return parseOptions(command, argv, () => undefined) ?? new Map([["help", "true"]]);
}

/** A whole number from `least` to `most`; `fallback` if it is not given. */
export function wholeNumber(
  options: Options,
  name: string,
  fallback: number,
  least = 1,
  most = Number.MAX_SAFE_INTEGER,
): number {
  const text = options.get(name);
  if (text === undefined) return fallback;
  const value = Number(text);
  if (/^\d{1,16}$/.test(text) && value >= least && value <= most) return value;
  const range = most === Number.MAX_SAFE_INTEGER ? `of at least ${least}` : `from ${least} to ${most}`;
  throw new CommandError(`--${name} must be a whole number ${range}, not "${text}"`);
}
