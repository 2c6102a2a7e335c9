import { COMMAND_NAMES } from "./command-groups.ts";
import { isInstalled } from "./program-files.ts";

type Environment = Readonly<Record<string, string | undefined>>;

const SCRIPT_OF_CHECKOUT = /--conditions=@quorumbook\/source scripts\/(?:start|dev)\.ts/;

/** With `-s`, npm prints no banner, which would get into a pipe. */
const scripts = [
  ["start --room", "npm run room"],
  ["start", "npm start"],
  ["demo", "npm run demo"],
  ["drill", "npm run -s drill"],
  ["cluster", "npm run -s cluster"],
] as const;

/** A command in a text, and the space before its first argument if a script of its own would need `--` there. */
const MENTION = new RegExp(
  String.raw`(?<![\w./@:-]|npx |npm run (?:-s )?)quorumbook (${COMMAND_NAMES.join("|")}|help|COMMAND|--version|\[options\])(?![\w-])((?<=cluster) (?=status|kill|pause|resume|restart|join|shrink)| (?=-))?`,
  "g",
);

/**
 * A command as people type it here: `start --fresh` is `npm start -- --fresh` in the checkout, and
 * `quorumbook start --fresh` or `npx quorumbook start --fresh` where the package is installed.
 */
export function typedCommand(
  command: string,
  installed = isInstalled,
  env: Environment = process.env,
): string {
  // A checkout's scripts run bundled programs too.
  if (installed && !SCRIPT_OF_CHECKOUT.test(env["npm_lifecycle_script"] ?? ""))
    return `${env["npm_command"] === "exec" ? "npx " : ""}quorumbook ${command}`;
  const [words, script] = scripts.find(([name]) => `${command} `.startsWith(`${name} `)) ?? [];
  if (words === undefined || script === undefined) return `npm run -s quorumbook -- ${command}`;
  return command === words ? script : `${script} --${command.slice(words.length)}`;
}

/**
 * Rewrites each `quorumbook COMMAND` in advice or help as `typedCommand` does. Servers write advice too, and cannot know
 * how its reader has installed the program.
 */
export function withTypedCommands(text: string, env: Environment = process.env): string {
  return text.replaceAll(MENTION, (_, name: string, space: string | undefined) =>
    typedCommand(name + (space ?? ""), true, env),
  );
}
