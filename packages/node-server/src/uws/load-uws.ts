// Loads uWebSockets.js, if it is installed next to this package and this machine can run it. Without it a node serves REST
// and WebSocket with Node's own HTTP server and `ws`.
import { createRequire } from "node:module";
import type { UwsModule } from "./uws-module.ts";

/** The module's limit is above our own, so that an oversized head gets a proper refusal. */
const HEAD_BYTES_MAX = 65_536;
/** This setting stops the module from adding its name to every answer. */
const SAY_NO_NAME = "999999990007";

/** The module is not installed, or this machine cannot run it. The message says why. */
export class UwsUnavailableError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = "UwsUnavailableError";
  }
}

/** What `loadUws` returned in the first release. Programs written for it still find this field. */
export interface LoadedUws {
  readonly uws: UwsModule;
}

/** @throws UwsUnavailableError */
export function loadUws(): UwsModule & LoadedUws {
  // The module reads this variable when it is loaded.
  process.env["UWS_HTTP_MAX_HEADERS_SIZE"] = String(HEAD_BYTES_MAX);
  const uws = requireUws();
  uws._cfg?.(SAY_NO_NAME);
  return Object.assign(uws, { uws });
}

function requireUws(): UwsModule & { readonly _cfg?: (key: string) => void } {
  try {
    return createRequire(import.meta.url)("uWebSockets.js");
  } catch (error) {
    throw new UwsUnavailableError(reasonOf(error as NodeJS.ErrnoException), { cause: error });
  }
}

/** The module's own error is a page long: what went wrong stands at its end. */
function reasonOf({ code, message }: NodeJS.ErrnoException): string {
  if (code === "MODULE_NOT_FOUND" && message.includes("'uWebSockets.js'")) return "it is not installed";
  const lines = message.split("\n").filter((line) => line.trim() !== "");
  return lines.find((line) => /cannot|error|not found/i.test(line)) ?? lines[0] ?? message;
}
