import { randomUUID } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { isIP } from "node:net";
import type { Incoming } from "./exchange.ts";

/** Headers that belong to one connection, not to the message (RFC 9110 §7.6.1). */
const HOP_BY_HOP = new Set([
  "connection",
  "keep-alive",
  "proxy-authenticate",
  "proxy-authorization",
  "proxy-connection",
  "te",
  "trailer",
  "transfer-encoding",
  "upgrade",
]);

/** The gateway drops a client's values of these headers. It has the whole body, so "100 Continue" is unnecessary. */
const SET_BY_GATEWAY = new Set([
  "content-length",
  "expect",
  "forwarded",
  "x-forwarded-for",
  "x-forwarded-host",
  "x-forwarded-port",
  "x-forwarded-proto",
  "x-real-ip",
  "x-request-id",
]);

/** The gateway sets these headers of an answer itself. */
const SET_IN_ANSWERS = new Set(["date", "x-request-id"]);

/** The headers of a server's answer that go on to the client. */
export function answerHeaders({ rawHeaders, headers }: IncomingMessage): string[] {
  return endToEndHeaders(rawHeaders, headers.connection, SET_IN_ANSWERS);
}

/** A flat list of header names and values, without hop-by-hop headers and `replaced`. Duplicates are kept. */
function endToEndHeaders(
  rawHeaders: readonly string[],
  connection: string | undefined,
  replaced: ReadonlySet<string>,
): string[] {
  const named = connection?.split(",").map((name) => name.trim().toLowerCase()) ?? [];
  const kept: string[] = [];
  for (let at = 0; at + 1 < rawHeaders.length; at += 2) {
    const name = rawHeaders[at] ?? "";
    const lower = name.toLowerCase();
    if (!HOP_BY_HOP.has(lower) && !replaced.has(lower) && !named.includes(lower))
      kept.push(name, rawHeaders[at + 1] ?? "");
  }
  return kept;
}

/** @param headers names and values in turn, as a parser has accepted them */
export function linesOf(headers: readonly string[]): string {
  let lines = "";
  for (let at = 0; at + 1 < headers.length; at += 2) lines += `${headers[at]}: ${headers[at + 1]}\r\n`;
  return lines;
}

/** The reverse of {@link linesOf}. */
export function headersIn(lines: string): [name: string, value: string][] {
  return Array.from(lines.matchAll(/([^:]+): ([^\r]*)\r\n/gy), ([, name = "", value = ""]) => [name, value]);
}

/** No server behind the gateway reads a header of these names. */
const USUAL_CONNECTION = /^(?:(?:keep-alive|close|te|upgrade|http2-settings)(?:, ?|$))+$/i;

/** Whether `Connection` names headers of the request that must not be passed on. */
export function namesHopHeaders(incoming: Incoming): boolean {
  return !USUAL_CONNECTION.test(incoming.header("connection") ?? "close");
}

/** No character that could forge a line in a log. */
const REQUEST_ID = /^[A-Za-z0-9._~-]{1,64}$/;

/** The request's id in all logs. A valid id from the client is kept. */
export function requestIdOf(incoming: Incoming): string {
  const given = incoming.header("x-request-id");
  return given !== undefined && REQUEST_ID.test(given) ? given : randomUUID();
}

/** The headers for the upstream server, with the client's real address instead of any that it claims. */
export function forwardedHeaders(
  incoming: Incoming,
  requestId: string,
  { address, protocol }: Client,
): string[] {
  const kept = endToEndHeaders(incoming.rawHeaders, incoming.header("connection"), SET_BY_GATEWAY);
  kept.push("X-Forwarded-For", address, "X-Forwarded-Proto", protocol, "X-Request-Id", requestId);
  // The proxy's own headers are gone, and `isFromThisMachine` must still see that there was one.
  if (isProxied(incoming)) kept.push("Via", "1.1 proxy");
  const host = incoming.header("host");
  // A balancer's check may come in HTTP/1.0, which needs no Host. It goes on in HTTP/1.1, which does.
  if (host === undefined) kept.push("Host", "localhost");
  else kept.push("X-Forwarded-Host", host);
  return kept;
}

export interface Client {
  readonly address: string;
  readonly protocol: "http" | "https";
}

/** Each load balancer appends its peer to X-Forwarded-For. The client is the last address that is not a balancer. */
export function clientOf(incoming: Incoming, isBalancer: (peer: string) => boolean): Client {
  let address = incoming.peer;
  const chain = incoming.header("x-forwarded-for");
  if (chain === undefined || !isBalancer(address)) return { address, protocol: "http" };
  for (const hop of chain.split(",").toReversed()) {
    // Some balancers add the port: 192.0.2.1:4711, [2001:db8::1]:4711.
    const bare = hop.trim().replace(/^([\d.]+):\d+$|^\[(.+)\](?::\d+)?$/, "$1$2");
    if (isIP(bare) === 0 || !isBalancer(address)) break;
    address = bare;
  }
  return { address, protocol: incoming.header("x-forwarded-proto") === "https" ? "https" : "http" };
}

/** Proxies and tunnels add such headers. */
const OF_PROXY = /^(?:forwarded|via|x-forwarded-.*|.*-(?:real|client|connecting)-ip)$/i;

function isProxied({ rawHeaders }: Incoming): boolean {
  return rawHeaders.some((name, at) => at % 2 === 0 && OF_PROXY.test(name));
}
