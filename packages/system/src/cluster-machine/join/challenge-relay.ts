// One name leads to all machines, so an ACME authority may ask any of them for another's challenge (RFC 8555, 8.3).
// Caddy passes a challenge that it does not know to this relay, which asks the other machines' Caddy.
import { createServer } from "node:http";
import { RELAYED_HEADER } from "../../caddy/caddy.ts";
import { HOST } from "../../config/ports.ts";
import { httpJson } from "../../lib/http-json.ts";
import { type Address, listenAt, textOf } from "./addresses.ts";

const CHALLENGE = /^\/\.well-known\/acme-challenge\/[\w-]{1,128}$/;
const ANSWER_MS = 3_000;
const CONNECTIONS_MAX = 64;

/**
 * @param others returns where the other machines serve plain HTTP
 * @returns a function that closes the relay
 */
export async function openChallengeRelay(
  port: number,
  hostname: string,
  others: () => Promise<readonly Address[]>,
): Promise<() => void> {
  const ask = async (address: Address, path: string): Promise<string> => {
    const headers = { host: hostname, [RELAYED_HEADER]: "1" };
    const { status, text } = await httpJson(`http://${textOf(address)}${path}`, {
      headers,
      timeoutMs: ANSWER_MS,
    });
    if (status !== 200) throw new Error(`${address.host} does not have the challenge`);
    return text;
  };
  const find = async (path: string): Promise<string> =>
    await Promise.any((CHALLENGE.test(path) ? await others() : []).map((address) => ask(address, path)));
  const server = createServer(({ url = "" }, response) => {
    find(url).then(
      (text) => response.writeHead(200, { "content-type": "text/plain" }).end(text),
      () => response.writeHead(404).end(),
    );
  });
  server.maxConnections = CONNECTIONS_MAX;
  await listenAt(server, { host: HOST, port });
  return () => server.close().closeAllConnections();
}
