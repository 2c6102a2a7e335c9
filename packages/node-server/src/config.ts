// The one reader of the environment: variables in, a validated configuration out. Nothing else in the package
// touches `process.env`, so what a node depends on is on this page.
import type { KeyObject } from "node:crypto";
import { join } from "node:path";
import type { ArchivePolicy, RetiredKey } from "@quorumbook/betting-core";
import {
  CLOCK_WAIT,
  ConfigError,
  type Environment,
  memberKeyOf,
  optionalFrom,
  readClockWait,
  readFactor,
  readHost,
  readLogLevel,
  readProxies,
  readSwitch,
  readPemFile,
  required,
  SHARED_VARIABLES,
  type Variables,
  parseOrigins,
  readOrigins,
  readRoom,
  ROOM,
} from "@quorumbook/server-kit";
import { ARCHIVE_FOLDER } from "./segments/archive-folder.ts";
import type { ArchiveSettings } from "./archive/node-archive.ts";
import { BACKUP_VARIABLES, type BackupSettings, readBackupSettings } from "./backup/backup-settings.ts";
import { GUARDED_ACTIONS, type GuardedAction } from "./contract/route.ts";
import { type Opening, readOpening } from "./features/house/opening.ts";
import { originIn, receiptKeyFor, receiptKeyOf, retiredIn } from "./security/receipt-key.ts";
import type { NatsSettings } from "./replication/log/nats/nats-settings.ts";

/** The configuration of a game node. */
export interface NodeConfig extends Opening {
  readonly nodeId: string;
  readonly host: string;
  /** REST and WebSocket share this port. With 0, the system chooses one. */
  readonly httpPort: number;
  /** This is 0 if the log is on NATS. */
  readonly raftPort: number;
  /** This maps each first member, this node included, to the "host:port" of its Raft transport. It is empty on NATS. */
  readonly peers: ReadonlyMap<string, string>;
  /** The other members reach this node here, if that differs from where it listens. */
  readonly advertise?: string | undefined;
  /** The node waits to be added as a learner. `peers` are then the current members. */
  readonly join: boolean;
  /** Each other node answers `/statusz` and `/figuresz` under this base URL. Some nodes, or all, may be missing. */
  readonly peerUrls: ReadonlyMap<string, URL>;
  readonly dataDir: string;
  readonly archive: ArchiveSettings;
  readonly clusterId: string;
  readonly clusterSecret: string | undefined;
  /** The node also accepts this secret from other members, while the secret is being changed. */
  readonly clusterSecretOther: string | undefined;
  /** The launcher changes the members with this key. Only a node on loopback has one. */
  readonly memberKey?: string | undefined;
  /** These actions need two admins. */
  readonly secondPerson: readonly GuardedAction[];
  /** What cash-outs may gain before their results while the bankroll needs two admins. Undefined: the default limit. */
  readonly staffPasskeys: boolean;
  readonly saleGainMax: number | undefined;
  /** This key signs checkpoints of the history. It is the same on every node. */
  readonly receiptKey: KeyObject;
  readonly retiredReceiptKeys?: readonly RetiredKey[] | undefined;
  /** Checkpoints carry this name. By default, it is made from the cluster's id. */
  readonly receiptOrigin?: string | undefined;
  readonly backup?: BackupSettings;
  /** These are the contents of the Raft transport's TLS files. Without them, Raft traffic is not encrypted. */
  readonly raftTls: { readonly key: string; readonly cert: string; readonly ca: string } | undefined;
  readonly raftPulses: boolean;
  /** The log is on these NATS servers. Without them, it is in raft-store. */
  readonly nats: NatsSettings | undefined;
  readonly jwksUrl: URL;
  /** auth-server lists revoked tokens here. */
  readonly revocationsUrl: URL;
  /** Any of these auth-servers answers at the paths of the two addresses above. */
  readonly authUrls?: readonly URL[] | undefined;
  /** The node serves this built web page while no auth-server does. */
  readonly webRoot?: string | undefined;
  /** `check` opens this page, and calls `caddyHost` instead of its name. */
  readonly ownPage?: URL | undefined;
  readonly caddyHost?: string | undefined;
  readonly issuer: string;
  readonly audience: string;
  /** The house of a new book starts with this money, in minor units. */
  readonly bankroll: number;
  /** This part of the bankroll starts in the fund of multiples. */
  readonly fund: number;
  readonly payUrl: string | undefined;
  readonly isRoom?: boolean;
  /** This factor multiplies all rate limits; 0 switches them off. */
  readonly rateLimit: number;
  /** The pages of these other origins may use the API. */
  readonly apiOrigins?: readonly string[] | undefined;
  /** The addresses of the book's own page. A proxy may send another `Host` than theirs. */
  readonly ownOrigins?: readonly string[] | undefined;
  readonly connectionsPerAddress: number;
  /** X-Forwarded-For is trusted from these proxies, and from loopback. */
  readonly trustedProxies: readonly string[];
  readonly clockWaitSeconds: number;
  /** This server library carries REST and WebSocket. */
  readonly sockets: SocketChoice;
  readonly logLevel: string;
}

