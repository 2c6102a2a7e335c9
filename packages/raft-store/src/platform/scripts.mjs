// What npm and its scripts need on Windows, where cmd.exe runs them.
import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { isWindows } from "./system.mjs";

/**
 * Runs `npm`, or a command that npm has installed. On Windows these are `.cmd` files, which need a shell (Node's
 * child_process.md, "Spawning .bat and .cmd files on Windows").
 *
 * @param {string} command
 * @param {readonly string[]} args words that no shell treats specially. Give a folder as `cwd`
 * @param {import("node:child_process").SpawnSyncOptions} options
 */
export function runScript(command, args, options) {
  if (!isWindows) return spawnSync(command, args, options);
  return spawnSync([command, ...args].join(" "), { ...options, shell: true });
}

/**
 * `npm start` begins with `exec`, so that npm's signals reach the system and not a shell. cmd.exe has no such command.
 * This puts one on the PATH of npm's scripts.
 *
 * @param {string} modules the folder node_modules
 */
export function provideExec(modules) {
  if (isWindows) writeFileSync(join(modules, ".bin", "exec.cmd"), "@%*\r\n");
}

/**
 * The words with which npm installs exactly the lockfile. `npm ci` first empties node_modules, and Windows does not
 * remove a running program, which the pinned Node may be.
 *
 * @param {string} modules the folder node_modules
 */
export function installWords(modules, node = process.execPath) {
  return isWindows && node.startsWith(modules) ? ["install", "--no-save"] : ["ci"];
}

/**
 * Replaces this process with a program. Windows and Node 20 cannot do that, so there it waits for the program and ends
 * in the same way.
 *
 * @param {string} program its full path
 * @param {readonly string[]} args
 * @returns {never}
 */
export function execProgram(program, args) {
  if (!isWindows) process.execve?.(program, [program, ...args], process.env);
  const { error, signal, status } = spawnSync(program, args, { stdio: "inherit" });
  if (error) throw error;
  if (signal) process.kill(process.pid, signal);
  process.exit(status ?? 1);
}
