import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { release } from "node:os";

export type VirtualNetwork = "container" | "wsl2";

/**
 * Whether this process probably has a private network inside the computer, which other machines cannot reach. Docker and
 * Podman each leave a file in a container. They come first, because Docker Desktop runs on the kernel of WSL2.
 */
export function virtualNetwork(): VirtualNetwork | undefined {
  if (existsSync("/.dockerenv") || existsSync("/run/.containerenv")) return "container";
  return /microsoft-standard|WSL2/i.test(release()) && !isMirrored() ? "wsl2" : undefined;
}

/** In this mode, WSL2 has the addresses of Windows. A version without `wslinfo` has no such mode either. */
function isMirrored(): boolean {
  const { stdout } = spawnSync("wslinfo", ["--networking-mode"], { encoding: "utf8", timeout: 2_000 });
  return /^mirrored/i.test(stdout ?? "");
}