/** `uws` is uWebSockets.js, and `ws` is Node's own HTTP server with `ws`. `auto` takes the first if it is installed. */
export type SocketChoice = "auto" | "uws" | "ws";

/** A bankroll may begin with at most the largest amount that one command may carry. */
const BANKROLL_MAX = 100_000_000_000;

const ARCHIVE_DAYS_MIN = 30;
const DAY_MS = 86_400_000;
const TEST_PACE = { idleMs: 100, slowMs: 1_000, freeBytesMin: 64 << 20 };

const SECRET_LENGTH_MIN = 32;
const LOOPBACK = /^(localhost|::1|127(\.\d+){3})$/;

export const VARIABLES: Variables = [
  ["QUORUMBOOK_NODE_ID", undefined, "this node's id, as in `QUORUMBOOK_PEERS`"],
  SHARED_VARIABLES.host,
  ["QUORUMBOOK_HTTP_PORT", undefined, "port of REST and WebSocket"],
  SHARED_VARIABLES.log,
  ["QUORUMBOOK_RAFT_PORT", "", "has no effect: Raft listens on this node's address in `QUORUMBOOK_PEERS`"],
  [
    "QUORUMBOOK_RAFT_ADVERTISE",
    "",
    "`host:port` at which the other members reach this node, if not where it listens",
  ],
  [
    "QUORUMBOOK_PEERS",
    undefined,
    "the first members with their Raft addresses: `node1=host:port,node2=host:port,…`; not needed on NATS",
  ],
  [
    "QUORUMBOOK_JOIN",
    "0",
    "`1`: join a running cluster; `QUORUMBOOK_PEERS` then lists the present members and this node",
  ],
  [
    "QUORUMBOOK_PEER_URLS",
    "",
    "HTTP addresses of the members, for `quorumbook status`: `node1=http://host:port,…`",
  ],
  [
    "QUORUMBOOK_IN_CLUSTER",
    "0",
    "`1`: `check` gives advice while the book runs on one machine; `join` sets it",
  ],
  [
    "QUORUMBOOK_PLAYGROUND",
    "0",
    "`1`: with play money, accept [a clock that jumps](docs/operate/outages.md#a-clock-jumps) up to a week ahead; a plain `start`, a room and the demo set it",
  ],
  ["QUORUMBOOK_NODE_DATA", undefined, "folder of this node's log, snapshots and archive"],
  [
    "QUORUMBOOK_ARCHIVE_DAYS",
    "",
    "age at which rows [leave memory](docs/operate/archive.md): 30 or more, or `never`; the same on all nodes. Default: 30, and 2 in a large book with the rule `archiveEarly`",
  ],
  ["QUORUMBOOK_ARCHIVE_TEST_ROWS", "", "for tests only: archive at once, in segments of so many rows"],
  ["QUORUMBOOK_CLUSTER_ID", undefined, "name of the cluster; a node of another one is refused"],
  [
    "QUORUMBOOK_CLUSTER_SECRET",
    "",
    `secret that all members share; at least ${SECRET_LENGTH_MIN} characters unless the node listens on loopback`,
  ],
  [
    "QUORUMBOOK_CLUSTER_SECRET_OTHER",
    "",
    "a second secret that is accepted [while the secret is being changed](docs/security/secrets.md#the-cluster-secret)",
  ],
  [
    "QUORUMBOOK_RAFT_TLS_KEY",
    "",
    "PEM file: this node's key; with the next two, traffic between nodes is encrypted",
  ],
  [
    "QUORUMBOOK_RAFT_TLS_CERT",
    "",
    "PEM file: certificate for this node's id (subject alternative name, DNS)",
  ],
  ["QUORUMBOOK_RAFT_TLS_CA", "", "PEM file: an authority that issues certificates only to members"],
  [
    "QUORUMBOOK_RAFT_PULSES",
    "1",
    "`0`: send no [pulses](docs/operate/cluster.md#when-a-machine-dies-in-silence) over UDP, so a dead leader is noticed only at the election time-out",
  ],
  ["QUORUMBOOK_NATS_REPLICAS", "3", "replicas of a new stream: 1, 3 or 5"],
  ["QUORUMBOOK_NATS_USER", "", "user of the NATS servers"],
  ["QUORUMBOOK_NATS_PASSWORD", "", "the user's password"],
  ["QUORUMBOOK_NATS_TOKEN", "", "token of the NATS servers, instead of a user"],
  ["QUORUMBOOK_NATS_CREDS", "", "credentials file of a NATS user, instead of a user or token"],
  ["QUORUMBOOK_NATS_TLS_CA", "", "PEM file: the authority of the NATS servers' certificates"],
  ["QUORUMBOOK_NATS_TLS_CERT", "", "PEM file: this node's certificate for the NATS servers"],
  ["QUORUMBOOK_NATS_TLS_KEY", "", "PEM file: the key of that certificate"],
  [
    "QUORUMBOOK_RECEIPT_KEY",
    "",
    "PEM file: the cluster's private Ed25519 key for [receipts](docs/reference/receipts.md); if unset, it is derived from the cluster's secret",
  ],
  [
    "QUORUMBOOK_SECRETS_FILE",
    "",
    "set by `quorumbook start`: the file through which [rotate-secrets](docs/security/secrets.md) replaces the cluster's secret and that key",
  ],
  ...BACKUP_VARIABLES,
  CLOCK_WAIT,
  [
    "QUORUMBOOK_AUTH_URLS",
    "",
    "the [auth-servers](docs/operate/separate-programs.md#several-auth-servers): `http://10.0.0.8:8081,http://10.0.0.9:8081`; it replaces the next two",
  ],
  [
    "QUORUMBOOK_JWKS_URL",
    "",
    "address of auth-server's public keys; required without `QUORUMBOOK_AUTH_URLS`",
  ],
  [
    "QUORUMBOOK_REVOCATIONS_URL",
    "",
    "auth-server's `/internal/revocations`; if unset, it is at the server that has the public keys",
  ],
  ["QUORUMBOOK_OWN_PAGE", "", "the address at which `check` opens this machine's page; `start` sets it"],
  [
    "QUORUMBOOK_CADDY_HOST",
    "",
    "the IP address that `check` calls instead of that page's name; `start --domain` sets it",
  ],
  [
    "QUORUMBOOK_WEB_ROOT",
    "",
    "folder of the built web page, which the node serves [while no auth-server does](docs/operate/outages.md#cached-credentials)",
  ],
  [
    "QUORUMBOOK_SECOND_PERSON",
    "",
    "actions that need [two admins](docs/security/two-admins.md): any of `settle,void,bankroll,payments`, or `none`; a new book with a cashier takes all unless this is set; the book [keeps the strictest value](docs/operate/settings.md) of this and the next two",
  ],
  [
    "QUORUMBOOK_ADMIN_SECOND_FACTOR",
    "",
    "`1`: staff need a passkey, as on auth-server; a new book with a cashier asks for one unless this is set to `0`",
  ],
  [
    "QUORUMBOOK_SALE_GAIN_MAX",
    "",
    "with `bankroll` in `QUORUMBOOK_SECOND_PERSON`: what all cash-outs may [gain before their results](docs/security/threat-model.md#what-one-admin-can-do-alone), in minor units; if unset, a market's default limit",
  ],
  ["QUORUMBOOK_ISSUER", "quorumbook", "required `iss` of a token"],
  ["QUORUMBOOK_AUDIENCE", "quorumbook", "required `aud` of a token"],
  SHARED_VARIABLES.bankroll,
  SHARED_VARIABLES.fund,
  ROOM,
  [
    "QUORUMBOOK_PAY_URL",
    "",
    "where the page sends a customer after a deposit request; `{id}` stands for the payment",
  ],
  SHARED_VARIABLES.rules,
  SHARED_VARIABLES.connectionsPerAddress,
  SHARED_VARIABLES.rateLimit,
  SHARED_VARIABLES.apiOrigins,
  ["QUORUMBOOK_ORIGIN", "", "address of the web page, which gets a WebSocket whatever `Host` a proxy sends"],
  SHARED_VARIABLES.trustedProxies,
  SHARED_VARIABLES.sockets,
  SHARED_VARIABLES.logLevel,
];

