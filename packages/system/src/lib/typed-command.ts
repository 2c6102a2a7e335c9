import { isInstalled } from "./program-files.ts";

const START_OF_CHECKOUT = "--conditions=@quorumbook/source scripts/start.ts";

const scripts = [
  ["start", "npm start"],
  ["demo", "npm run demo"],
  ["cluster", "npm run cluster"],
] as const;

/**
 * A command as people type it here: `start --fresh` is `npm start -- --fresh` in the checkout, and
 * `quorumbook start --fresh` or `npx quorumbook start --fresh` where the package is installed.
 */
export function typedCommand(command: string, installed = isInstalled, env = process.env): string {
  // A checkout's `npm start` runs bundled programs too.
  if (installed && env["npm_lifecycle_script"]?.includes(START_OF_CHECKOUT) !== true)
    return `${env["npm_command"] === "exec" ? "npx " : ""}quorumbook ${command}`;
  const [word = "", ...others] = command.split(" ");
  const script = scripts.find(([name]) => name === word)?.[1];
  if (script === undefined) return `npm run -s quorumbook -- ${command}`;
  return others.length === 0 ? script : `${script} -- ${others.join(" ")}`;
}
