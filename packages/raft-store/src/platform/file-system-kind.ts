// Some file systems report a successful sync that does not reach the disk. Only their names tell them apart.
import { existsSync, realpathSync } from "node:fs";
import { dirname, parse, resolve } from "node:path";
import { askPowerShell, askProgram } from "./ask-program.mjs";
import { isWindows, SYSTEM } from "./system.mjs";

/**
 * These have `F_FULLFSYNC` (Apple's fcntl(2)) and hard links. Without `F_FULLFSYNC`, libuv silently uses a weaker sync
 * (`uv__fs_fsync` in src/unix/fs.c).
 */
const OF_MACOS = ["apfs", "hfs"];
/** Of the file systems of Windows, only these keep a rename whole across a power cut. */
const OF_WINDOWS = ["ntfs", "refs"];

/**
 * Says why data in this folder could be lost in a power cut, or returns undefined. A file system that cannot be named
 * passes: a failing sync still stops the server. The folder need not exist.
 */
export function whyNotDurable(folder: string): string | undefined {
  if (SYSTEM !== "darwin" && !isWindows) return undefined;
  const [kind, durable] = isWindows
    ? [kindOnWindows(folder), OF_WINDOWS]
    : [kindOnMacos(realPathOf(folder)), OF_MACOS];
  if (kind === undefined || durable.includes(kind)) return undefined;
  return `${folder} is on a file system (${kind}) that may lose data in a power cut. Use a local disk with ${isWindows ? "NTFS" : "APFS"}`;
}

/** Whether a folder is on a network drive of Windows. The real path of a mapped drive is its network path. */
export function isWindowsShare(folder: string): boolean {
  return isWindows && realPathOf(folder).startsWith("\\\\");
}

function realPathOf(folder: string): string {
  let path = resolve(folder);
  while (!existsSync(path) && path !== dirname(path)) path = dirname(path);
  return realpathSync.native(path);
}

/** `mount` prints lines such as `/dev/disk3s1 on /Volumes/My Disk (apfs, local, journaled)`. */
function kindOnMacos(path: string): string | undefined {
  const mounts = [...(askProgram("/sbin/mount", []) ?? "").matchAll(/ on (\/.*) \((\w+)[^()]*\)$/gm)];
  return mounts
    .filter(([, point = ""]) => point === "/" || `${path}/`.startsWith(`${point}/`))
    .toSorted(([, a = ""], [, b = ""]) => a.length - b.length)
    .at(-1)?.[2];
}

function kindOnWindows(folder: string): string | undefined {
  if (isWindowsShare(folder)) return "network";
  return askPowerShell(`([IO.DriveInfo]'${parse(realPathOf(folder)).root}').DriveFormat`)?.toLowerCase();
}