const optional = optionalFrom(VARIABLES);

/**
 * Reads and checks the whole configuration.
 *
 * @throws ConfigError naming the first variable that is missing or wrong
 */
export function readConfig(env: Environment): NodeConfig {
  const nodeId = nodeName("QUORUMBOOK_NODE_ID", required(env, "QUORUMBOOK_NODE_ID"));
  const nats = readNats(env);
  const peers = nats === undefined ? readPeers(required(env, "QUORUMBOOK_PEERS")) : new Map<string, string>();
  if (nats === undefined && !peers.has(nodeId)) {
    throw new ConfigError("QUORUMBOOK_PEERS", `does not contain this node, ${nodeId}`);
  }
  const guards = {
    secondPerson: readSecondPerson(optional(env, "QUORUMBOOK_SECOND_PERSON")),
    staffPasskeys: readSwitch(
      "QUORUMBOOK_ADMIN_SECOND_FACTOR",
      optional(env, "QUORUMBOOK_ADMIN_SECOND_FACTOR") || "0",
    ),
  };
  return {
    nodeId,
    host: readHost("QUORUMBOOK_HOST", optional(env, "QUORUMBOOK_HOST")),
    httpPort: readPort("QUORUMBOOK_HTTP_PORT", required(env, "QUORUMBOOK_HTTP_PORT")),
    raftPort: nats === undefined ? readRaftPort(env, peers.get(nodeId)) : 0,
    peers,
    advertise: readAdvertised(optional(env, "QUORUMBOOK_RAFT_ADVERTISE")),
    join: readSwitch("QUORUMBOOK_JOIN", optional(env, "QUORUMBOOK_JOIN")),
    peerUrls: readPeerUrls(optional(env, "QUORUMBOOK_PEER_URLS")),
    dataDir: required(env, "QUORUMBOOK_NODE_DATA"),
    archive: readArchive(env),
    clusterId: required(env, "QUORUMBOOK_CLUSTER_ID"),
    ...readClusterSecrets(env, nats === undefined),
    ...guards,
    saleGainMax: readSaleGainMax(optional(env, "QUORUMBOOK_SALE_GAIN_MAX")),
    receiptKey: readReceiptKey(env),
    ...readKeyHistory(optional(env, "QUORUMBOOK_RECEIPT_KEY")),
    backup: readBackupSettings(env),
    raftTls: readRaftTls(env),
    raftPulses: readSwitch("QUORUMBOOK_RAFT_PULSES", optional(env, "QUORUMBOOK_RAFT_PULSES")),
    nats,
    ...readAuthServers(env),
    webRoot: optional(env, "QUORUMBOOK_WEB_ROOT") || undefined,
    ownPage: readOptionalUrl(env, "QUORUMBOOK_OWN_PAGE"),
    caddyHost: optional(env, "QUORUMBOOK_CADDY_HOST") || undefined,
    issuer: optional(env, "QUORUMBOOK_ISSUER"),
    audience: optional(env, "QUORUMBOOK_AUDIENCE"),
    bankroll: readBankroll(optional(env, "QUORUMBOOK_BANKROLL")),
    ...(readRoom(env) && { isRoom: true }),
    payUrl: readPayUrl(optional(env, "QUORUMBOOK_PAY_URL")),
    fund: readFund(optional(env, "QUORUMBOOK_FUND"), readBankroll(optional(env, "QUORUMBOOK_BANKROLL"))),
    ...readOpening(env, guards),
    connectionsPerAddress: readConnections(optional(env, "QUORUMBOOK_CONNECTIONS_PER_ADDRESS")),
    ownOrigins: ["QUORUMBOOK_ORIGIN", "QUORUMBOOK_OWN_PAGE"].flatMap(
      (name) => parseOrigins(optional(env, name)) ?? [],
    ),
    apiOrigins: readOrigins("QUORUMBOOK_API_ORIGINS", optional(env, "QUORUMBOOK_API_ORIGINS")),
    rateLimit: readFactor("QUORUMBOOK_RATE_LIMIT", optional(env, "QUORUMBOOK_RATE_LIMIT")),
    trustedProxies: readProxies("QUORUMBOOK_TRUSTED_PROXIES", optional(env, "QUORUMBOOK_TRUSTED_PROXIES")),
    clockWaitSeconds: readClockWait(env),
    sockets: readSockets(optional(env, "QUORUMBOOK_SOCKETS")),
    logLevel: readLogLevel("QUORUMBOOK_LOG_LEVEL", optional(env, "QUORUMBOOK_LOG_LEVEL")),
  };
}

