import { mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterDeath, endLater } from "./lifetime.ts";

/** A temporary folder that does not outlive this process, unless it is kept. */
export class Folder {
  readonly path: string;
  readonly keep: () => void;

  constructor(name: string) {
    this.path = realpathSync(mkdtempSync(join(tmpdir(), `quorumbook-${name}-`)));
    // The pause is for the programs that still write there.
    this.keep = afterDeath('sleep 12; rm -rf -- "$0"', this.path);
  }

  remove(): void {
    rmSync(this.path, { recursive: true, force: true, maxRetries: 5 });
    this.keep();
  }
}

/** An empty folder, which is removed with the test that asked for it, or else with the file. */
export function newFolder(name = "test"): string {
  const folder = new Folder(name);
  endLater(() => folder.remove());
  return folder.path;
}
