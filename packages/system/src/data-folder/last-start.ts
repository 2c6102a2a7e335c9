// What the last start leaves for later commands in the book's folder: its port, and why it failed.
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { readDisposable, writeDisposableSync } from "@quorumbook/raft-store/platform";
import { unlessDiskFails } from "../processes/log-file.ts";

interface LastStart {
  readonly entryPort?: number;
  readonly failure?: { readonly at: number; readonly exitCode: number; readonly lines: readonly string[] };
}

const fileIn = (dataDir: string): string => join(dataDir, "logs", "last-start.json");

export function readLastStart(dataDir: string): LastStart {
  return unlessDiskFails(() => readDisposable<LastStart>(fileIn(dataDir))) ?? {};
}

/** This also forgets the failure of an earlier start. */
export function noteStart(dataDir: string, entryPort: number): void {
  unlessDiskFails(() => mkdirSync(join(dataDir, "logs"), { recursive: true, mode: 0o700 }));
  writeLastStart(dataDir, { entryPort });
}

/** It creates no folder, so a start that was refused leaves an empty one empty. */
export function writeLastStart(dataDir: string, start: LastStart): void {
  unlessDiskFails(() => writeDisposableSync(fileIn(dataDir), JSON.stringify(start)));
}
