import {
  ConfigError,
  type Environment,
  optionalFrom,
  readHost,
  readProxies,
  readSwitch,
  readTextFile,
  required,
  SHARED_VARIABLES,
  type Variables,
  variablesHelp,
} from "@quorumbook/server-kit";
import { IDLE_TIMEOUT_MS } from "./port/limits.ts";

/** Where a server listens. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

export interface GatewaySettings {
  readonly host: string;
  readonly port: number;
  readonly auth: Address;
  /** They take over in this order while `auth` is not ready. */
  readonly otherAuths?: readonly Address[];
  readonly nodes: readonly Address[];
  /** Each of these two gets requests only while no other server of its kind is ready. */
  readonly spareNode?: Address | undefined;
  readonly spareAuth?: Address | undefined;
  /** The control server of --demo or of a plain start, if there is one. */
  readonly demo: Address | undefined;
  /** Addresses and networks of the load balancers in front. */
  readonly balancers: readonly string[];
  /** After so long without an answer to a probe, a node's requests also go to another node. */
  readonly silentMs: number;
  /** With `false`, Node's own server reads every request, at a higher cost. */
  readonly plainReader?: boolean;
  readonly idleMs?: number | undefined;
}

export const VARIABLES: Variables = [
  SHARED_VARIABLES.host,
  ["QUORUMBOOK_GATEWAY_PORT", undefined, "port to listen on"],
  [
    "QUORUMBOOK_GATEWAY_AUTH",
    undefined,
    "auth-servers, `host:port,host:port,…`; the first that is ready is used",
  ],
  ["QUORUMBOOK_GATEWAY_NODES", "", "game nodes, `host:port,host:port,…`; required without the next one"],
  [
    "QUORUMBOOK_GATEWAY_NODES_FILE",
    "",
    "file with one game node a line, instead of the list; SIGHUP reads it again",
  ],
  [
    "QUORUMBOOK_GATEWAY_SPARE_NODE",
    "",
    "a game node, `host:port`, that is used only while no other is ready",
  ],
  [
    "QUORUMBOOK_GATEWAY_SPARE_AUTH",
    "",
    "the same for an auth-server; on a machine of a cluster, `start` sets both",
  ],
  [
    "QUORUMBOOK_GATEWAY_DEMO",
    "",
    "the control server of `--demo`, a plain start or a sign-in link, `host:port`",
  ],
  [
    "QUORUMBOOK_GATEWAY_BALANCERS",
    "",
    "[load balancers in front](docs/operate/balancers.md), whose `X-Forwarded-For` is used: `10.0.0.20,10.1.0.0/16`",
  ],
  [
    "QUORUMBOOK_GATEWAY_IDLE_SECONDS",
    String(IDLE_TIMEOUT_MS / 1_000),
    "an idle connection is closed after so long; set it above the time-out of a load balancer in front",
  ],
  // A healthy Node.js process can pause for 100 ms.
  [
    "QUORUMBOOK_GATEWAY_SILENT_MS",
    "150",
    "when a node has not responded for this long, another node is asked too; raise it for distant nodes",
  ],
  [
    "QUORUMBOOK_GATEWAY_PLAIN",
    "1",
    "`0` lets [Node's HTTP server](packages/entry-point/README.md#two-readers) read every request, which costs more",
  ],
];

const optional = optionalFrom(VARIABLES);

export const GATEWAY_HELP = `The gateway: passes each request to auth-server or to a ready game node.

Settings (environment):
${variablesHelp(VARIABLES)}

SIGTERM and SIGINT stop it.
`;

/** @throws ConfigError that names the variable */
export function readGatewaySettings(env: Environment): GatewaySettings {
  const read = <Value>(name: string, reader: (name: string, text: string) => Value) =>
    reader(name, optional(env, name) || required(env, name));
  const addressIn = (name: string) => (env[name] ? read(name, readAddress) : undefined);
  return {
    host: read("QUORUMBOOK_HOST", readHost),
    port: read("QUORUMBOOK_GATEWAY_PORT", readPort),
    ...read("QUORUMBOOK_GATEWAY_AUTH", readAuthServers),
    demo: addressIn("QUORUMBOOK_GATEWAY_DEMO"),
    nodes: env["QUORUMBOOK_GATEWAY_NODES_FILE"]
      ? read("QUORUMBOOK_GATEWAY_NODES_FILE", (name, path) => readNodes(name, readTextFile(name, path)))
      : read("QUORUMBOOK_GATEWAY_NODES", readNodes),
    spareNode: addressIn("QUORUMBOOK_GATEWAY_SPARE_NODE"),
    spareAuth: addressIn("QUORUMBOOK_GATEWAY_SPARE_AUTH"),
    idleMs: 1_000 * read("QUORUMBOOK_GATEWAY_IDLE_SECONDS", numberOf("seconds", 5, 7_200)),
    balancers: readProxies("QUORUMBOOK_GATEWAY_BALANCERS", optional(env, "QUORUMBOOK_GATEWAY_BALANCERS")),
    silentMs: read("QUORUMBOOK_GATEWAY_SILENT_MS", numberOf("milliseconds", 50, 5_000)),
    plainReader: read("QUORUMBOOK_GATEWAY_PLAIN", readSwitch),
  };
}

/** `host:port`, with brackets around an IPv6 address. */
export function addressText({ host, port }: Address): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** Addresses on lines or between commas; `#` starts a comment. */
function readNodes(name: string, text: string): readonly Address[] {
  const words = new Set(text.replaceAll(/#.*/g, "").match(/[^\s,;]+/g));
  if (words.size === 0) throw new ConfigError(name, "lists no node. Add one as host:port");
  return [...words].map((word) => readAddress(name, word));
}

function readAuthServers(name: string, text: string): Pick<GatewaySettings, "auth" | "otherAuths"> {
  const [first = text, ...others] = new Set(text.match(/[^\s,;]+/g));
  const otherAuths = others.map((word) => readAddress(name, word));
  return { auth: readAddress(name, first), ...(others.length > 0 && { otherAuths }) };
}

function readAddress(name: string, text: string): Address {
  const [, host, port = ""] = /^\[?([\w.-]+|[\da-f:]+)\]?:(\w+)$/i.exec(text.trim()) ?? [];
  if (host === undefined) throw new ConfigError(name, `"${text}" must be host:port, such as 10.0.0.1:8090`);
  return { host, port: readPort(name, port) };
}

function readPort(name: string, text: string): number {
  const port = Number(text);
  if (/^\d{1,5}$/.test(text) && port >= 1 && port <= 65_535) return port;
  throw new ConfigError(name, `"${text}" must be a port from 1 to 65535`);
}

function numberOf(unit: string, min: number, max: number): (name: string, text: string) => number {
  return (name, text) => {
    if (/^\d+$/.test(text) && Number(text) >= min && Number(text) <= max) return Number(text);
    throw new ConfigError(name, `"${text}" must be a number of ${unit} from ${min} to ${max}`);
  };
}
