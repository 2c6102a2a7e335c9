import { existsSync } from "node:fs";
import { release } from "node:os";

export type VirtualNetwork = "container" | "wsl2";

/**
 * Whether this process probably has a private network inside the computer, which other machines cannot reach. Docker and
 * Podman each leave a file in a container. They come first, because Docker Desktop runs on the kernel of WSL2.
 */
export function virtualNetwork(): VirtualNetwork | undefined {
  if (existsSync("/.dockerenv") || existsSync("/run/.containerenv")) return "container";
  return /microsoft-standard|WSL2/i.test(release()) ? "wsl2" : undefined;
}
