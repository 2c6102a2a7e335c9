// The settings that several programs read, or that `quorumbook start` lists and passes on.
import { LOG_LEVELS } from "./config-readers.ts";
import type { Variable } from "./variables.ts";

/** Nodes without the revocation list accept a token until it expires, so it may live a day at most. */
export const ACCESS_LIFETIME_MAX = 86_400;
/** The WebSockets that one address may have open at a node, unless the operator allows more. */
export const SOCKETS_OF_ADDRESS_MAX = 500;

export const SHARED_VARIABLES = {
  host: ["QUORUMBOOK_HOST", "127.0.0.1", "address to listen on"],
  log: [
    "QUORUMBOOK_LOG",
    "raft-store",
    "what replicates the book: `raft-store`, or [NATS servers](docs/operate/nats.md) that run already, as `nats://host:port,…` or `tls://…`",
  ],
  bankroll: [
    "QUORUMBOOK_BANKROLL",
    "100000000",
    "house money of a new book, in minor units; required to open one with a cashier",
  ],
  fund: [
    "QUORUMBOOK_FUND",
    "0",
    "the part of that money that starts in the [fund of accumulators](docs/reference/accumulators.md#the-fund); without a fund, the book takes no accumulators",
  ],
  rules: [
    "QUORUMBOOK_RULES",
    "",
    '[rules](docs/guides/markets.md#rules) of a new book, such as its currency, welcome gift and default pricing, as JSON: `{"currency":{"code":"EUR","exponent":2}}`',
  ],
  accessTtl: [
    "QUORUMBOOK_ACCESS_TTL",
    "900",
    `lifetime of an access token in seconds, 1 to ${ACCESS_LIFETIME_MAX}`,
  ],
  connectionsPerAddress: [
    "QUORUMBOOK_CONNECTIONS_PER_ADDRESS",
    String(SOCKETS_OF_ADDRESS_MAX),
    "WebSockets that one address may have open at a node; raise it where a crowd shares one, as in a stadium",
  ],
  apiOrigins: [
    "QUORUMBOOK_API_ORIGINS",
    "",
    "other sites whose pages may [use the API](docs/guides/clients.md#use-the-api-from-your-own-site), without cookies: `https://a.example,https://b.example`",
  ],
  rateLimit: ["QUORUMBOOK_RATE_LIMIT", "1", "factor on all rate limits; 0 switches them off"],
  trustedProxies: [
    "QUORUMBOOK_TRUSTED_PROXIES",
    "",
    "addresses and networks whose `X-Forwarded-For` is trusted, in addition to loopback: `10.0.0.10,10.1.0.0/16`",
  ],
  sockets: [
    "QUORUMBOOK_SOCKETS",
    "auto",
    "server for REST and WebSocket: `uws` ([uWebSockets.js](packages/node-server/README.md#what-carries-it)), `ws` (Node's own), or `auto` (`uws` if it is installed, except behind the gateway of `start`)",
  ],
  databaseUrl: [
    "DATABASE_URL",
    "",
    "`mysql://user:password@host:port/database` keeps the accounts in MySQL or MariaDB, and `?galera=host,host` adds the other servers of a Galera cluster; if unset, they are in one SQLite file",
  ],
  logLevel: ["QUORUMBOOK_LOG_LEVEL", "info", `least severe level that is logged: ${LOG_LEVELS.join(", ")}`],
} satisfies Record<string, Variable>;
