import { createReadStream, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { makeFolderSync, writeDurably } from "@quorumbook/raft-store/platform";

/** Copies files and folders durably, and follows links. Sockets are left out. */
export async function copyFolder(from: string, to: string, except: readonly string[] = []): Promise<void> {
  makeFolderSync(to);
  for (const name of readdirSync(from)) {
    if (except.includes(name) || name === "lost+found") continue;
    const [source, target] = [join(from, name), join(to, name)];
    const stats = statSync(source, { throwIfNoEntry: false });
    if (stats?.isDirectory() === true) await copyFolder(source, target);
    else if (stats?.isFile() === true) await writeDurably(target, createReadStream(source));
  }
}
