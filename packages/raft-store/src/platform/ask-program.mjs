import { spawnSync } from "node:child_process";

const ANSWER_MS_MAX = 30_000;

/**
 * Runs a program of the operating system, and returns what it prints. The answer is undefined if the program fails or
 * prints nothing.
 *
 * @param {string} program
 * @param {readonly string[]} args
 * @throws if the program cannot be run
 */
export function askProgram(program, args) {
  const { error, status, stdout } = spawnSync(program, args, {
    // The answer must not depend on the language and time zone of who asks.
    env: { ...process.env, LC_ALL: "C", TZ: "UTC" },
    stdio: ["ignore", "pipe", "ignore"],
    encoding: "utf8",
    timeout: ANSWER_MS_MAX,
    windowsHide: true,
  });
  if (error !== undefined) throw new Error(`${program} cannot be run: ${error.message}`, { cause: error });
  return (status === 0 && stdout.trim()) || undefined;
}

/** @param {string} command */
export function askPowerShell(command) {
  return askProgram("powershell.exe", ["-NoProfile", "-NonInteractive", "-Command", command]);
}
