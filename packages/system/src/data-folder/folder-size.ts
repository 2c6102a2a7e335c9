import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";

export async function bytesIn(folder: string): Promise<number> {
  let bytes = 0;
  // A running node deletes files.
  for (const name of await readdir(folder, { recursive: true }))
    bytes += (await stat(join(folder, name)).catch(() => undefined))?.size ?? 0;
  return bytes;
}
