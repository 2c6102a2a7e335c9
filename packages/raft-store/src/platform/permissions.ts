import type { FileHandle } from "node:fs/promises";
import { isWindows } from "./system.mjs";

/**
 * Whether only its owner may read a file. Kubernetes sets mode 0660 on every file each time it mounts a volume with
 * `fsGroup`, so that mode is repaired.
 *
 * Windows has no modes: every file reports 0666 or 0444 (libuv: `st_mode` in src/win/fs.c). A file has the access
 * rights of its folder there, which Node cannot read.
 */
export async function isPrivate(file: FileHandle): Promise<boolean> {
  if (isWindows) return true;
  const { mode, uid } = await file.stat();
  if ((mode & 0o777) !== 0o660 || uid !== process.getuid?.()) return (mode & 0o077) === 0;
  await file.chmod(0o600);
  return true;
}

/** Undefined on Windows, where files have no numeric owner. */
export function ownUserId(): number | undefined {
  return process.getuid?.();
}
