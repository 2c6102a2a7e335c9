// What the launcher prints is also kept next to the logs of its servers, with a time and a level.
import { join } from "node:path";
import { writeDisposableSync } from "@quorumbook/raft-store/platform";
import { rotateLog, unlessDiskFails } from "./log-file.ts";

/** The levels have the numbers of the nodes' logs. */
const NUMBERS = { info: 30, warn: 40, fatal: 60 } as const;

export type Say = (line: string, level?: keyof typeof NUMBERS) => void;

/** It opens the file for each line, because `start --fresh` replaces the folder. */
export function launcherLog(dataDir: string): Say {
  const file = join(dataDir, "logs", "launcher.log");
  return (msg, level = "info") => {
    rotateLog(file);
    const line = JSON.stringify({ level: NUMBERS[level], time: Date.now(), msg });
    unlessDiskFails(() => writeDisposableSync(file, `${line}\n`, { inPlace: "a" }));
  };
}
