// A preload (`node --import`) that stops a process when the supervisor is gone. The supervisor holds the other end of
// standard input, and the kernel closes that even after SIGKILL. It also lets the process rest in little memory.
import { isMainThread } from "node:worker_threads";
import { hasSignals, raise, readDisposable, receiveSignals } from "@quorumbook/raft-store/platform";
import { giveMemoryBack } from "./memory.ts";
import { signalIfAlive } from "./process-identity.ts";
import type { RunningSystem } from "../data-folder/running-system.ts";

/** How long a process may take for its graceful stop once the supervisor is gone, in ms. */
const GRACE_MS = 5_000;

if (isMainThread) {
  giveMemoryBack();
  process.stdin.once("close", parentIsGone);
  process.stdin.once("error", parentIsGone);
  receiveSignals(process.stdin);
  process.stdin.resume();
  // Waiting for this must not keep a process alive that has nothing else to do.
  if ("unref" in process.stdin) process.stdin.unref();
}

let leaving = false;

function parentIsGone(): void {
  if (leaving) return;
  leaving = true;
  wakeSiblings();
  raise("SIGTERM");
  setTimeout(() => raise("SIGKILL"), GRACE_MS);
}

/** A paused process cannot notice that its input closed, so the other processes resume it. */
function wakeSiblings(): void {
  const file = process.env["QUORUMBOOK_RUNNING_FILE"];
  if (file === undefined || !hasSignals) return;
  for (const { identity } of readDisposable<RunningSystem>(file)?.processes ?? []) {
    if (identity !== null && identity.pid !== process.pid) signalIfAlive(identity, "SIGCONT");
  }
}