function readClusterSecrets(
  env: Environment,
  usesRaft: boolean,
): Pick<NodeConfig, "clusterSecret" | "clusterSecretOther" | "memberKey"> {
  const secret = optional(env, "QUORUMBOOK_CLUSTER_SECRET");
  const other = optional(env, "QUORUMBOOK_CLUSTER_SECRET_OTHER");
  const host = optional(env, "QUORUMBOOK_HOST");
  const makesReceiptKey = optional(env, "QUORUMBOOK_RECEIPT_KEY") === "";
  if (other !== "" && secret === "")
    throw new ConfigError("QUORUMBOOK_CLUSTER_SECRET", "must be set if QUORUMBOOK_CLUSTER_SECRET_OTHER is");
  if (other !== "" && makesReceiptKey) {
    throw new ConfigError(
      "QUORUMBOOK_RECEIPT_KEY",
      "must be set before the secret changes, or the key of receipts changes with it. Save the key with: quorumbook game-node --print-receipt-key",
    );
  }
  // One long secret is enough during a change, so that a running cluster can leave a short one behind.
  const isShort = Math.max(secret.length, other.length) < SECRET_LENGTH_MIN;
  if (isShort && (usesRaft || makesReceiptKey) && !LOOPBACK.test(host)) {
    throw new ConfigError(
      "QUORUMBOOK_CLUSTER_SECRET",
      `must have at least ${SECRET_LENGTH_MIN} characters, because the node listens on ${host}. Create one with: openssl rand -base64 32`,
    );
  }
  return {
    clusterSecret: secret || undefined,
    clusterSecretOther: other || undefined,
    memberKey: secret !== "" && LOOPBACK.test(host) ? memberKeyOf(secret) : undefined,
  };
}

