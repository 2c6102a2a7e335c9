// Chooses the server library for REST and WebSocket.
import { ConfigError } from "@quorumbook/server-kit";
import type { SocketChoice } from "../config.ts";
import { loadUws, UwsUnavailableError } from "./load-uws.ts";
import type { UwsModule } from "./uws-module.ts";

export interface ChosenSockets {
  /** Without the module, the node uses Node's own HTTP server and `ws`. */
  readonly uws: UwsModule | undefined;
  readonly sockets: "uws" | "ws";
  /** The node logs this reason. */
  readonly why: string;
}

/** @throws ConfigError if uWebSockets.js is required but cannot be loaded */
export function chooseSockets(choice: SocketChoice, load = loadUws): ChosenSockets {
  if (choice === "ws")
    return { uws: undefined, sockets: "ws", why: "QUORUMBOOK_SOCKETS or the launcher has chosen it" };
  try {
    return { uws: load(), sockets: "uws", why: "uWebSockets.js is installed" };
  } catch (error) {
    if (!(error instanceof UwsUnavailableError)) throw error;
    const why = `uWebSockets.js cannot be loaded: ${error.message}`;
    if (choice === "uws") throw new ConfigError("QUORUMBOOK_SOCKETS", why);
    return { uws: undefined, sockets: "ws", why };
  }
}
