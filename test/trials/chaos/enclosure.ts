// Runs the command again in new network, mount and PID namespaces. The kernel removes everything inside (bridges,
// rules, mounts, loop devices, processes) when the last process exits, for any reason.
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { exitCodes, sourceFlags } from "@quorumbook/system/command";

/** Set for the command that runs inside. */
const INSIDE = "QUORUMBOOK_CHAOS_INSIDE";
const FLAGS = ["--net", "--mount", "--pid", "--fork", "--kill-child=SIGKILL", "--mount-proc"];

export function isInside(env: NodeJS.ProcessEnv): boolean {
  return env[INSIDE] === "1";
}

/** Why namespaces are unavailable; undefined if they work. */
export function whyNoNamespaces(): string | undefined {
  if (process.platform !== "linux") return `namespaces need Linux, and this is ${process.platform}`;
  if (process.getuid?.() !== 0) return "namespaces need root";
  try {
    execFileSync("unshare", [...FLAGS, "true"], { stdio: ["ignore", "ignore", "pipe"] });
    return undefined;
  } catch (error) {
    const errorText = error instanceof Error && "stderr" in error ? String(error.stderr).trim() : "";
    return `unshare (util-linux) cannot create namespaces here: ${errorText || String(error)}`;
  }
}

/**
 * Runs a script inside, with this process's output. The first signal closes its standard input, which asks it to stop.
 * A second signal kills everything inside.
 *
 * @param files descriptors that it gets as its own, from 3 on
 * @returns its exit code
 */
export async function runInside(
  script: string,
  argv: readonly string[],
  env: NodeJS.ProcessEnv,
  files: readonly number[] = [],
): Promise<number> {
  const command = [...FLAGS, "--", process.execPath, ...sourceFlags, script, ...argv];
  const child = spawn("unshare", command, {
    env: { ...env, [INSIDE]: "1" },
    stdio: ["pipe", "inherit", "inherit", ...files],
    // A separate process group, so that only this process receives Ctrl-C.
    detached: true,
  });
  child.stdin?.on("error", () => child.stdin?.destroy());
  let signals = 0;
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
    process.on(signal, () => {
      signals += 1;
      if (signals === 1) child.stdin?.end();
      else child.kill("SIGKILL");
    });
  }
  const [code] = (await once(child, "exit")) as [number | null];
  return code ?? exitCodes.failed;
}

/** Calls `leave` when the outer process asks for a stop or exits. Returns a function that stops listening. */
export function onStopRequest(leave: () => void): () => void {
  process.stdin.once("close", leave);
  process.stdin.resume();
  return () => {
    process.stdin.off("close", leave);
    process.stdin.destroy();
  };
}
