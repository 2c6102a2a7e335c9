// An ordinary request may offer another protocol: `curl --http2` and Java's HttpClient send `Upgrade: h2c`. A server may
// ignore the offer (RFC 9110 §7.8), but Node hands every such request to the listener for WebSockets.
import { IncomingMessage, Server, type ServerOptions } from "node:http";

/** The options with which an HTTP server upgrades only to WebSockets, and serves other requests as usual. */
export function upgradeOptions(
  hasCallback: boolean = Reflect.has(new Server(), "shouldUpgradeCallback"),
): ServerOptions {
  return hasCallback ? { shouldUpgradeCallback: asksForWebSocket } : { IncomingMessage: RequestOfOlderNode };
}

function asksForWebSocket({ headers }: IncomingMessage): boolean {
  return headers.upgrade?.toLowerCase() === "websocket";
}

/** Node 22.18 has no callback. It decides by the request's `upgrade`, which it sets before the headers. */
class RequestOfOlderNode extends IncomingMessage {
  declare private offersUpgrade: boolean;

  get upgrade(): boolean {
    return this.offersUpgrade && (this.method === "CONNECT" || asksForWebSocket(this));
  }

  set upgrade(offers: boolean) {
    this.offersUpgrade = offers;
  }
}