function readArchive(env: Environment): ArchiveSettings {
  const folder = join(required(env, "QUORUMBOOK_NODE_DATA"), ARCHIVE_FOLDER);
  // With this setting, deposits and limits read files as they are applied, and a node that lacks one stops.
  const rows = optional(env, "QUORUMBOOK_ARCHIVE_TEST_ROWS");
  if (rows === "") return { folder, policy: readArchivePolicy(env) };
  if (/^[1-9]\d{0,3}$/.test(rows))
    return { folder, policy: { ageMs: 0, rows: Number(rows) }, pace: TEST_PACE };
  throw new ConfigError("QUORUMBOOK_ARCHIVE_TEST_ROWS", `"${rows}" must be a whole number from 1 to 9999`);
}

function readArchivePolicy(env: Environment): ArchivePolicy | undefined {
  const days = optional(env, "QUORUMBOOK_ARCHIVE_DAYS");
  if (days === "") return {};
  if (days.toLowerCase() === "never") return undefined;
  if (/^\d{1,5}$/.test(days) && Number(days) >= ARCHIVE_DAYS_MIN) return { ageMs: Number(days) * DAY_MS };
  throw new ConfigError(
    "QUORUMBOOK_ARCHIVE_DAYS",
    `"${days}" must be a whole number of at least ${ARCHIVE_DAYS_MIN}, or never. To archive sooner, leave it out and turn on the rule archiveEarly`,
  );
}

