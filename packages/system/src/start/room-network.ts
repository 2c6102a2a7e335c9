// The address at which phones reach a room, and what its host must know about it.
import type { VirtualNetwork } from "@quorumbook/raft-store/platform";
import type { Settings } from "../config/settings.ts";
import { networkOrigins } from "./outside.ts";

type Listener = Pick<Settings, "host" | "port">;

/** The address that the host has named, or else those of this machine, the likeliest first. */
export function roomOrigins(listener: Listener, env: NodeJS.ProcessEnv): string[] {
  return env["QUORUMBOOK_ORIGIN"] ? [env["QUORUMBOOK_ORIGIN"]] : networkOrigins(listener);
}

/** Lines for the banner. */
export function networkAdvice(
  listener: Listener,
  env: NodeJS.ProcessEnv,
  inside: VirtualNetwork | undefined,
): string[] {
  const { port } = listener;
  const signIn =
    inside === "container"
      ? [
          "The host's link and the kill button do not work through a container's published port. Use --network host,",
          "or set QUORUMBOOK_ADMIN=name:password at the room's first start, and sign in at /login.",
        ]
      : [];
  if (env["QUORUMBOOK_ORIGIN"])
    return [
      `Phones use ${env["QUORUMBOOK_ORIGIN"]}, which must forward HTTP and WebSockets to port ${port}.`,
      ...signIn,
    ];
  if (inside === "container")
    return [
      `This is a container, so phones may not reach the address below. Publish port ${port}, and start again with`,
      `QUORUMBOOK_ORIGIN=http://ADDRESS:${port}, where ADDRESS is your computer's on the Wi-Fi.`,
      ...signIn,
    ];
  if (inside === "wsl2")
    return [
      "This is WSL2, whose default network phones cannot reach. Set networkingMode=mirrored in .wslconfig, and allow",
      `port ${port} in the firewall. Or run a tunnel to that port, and start again with its address in QUORUMBOOK_ORIGIN.`,
    ];
  return [
    networkOrigins(listener).length === 0
      ? "Phones cannot reach this room, because it has no address on a local network."
      : "The room listens on the local network over plain HTTP. Phones must be on the same network.",
    "To use a tunnel or a proxy, start again with its address in QUORUMBOOK_ORIGIN.",
  ];
}
