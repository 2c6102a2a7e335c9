// An ordinary request may offer another protocol: `curl --http2` and Java's HttpClient send `Upgrade: h2c`. A server may
// ignore the offer (RFC 9110 §7.8), but Node hands every such request to the listener for WebSockets.
import type { ServerOptions } from "node:http";

/** The options with which an HTTP server upgrades only to WebSockets, and serves other requests as usual. */
export function upgradeOptions(): ServerOptions {
  return { shouldUpgradeCallback: ({ headers }) => headers.upgrade?.toLowerCase() === "websocket" };
}
