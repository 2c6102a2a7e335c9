import { join } from "node:path";
import { readWatched } from "@quorumbook/node-server/operations";
import { readDataDir } from "../../config/settings.ts";
import { unlessDiskFails } from "../../processes/log-file.ts";

/** Whether this machine's node has lost the others, and has just seen that they go on. */
export function isCutOff(env: NodeJS.ProcessEnv): boolean {
  const watched = unlessDiskFails(() =>
    readWatched(env["QUORUMBOOK_NODE_DATA"] || join(readDataDir(env), "node1")),
  );
  return Date.now() < (watched?.livesUntil ?? 0);
}
