// The names of all settings. A misspelt one would be ignored, and its default is often the unsafe side.
import type { Environment } from "./config-readers.ts";
import type { Item } from "./list/item-schema.ts";
import { itemOf } from "./list/item.ts";
import { editDistance } from "./edit-distance.ts";

const PREFIX = "QUORUMBOOK_";

/** Without their prefix. Each program must know those of the others too. scripts/test/settings.test.ts compares them with the declarations. */
const NAMES = `
  ACCESS_TTL ACME_URL ADDRESS ADMIN ADMIN_SECOND_FACTOR API_ORIGINS ARCHIVE_DAYS ARCHIVE_TEST_ROWS AUDIENCE AUTH_DATA AUTH_PORT AUTH_SERVER
  AUTH_URLS AWAIT_BOOK BACKUP_DAYS BACKUP_KEY BACKUP_URL BANKROLL BIND BOOK_URL CADDY_HOST CASHIER_PORT CLOCK_WAIT CLUSTER_ID CLUSTER_SECRET
  CLUSTER_SECRET_OTHER CONNECTIONS_PER_ADDRESS DATA DOMAIN FEEDS FOOTBALL_DATA_KEY FOOTBALL_DATA_URL FUND GATEWAY_AUTH
  GATEWAY_BALANCERS GATEWAY_DATA GATEWAY_DEMO GATEWAY_IDLE_SECONDS GATEWAY_NODES GATEWAY_NODES_FILE GATEWAY_PLAIN GATEWAY_PORT
  GATEWAY_SILENT_MS GATEWAY_SPARE_AUTH GATEWAY_SPARE_NODE
  HOST HSTS HTTP_PORT IN_CLUSTER ISSUER JOIN JOIN_SECRET JWKS_URL KEEP_CONTAINER KEYS_SECRET LISTEN LOG LOG_LEVEL LONG_SESSIONS MACHINES MAIL_FROM NATS_CREDS
  NATS_PASSWORD NATS_REPLICAS NATS_TLS_CA NATS_TLS_CERT NATS_TLS_KEY NATS_TOKEN NATS_USER NEWS_HOSTS NEWS_SECONDS NODES
  NODE_DATA NODE_ID NODE_SERVERS NO_BACKUP ODDS_API_KEY ODDS_API_URL OIDC_CLIENT_ID OIDC_CLIENT_SECRET OIDC_ISSUER OIDC_LABEL
  FOOTBALL_DATA_ENCODING ODDS_API_ENCODING OPENFOOTBALL_ENCODING OPENLIGADB_ENCODING
  OPENFOOTBALL_URL OPENLIGADB_URL ORIGIN OWN_PAGE PASSWORD PASSWORD_LENGTH PAY_URL PEERS PEER_URLS PLAYGROUND RAFT_ADVERTISE RAFT_PORT
  RAFT_PULSES RAFT_TLS_CA RAFT_TLS_CERT RAFT_TLS_KEY RATE_LIMIT RECEIPT_KEY REGISTRATION REGISTRATIONS REVOCATIONS_URL ROOM ROOM_KEY RULES
  RUNNING_FILE SALE_GAIN_MAX SECOND_PERSON SECRETS_FILE SESSION_IDLE SESSION_TTL SHOW_NAMES SITE_NAME SMTP_URL SOCKETS TOKEN
  TOURNAMENT_ROUNDS TRIAL TRUSTED_PROXIES URL USER WEBHOOK_SECRET WEB_ROOT WHOLE_ROUNDS
`;

export const KNOWN_SETTINGS: readonly string[] = [
  ...NAMES.trim()
    .split(/\s+/)
    .map((name) => PREFIX + name),
  "PORT",
  "DATABASE_URL",
];

/** Kubernetes adds these for each service, and ours are called quorumbook-…. */
const OF_KUBERNETES = /_SERVICE_(?:HOST|PORT(?:_\w+)?)$|_PORT_\d+_(?:TCP|UDP|SCTP)(?:_(?:PROTO|PORT|ADDR))?$/;

export interface UnknownSetting {
  readonly name: string;
  /** The setting that is spelt almost like it, if there is one. */
  readonly meant: string | undefined;
}

/** The variables that look like settings, and that no program reads. */
export function unknownSettings(env: Environment): UnknownSetting[] {
  return Object.entries(env).flatMap(([name, value = ""]) => {
    const [first = "", ...rest] = name.toUpperCase().split("_");
    const isOurs = rest.length > 0 && editDistance(`${first}_`, PREFIX) <= 2;
    if (!isOurs || value === "" || KNOWN_SETTINGS.includes(name)) return [];
    if (OF_KUBERNETES.test(name) || (name.endsWith("_PORT") && /^(?:tcp|udp|sctp):\/\//.test(value)))
      return [];
    return [{ name, meant: nearest(rest.join("_")) }];
  });
}

/** It names no value, because that may be a secret. */
export function describeUnknown({ name, meant }: UnknownSetting): string {
  return `${name} is not a setting, and has no effect.${meant === undefined ? "" : ` Did you mean ${meant}?`}`;
}

/** A name that is like no setting may belong to another program, so it is no finding. */
export function judgeSettings(env: Environment): Item[] {
  return unknownSettings(env)
    .filter(({ meant }) => meant !== undefined)
    .map((one) =>
      itemOf(
        "setting-misspelt",
        describeUnknown(one),
        "Correct the name in quorumbook.env or in the environment, and restart the book on that machine.",
        one.name,
      ),
    );
}

function nearest(typed: string): string | undefined {
  const [best] = KNOWN_SETTINGS.map((name) => ({
    name,
    edits: editDistance(typed, name.replace(PREFIX, "")),
  })).toSorted((a, b) => a.edits - b.edits);
  const editsMax = typed.length < 8 ? 1 : typed.length < 14 ? 2 : 3;
  return best !== undefined && best.edits <= editsMax ? best.name : undefined;
}
