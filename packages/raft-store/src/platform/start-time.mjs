import { existsSync, readFileSync } from "node:fs";
import { askPowerShell, askProgram } from "./ask-program.mjs";
import { SYSTEM } from "./system.mjs";

/**
 * When a process started, in the system's own words, which can only be compared. It is null if there is no such process,
 * or only its zombie.
 *
 * @param {number} pid
 * @returns {string | null}
 */
export function startTimeOf(pid, system = SYSTEM) {
  if (!Number.isSafeInteger(pid) || pid <= 0) return null;
  if (system === "linux" && existsSync("/proc/self/stat")) return askProc(pid);
  return system === "win32" ? askWindows(pid) : askPs(pid);
}

/**
 * Reads field 22 of /proc/<pid>/stat (proc(5)). The command's name, field 2, may itself contain spaces and brackets.
 *
 * @param {number} pid
 */
function askProc(pid) {
  let stat;
  try {
    stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  } catch (error) {
    const { code } = /** @type {NodeJS.ErrnoException} */ (error);
    if (code === "ENOENT" || code === "ESRCH") return null;
    throw error;
  }
  const [state, ...others] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return state === "Z" || state === "X" ? null : (others[18] ?? null);
}

/** @param {number} pid */
function askPs(pid) {
  const answer = askProgram("ps", ["-o", "stat=", "-o", "lstart=", "-p", String(pid)]);
  return answer === undefined || answer.startsWith("Z") ? null : answer.split(/\s+/).slice(1).join(" ");
}

/** @param {number} pid */
function askWindows(pid) {
  // PowerShell starts slowly, so it is asked only about a process that exists.
  if (!exists(pid)) return null;
  return askPowerShell(`(Get-Process -Id ${pid}).StartTime.ToFileTimeUtc()`) ?? null;
}

/**
 * Signal 0 asks for a process on Windows too (libuv: `uv__kill` in src/win/process.c).
 *
 * @param {number} pid
 */
export function exists(pid) {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return /** @type {NodeJS.ErrnoException} */ (error).code !== "ESRCH";
  }
}
