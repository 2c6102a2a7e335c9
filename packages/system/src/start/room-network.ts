// The address at which phones reach a room, and what its host must know about it.
import { type VirtualNetwork, withVariables } from "@quorumbook/raft-store/platform";
import type { Settings } from "../config/settings.ts";
import { commandFor, ROOM_DATA } from "../data-folder/this-book.ts";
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
  const room = { QUORUMBOOK_DATA: ROOM_DATA, PORT: `${port}`, ...env, QUORUMBOOK_ROOM: "1" };
  const startWith = (variables: Record<string, string>): string =>
    `  ${withVariables(variables, commandFor(room, "start --room"))}`;
  const tunnel = [
    `To use a tunnel to port ${port}, start again with its address:`,
    startWith({ QUORUMBOOK_ORIGIN: "https://ADDRESS", QUORUMBOOK_GATEWAY_BALANCERS: "127.0.0.1" }),
  ];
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
      "This is WSL2, whose default network phones cannot reach. On Windows 11, add networkingMode=mirrored under [wsl2] in",
      String.raw`%UserProfile%\.wslconfig. Then run these in PowerShell as an administrator, and start the room again:`,
      `  New-NetFirewallHyperVRule -DisplayName Quorumbook -Direction Inbound -LocalPorts ${port} -Action Allow`,
      "  wsl --shutdown",
      ...tunnel,
    ];
  return [
    networkOrigins(listener).length === 0
      ? "Phones cannot reach this room, because it has no address on a local network."
      : "The room listens on the local network over plain HTTP. Phones must be on the same network.",
    ...tunnel,
  ];
}