function readSaleGainMax(value: string): number | undefined {
  if (value === "") return undefined;
  if (/^\d{1,12}$/.test(value)) return Number(value);
  throw new ConfigError(
    "QUORUMBOOK_SALE_GAIN_MAX",
    `"${value}" must be a whole number of minor units, with 12 digits at most`,
  );
}

function readSecondPerson(value: string): GuardedAction[] {
  if (value === "none") return [];
  return (value.match(/[^\s,]+/g) ?? []).map((action) => {
    if (GUARDED_ACTIONS.includes(action as GuardedAction)) return action as GuardedAction;
    throw new ConfigError(
      "QUORUMBOOK_SECOND_PERSON",
      `"${action}" must be settle, void, bankroll or payments`,
    );
  });
}

/** Returns the key that the nodes sign with now, as PEM. @throws ConfigError if they have no lasting key */
export function receiptKeyPem(env: Environment): string {
  if (optional(env, "QUORUMBOOK_RECEIPT_KEY") === "") required(env, "QUORUMBOOK_CLUSTER_SECRET");
  return readReceiptKey(env).export({ format: "pem", type: "pkcs8" });
}

function readReceiptKey(env: Environment): KeyObject {
  const variable = "QUORUMBOOK_RECEIPT_KEY";
  const path = optional(env, variable);
  if (path === "") {
    const secret = optional(env, "QUORUMBOOK_CLUSTER_SECRET") || undefined;
    return receiptKeyFor(required(env, "QUORUMBOOK_CLUSTER_ID"), secret);
  }
  const pem = readPemFile(variable, path);
  try {
    return receiptKeyOf(pem);
  } catch (error) {
    throw new ConfigError(
      variable,
      `${path} must be an Ed25519 private key in PEM, without a passphrase (${(error as Error).message})`,
    );
  }
}

function readKeyHistory(path: string): Pick<NodeConfig, "receiptOrigin" | "retiredReceiptKeys"> {
  if (path === "") return { receiptOrigin: undefined };
  const pem = readPemFile("QUORUMBOOK_RECEIPT_KEY", path);
  return { receiptOrigin: originIn(pem), retiredReceiptKeys: retiredIn(pem) };
}

/** All three files must be named, or none. The transport checks their contents. */
export function readRaftTls(env: Environment): NodeConfig["raftTls"] {
  const variables = [
    "QUORUMBOOK_RAFT_TLS_KEY",
    "QUORUMBOOK_RAFT_TLS_CERT",
    "QUORUMBOOK_RAFT_TLS_CA",
  ] as const;
  if (variables.every((variable) => optional(env, variable) === "")) return undefined;
  const [key, cert, ca] = variables.map((variable) => readPemFile(variable, required(env, variable))) as [
    string,
    string,
    string,
  ];
  return { key, cert, ca };
}

