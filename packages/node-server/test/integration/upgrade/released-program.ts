import { readFile, symlink, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";

/** Unpacks a released game node into an empty folder. @returns the file to run */
export async function releasedProgram(file: string, folder: string): Promise<string> {
  const program = join(folder, "node.mjs");
  await writeFile(program, gunzipSync(await readFile(new URL(file, import.meta.url))));
  await symlink(new URL("../../../../../node_modules", import.meta.url), join(folder, "node_modules"));
  return program;
}
