// The settings that a cluster can hold, and the servers that read each. A test compares this with their declarations.
import type { Server } from "../shared-values/keeper.ts";

function named(words: string): string[] {
  return words
    .trim()
    .split(/\s+/)
    .map((word) => (/^(?:AWS|DATABASE)_/.test(word) ? word : `QUORUMBOOK_${word}`));
}

const OF_BOTH =
  "API_ORIGINS BACKUP_KEY LOG_LEVEL ORIGIN RATE_LIMIT TRUSTED_PROXIES SECOND_PERSON ADMIN_SECOND_FACTOR";

export const READERS: Readonly<Record<Server, readonly string[]>> = {
  node: named(`${OF_BOTH} ARCHIVE_DAYS BACKUP_DAYS BACKUP_URL CLOCK_WAIT CONNECTIONS_PER_ADDRESS NO_BACKUP PAY_URL SALE_GAIN_MAX
    AWS_ACCESS_KEY_ID AWS_ENDPOINT_URL AWS_PROFILE AWS_REGION AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN`),
  auth: named(`${OF_BOTH} ACCESS_TTL DATABASE_URL HSTS KEYS_SECRET LONG_SESSIONS MAIL_FROM NEWS_HOSTS NEWS_SECONDS OIDC_CLIENT_ID
    OIDC_CLIENT_SECRET OIDC_ISSUER OIDC_LABEL PASSWORD_LENGTH REGISTRATION REGISTRATIONS SESSION_IDLE SESSION_TTL
    SHOW_NAMES SITE_NAME SMTP_URL`),
  gateway: named("GATEWAY_BALANCERS GATEWAY_IDLE_SECONDS GATEWAY_PLAIN GATEWAY_SILENT_MS"),
  // The feeds make their key in the database.
  feeds: named(`DATABASE_URL KEYS_SECRET FEEDS FOOTBALL_DATA_KEY FOOTBALL_DATA_URL ODDS_API_KEY ODDS_API_URL
    FOOTBALL_DATA_ENCODING ODDS_API_ENCODING OPENFOOTBALL_ENCODING OPENLIGADB_ENCODING
    OPENFOOTBALL_URL OPENLIGADB_URL TOURNAMENT_ROUNDS WHOLE_ROUNDS`),
  all: named("ACME_URL CASHIER_PORT DOMAIN"),
};

/** The cluster has made these, so the operator does not choose them. */
export const CLUSTER_SECRETS = named("KEYS_SECRET CLUSTER_SECRET CLUSTER_SECRET_OTHER RECEIPT_KEY");
export const OF_A_NEW_BOOK = named("ADMIN BANKROLL FUND NODES RULES");
/** The book itself keeps the strictest value that any machine has. */
export const GUARDS = named("SECOND_PERSON ADMIN_SECOND_FACTOR SALE_GAIN_MAX");

/** These say where the backup's store is, and how to log in there. */
export const OF_THE_STORE = /^AWS_|_BACKUP_URL$/;

/** `start` reads these itself each time, so nothing restarts for them. */
const OF_START = named("JOIN_SECRET");

export const HOLDABLE = [...new Set(Object.values(READERS).flat()), ...OF_START]
  .filter((name) => !CLUSTER_SECRETS.includes(name))
  .sort();

/** These tune one machine, or are its own login at a service. */
const MAY_DIFFER =
  named(`CLOCK_WAIT CONNECTIONS_PER_ADDRESS GATEWAY_BALANCERS GATEWAY_IDLE_SECONDS GATEWAY_PLAIN GATEWAY_SILENT_MS LOG_LEVEL
  JOIN_SECRET NEWS_SECONDS TRUSTED_PROXIES AWS_ACCESS_KEY_ID AWS_PROFILE AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN`);

export const MUST_AGREE = HOLDABLE.filter((name) => !MAY_DIFFER.includes(name) && !GUARDS.includes(name));

/**
 * A machine on which an adopted change fails goes back to its last values of these. None of them is a secret, protects
 * anything, or names a database or a store.
 */
export const REVERTIBLE =
  named(`ACME_URL DOMAIN FEEDS GATEWAY_IDLE_SECONDS GATEWAY_SILENT_MS LOG_LEVEL NEWS_SECONDS
  OIDC_LABEL ORIGIN SITE_NAME`);

/** Somebody else has issued these passwords, so only the operator can change them. */
export const PASSWORDS = named(
  "AWS_SECRET_ACCESS_KEY FOOTBALL_DATA_KEY JOIN_SECRET ODDS_API_KEY OIDC_CLIENT_SECRET",
);
export const URLS_WITH_PASSWORDS = named("DATABASE_URL SMTP_URL");
