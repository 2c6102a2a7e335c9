// `quorumbook start` runs the feeds, and alone talks to their services. This server finds it by the files that it writes.
//
// A club's choice of competitions, and a service's key, are rows of the site's table, so every backup has them and the
// book decides nothing new. This server asks the launcher for the list and for a preview, and the launcher asks it what
// to run. Both prove themselves with the launcher's token. Separate programs have no launcher, and so no choice on the
// page. In a cluster, a change takes a few seconds to reach the leader's machine.
import { hash, timingSafeEqual } from "node:crypto";
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { readDisposable } from "@quorumbook/raft-store/platform";
import { CallError, directCaller } from "@quorumbook/server-kit";

export interface Launcher {
  /** @throws CallError */
  ask<Answer>(what: "offers" | "preview", body: object): Promise<Answer>;
  hasToken(token: string): Promise<boolean>;
}

/** A service may take 30 seconds, but the entry point does not wait so long. */
const TIMEOUT_MS = 9_000;

/** @param runningFile names the launcher's port. Its token lies next to it */
export function launcherAt(runningFile: string): Launcher {
  const readToken = () => readFile(join(dirname(runningFile), "control.token"), "utf8").catch(() => "");
  return {
    async ask<Answer>(what: string, body: object) {
      const port = readDisposable<{ controlPort: number }>(runningFile)?.controlPort;
      if (port === undefined) throw new CallError("the launcher is not running");
      const call = { token: await readToken(), body, timeoutMs: TIMEOUT_MS };
      return (await directCaller.json(`http://127.0.0.1:${port}/feeds/${what}`, call)).answer as Answer;
    },
    async hasToken(token) {
      const own = await readToken();
      return own !== "" && timingSafeEqual(hash("sha256", own, "buffer"), hash("sha256", token, "buffer"));
    },
  };
}