function readNats(env: Environment): NatsSettings | undefined {
  const log = optional(env, "QUORUMBOOK_LOG");
  if (log === "raft-store") return undefined;
  const { servers, encrypted } = readServers(log);
  const given = (name: string): string | undefined => optional(env, name) || undefined;
  const file = (name: string): string | undefined => {
    const path = given(name);
    return path === undefined ? undefined : readPemFile(name, path);
  };
  const ca = file("QUORUMBOOK_NATS_TLS_CA");
  const cert = file("QUORUMBOOK_NATS_TLS_CERT");
  const key = file("QUORUMBOOK_NATS_TLS_KEY");
  if ((cert === undefined) !== (key === undefined)) {
    throw new ConfigError(
      "QUORUMBOOK_NATS_TLS_CERT",
      "set both this and QUORUMBOOK_NATS_TLS_KEY, or neither",
    );
  }
  const wantsTls = encrypted || ca !== undefined || cert !== undefined;
  return {
    servers,
    replicas: readReplicas(optional(env, "QUORUMBOOK_NATS_REPLICAS")),
    tls: wantsTls
      ? {
          ...(ca !== undefined && { ca }),
          ...(cert !== undefined && { cert }),
          ...(key !== undefined && { key }),
        }
      : undefined,
    user: given("QUORUMBOOK_NATS_USER"),
    password: given("QUORUMBOOK_NATS_PASSWORD"),
    token: given("QUORUMBOOK_NATS_TOKEN"),
    creds: file("QUORUMBOOK_NATS_CREDS"),
  };
}

/** Reads `nats://a:4222,b:4222`. Later addresses may repeat the scheme. */
function readServers(value: string): { readonly servers: readonly string[]; readonly encrypted: boolean } {
  const variable = "QUORUMBOOK_LOG";
  const wanted = "raft-store, or nats://host:port,host:port,… (or tls://…)";
  const scheme = /^(nats|tls):\/\//.exec(value)?.[1];
  if (scheme === undefined) throw new ConfigError(variable, `"${value}" is not ${wanted}`);
  const servers = value.split(",").map((each) => {
    const address = each.trim().replace(`${scheme}://`, "");
    if (address.includes("@")) {
      throw new ConfigError(
        variable,
        "holds credentials: use QUORUMBOOK_NATS_USER and QUORUMBOOK_NATS_PASSWORD",
      );
    }
    if (/^([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(:\d{1,5})?$/.test(address)) return address;
    throw new ConfigError(variable, `"${address}" is not a server address; use ${wanted}`);
  });
  return { servers, encrypted: scheme === "tls" };
}

function readReplicas(value: string): number {
  if (value === "1" || value === "3" || value === "5") return Number(value);
  throw new ConfigError("QUORUMBOOK_NATS_REPLICAS", `"${value}" must be 1, 3 or 5`);
}

function nodeName(variable: string, value: string): string {
  if (!/^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/.test(value)) {
    throw new ConfigError(
      variable,
      `"${value}" must be a node id: up to 63 letters, digits, ".", "-" and "_"`,
    );
  }
  return value;
}

function readPort(variable: string, value: string): number {
  const port = /^\d{1,5}$/.test(value) ? Number(value) : Number.NaN;
  if (!(port <= 65_535)) throw new ConfigError(variable, `"${value}" must be a port from 0 to 65535`);
  return port;
}

function readUrl(variable: string, value: string): URL {
  const url = URL.parse(value);
  if (url === null || (url.protocol !== "http:" && url.protocol !== "https:")) {
    throw new ConfigError(variable, `"${value}" must be an http or https URL`);
  }
  return url;
}

function readAuthServers(env: Environment): Pick<NodeConfig, "jwksUrl" | "revocationsUrl" | "authUrls"> {
  const variable = "QUORUMBOOK_AUTH_URLS";
  const authUrls = (optional(env, variable).match(/[^\s,;]+/g) ?? []).map((text) => readUrl(variable, text));
  const withPath = authUrls.find(({ pathname }) => pathname !== "/");
  if (withPath !== undefined) throw new ConfigError(variable, `"${withPath.href}" must have no path`);
  const [first] = authUrls;
  if (first !== undefined) {
    const jwksUrl = new URL("/api/auth/.well-known/jwks.json", first);
    return { jwksUrl, revocationsUrl: new URL("/internal/revocations", first), authUrls };
  }
  const jwksUrl = readOptionalUrl(env, "QUORUMBOOK_JWKS_URL");
  if (jwksUrl === undefined) throw new ConfigError("QUORUMBOOK_JWKS_URL", `is required without ${variable}`);
  const revocationsUrl = readOptionalUrl(env, "QUORUMBOOK_REVOCATIONS_URL");
  return { jwksUrl, revocationsUrl: revocationsUrl ?? new URL("/internal/revocations", jwksUrl) };
}

function readOptionalUrl(env: Environment, variable: string): URL | undefined {
  const value = optional(env, variable);
  return value === "" ? undefined : readUrl(variable, value);
}

/** Reads `a=x,b=y` as pairs. Empty text gives an empty list. */
function readPairs(variable: string, value: string): [string, string][] {
  if (value === "") return [];
  return value.split(",").map((pair) => {
    const at = pair.indexOf("=");
    if (at < 1 || at === pair.length - 1)
      throw new ConfigError(variable, `"${pair}" is not of the form id=address`);
    return [nodeName(variable, pair.slice(0, at).trim()), pair.slice(at + 1).trim()];
  });
}

function readPeers(value: string): ReadonlyMap<string, string> {
  const peers = new Map<string, string>();
  for (const [id, address] of readPairs("QUORUMBOOK_PEERS", value)) {
    if (peers.has(id)) throw new ConfigError("QUORUMBOOK_PEERS", `names ${id} twice`);
    if (!/^.+:\d{1,5}$/.test(address))
      throw new ConfigError("QUORUMBOOK_PEERS", `"${address}" is not host:port`);
    peers.set(id, address);
  }
  return peers;
}

function readRaftPort(env: Environment, listen = ""): number {
  return readPort("QUORUMBOOK_RAFT_PORT", optional(env, "QUORUMBOOK_RAFT_PORT") || listen.replace(/.*:/, ""));
}

function readAdvertised(value: string): string | undefined {
  if (value === "" || /^.+:\d{1,5}$/.test(value)) return value || undefined;
  throw new ConfigError("QUORUMBOOK_RAFT_ADVERTISE", `"${value}" is not host:port`);
}

function readPeerUrls(value: string): ReadonlyMap<string, URL> {
  const pairs = readPairs("QUORUMBOOK_PEER_URLS", value);
  return new Map(pairs.map(([id, url]) => [id, readUrl("QUORUMBOOK_PEER_URLS", url)]));
}

function readConnections(value: string): number {
  if (/^[1-9]\d{0,6}$/.test(value)) return Number(value);
  throw new ConfigError(
    "QUORUMBOOK_CONNECTIONS_PER_ADDRESS",
    `"${value}" must be a whole number from 1 to 9999999`,
  );
}

function readBankroll(value: string): number {
  const amount = /^\d{1,12}$/.test(value) ? Number(value) : Number.NaN;
  if (!(amount >= 1 && amount <= BANKROLL_MAX)) {
    throw new ConfigError(
      "QUORUMBOOK_BANKROLL",
      `"${value}" must be a whole number of minor units from 1 to ${BANKROLL_MAX}`,
    );
  }
  return amount;
}

function readPayUrl(value: string): string | undefined {
  if (value === "") return undefined;
  if (/^https?:\/\//.test(value) && URL.canParse(value)) return value;
  throw new ConfigError(
    "QUORUMBOOK_PAY_URL",
    `"${value}" must be an address such as https://pay.example/start?payment={id}`,
  );
}

function readFund(value: string, bankroll: number): number {
  if (/^\d{1,12}$/.test(value) && Number(value) <= bankroll) return Number(value);
  throw new ConfigError(
    "QUORUMBOOK_FUND",
    `"${value}" must be a whole number of minor units from 0 to the bankroll, ${bankroll}`,
  );
}

function readSockets(value: string): SocketChoice {
  if (value === "auto" || value === "uws" || value === "ws") return value;
  throw new ConfigError("QUORUMBOOK_SOCKETS", `"${value}" must be auto, uws or ws`);
}
