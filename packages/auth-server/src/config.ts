// The one reader of the environment: variables in, a validated configuration out.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import {
  ACCESS_LIFETIME_MAX,
  BACKUP_KEY,
  ConfigError,
  type Environment,
  type Item,
  optionalFrom,
  readBackupKeys,
  readFactor,
  readHost,
  readLogLevel,
  readProxies,
  readSwitch,
  readTrial,
  required,
  SHARED_VARIABLES,
  TRIAL,
  type Variables,
  readOrigins,
} from "@quorumbook/server-kit";
import { NEWS_VARIABLES, type NewsConfig, readNewsConfig } from "./news/config.ts";
import { PASSWORD_LENGTH_MIN, passwordWeakness } from "./passwords/password-policy.ts";
import { hasStrayPercent, strayPercent } from "./stray-percent.ts";
import { USERNAME_PATTERN } from "./contract/user.ts";
import { readWaysInConfig, WAYS_IN_VARIABLES, type WaysInConfig } from "./ways-in-config.ts";

export interface AuthConfig extends WaysInConfig {
  /** What is wrong with the names of its settings. */
  readonly misspelt?: readonly Item[];
  readonly host: string;
  /** 0 lets the system choose. */
  readonly port: number;
  /** Folder of the embedded store and the signing keys. */
  readonly dataDir: string;
  /** Another database than the embedded one. */
  readonly databaseUrl: URL | undefined;
  /** With it the signing keys are in the database, encrypted. */
  readonly keysSecret?: string | undefined;
  readonly admin: { readonly username: string; readonly password: string } | undefined;
  readonly issuer: string;
  readonly audience: string;
  /** Life of an access token, seconds. */
  readonly accessLifetime: number;
  /** Seconds until an unused session ends. */
  readonly sessionIdle: number;
  /** It takes the place of `sessionIdle` in a book that has had a cashier. */
  readonly realMoneySessionIdle?: number;
  /** Seconds until every session ends. */
  readonly sessionLifetime: number;
  /** Whether bettors stay signed in for a year, while the book has never had real money. */
  readonly longSessions?: boolean;
  /** Factor on all rate limits; 0 switches them off. */
  readonly rateLimit: number;
  /** The pages of these other origins may use the API. */
  readonly apiOrigins?: readonly string[] | undefined;
  /** Whether staff without a second factor may do no more than a bettor. */
  readonly adminsNeedSecondFactor: boolean;
  /** False if some actions need two admins: a promoted account could belong to the same person. */
  readonly adminsMayPromote: boolean;
  /** True if payments need two admins. A cashier's key needs none, so only the server makes one. */
  readonly paymentsNeedTwo: boolean;
  /** The page's origin, such as `https://bets.example`. If undefined, it is taken from the request. */
  readonly pageOrigin: string | undefined;
  /** The fewest characters of a new password. */
  readonly passwordLengthMin: number;
  /** The value of Strict-Transport-Security. */
  readonly hsts: string;
  /** The address at which this machine's own Caddy serves the page. */
  readonly caddyHost?: string | undefined;
  /** New accounts of one address a minute. */
  readonly registrations: number;
  readonly news: NewsConfig;
  /** Built web app, or undefined to serve none. */
  readonly webRoot: string | undefined;
  /** Peers whose X-Forwarded-For is trusted, in addition to loopback. */
  readonly trustedProxies: readonly string[];
  /** Public keys. Without one, the accounts never leave this server. */
  readonly backupKeys?: readonly string[];
  /** A book exists already, so accounts without customers must be compared with it before they serve. */
  readonly awaitsBook?: boolean;
  /** The file by which this server finds the launcher that runs the feeds. */
  readonly runningFile?: string | undefined;
  /** A trial restore sends nothing. */
  readonly isTrial?: boolean;
  readonly logLevel: string;
}

/** Roughly the number of passwords that this server can hash in a minute. */
const REGISTRATIONS_MAX = 6_000;
const SESSION_LIFETIME_MAX = 366 * 86_400;
/** The length of the passwords that `create-admin` generates. */
const GENERATED_PASSWORD_LENGTH = 24;

/** Whoever has a dump of the database can try secrets without a limit. */
const KEYS_SECRET_LENGTH_MIN = 32;

/** Two years (ASVS 14.4.5). `off` also makes browsers forget an earlier header. */
const HSTS = new Map([
  ["off", "max-age=0"],
  ["host", "max-age=63072000"],
  ["subdomains", "max-age=63072000; includeSubDomains"],
  ["preload", "max-age=63072000; includeSubDomains; preload"],
]);

export const VARIABLES: Variables = [
  SHARED_VARIABLES.host,
  ["QUORUMBOOK_AUTH_PORT", undefined, "port to listen on; 0 lets the system choose"],
  ["QUORUMBOOK_AUTH_DATA", undefined, "folder of the SQLite file and the signing keys"],
  SHARED_VARIABLES.databaseUrl,
  [
    "QUORUMBOOK_KEYS_SECRET",
    "",
    "keeps the [signing keys in the database](docs/operate/outages.md#shared-signing-keys), encrypted, so that several servers share them",
  ],
  ["QUORUMBOOK_ADMIN", "", "`name:password` of the first admin, created at the start if there is no admin"],
  ["QUORUMBOOK_ISSUER", "quorumbook", "`iss` of the tokens"],
  ["QUORUMBOOK_AUDIENCE", "quorumbook", "`aud` of the tokens"],
  SHARED_VARIABLES.accessTtl,
  [
    "QUORUMBOOK_SESSION_IDLE",
    "",
    "seconds after which an unused session ends, 60 or more; if unset, 2592000, or 1800 in a book that has had a cashier",
  ],
  ["QUORUMBOOK_SESSION_TTL", "2592000", "seconds after which a user must log in again, 60 or more"],
  [
    "QUORUMBOOK_LONG_SESSIONS",
    "0",
    "`1`: in a book that has never had a cashier, [members stay signed in](docs/security/accounts.md#sessions-and-tokens) for a year, and the reset links that staff make for them last a day",
  ],
  SHARED_VARIABLES.rateLimit,
  SHARED_VARIABLES.apiOrigins,
  [
    "QUORUMBOOK_ADMIN_SECOND_FACTOR",
    "0",
    "`1`: all staff have only a bettor's rights until they log in with a [passkey or recovery code](docs/security/accounts.md#second-factor)",
  ],
  [
    "QUORUMBOOK_SECOND_PERSON",
    "",
    "as on the game nodes; if set, [only commands on the server](docs/security/two-admins.md#commands-that-need-server-access) make admins, traders, cashiers and reset links, or disable an admin",
  ],
  [
    "QUORUMBOOK_ORIGIN",
    "",
    "address of the web page, `https://bets.example`; if unset, what the gateway reports",
  ],
  [
    "QUORUMBOOK_PASSWORD_LENGTH",
    String(PASSWORD_LENGTH_MIN),
    `fewest characters of a new password, ${PASSWORD_LENGTH_MIN} to ${GENERATED_PASSWORD_LENGTH}`,
  ],
  [
    "QUORUMBOOK_CADDY_HOST",
    "",
    "with this, auth-server leaves the check of the page's certificate to the nodes; `start --domain` sets it",
  ],
  [
    "QUORUMBOOK_HSTS",
    "subdomains",
    "where browsers must use HTTPS for two years: `off`, `host`, `subdomains`, or `preload` for the browsers' lists",
  ],
  ["QUORUMBOOK_REGISTRATIONS", "20", "new accounts of one address a minute, 1 or more"],
  ...WAYS_IN_VARIABLES,
  ...NEWS_VARIABLES,
  [
    "QUORUMBOOK_WEB_ROOT",
    "",
    "folder of the built web page, which the package has in `dist/web`; if unset, none is served",
  ],
  SHARED_VARIABLES.trustedProxies,
  BACKUP_KEY,
  [
    "QUORUMBOOK_AWAIT_BOOK",
    "0",
    "accounts without customers always take sign-ups only after a node has [compared them with its book](docs/operate/disaster-recovery.md#lost-accounts). With `1`, everything else waits too, so they stay empty for a restore; `quorumbook start` sets it",
  ],
  [
    "QUORUMBOOK_IN_CLUSTER",
    "0",
    "`1`: if its secret does not open the signing keys, the server waits for that of a [rotation](docs/security/secrets.md) which it has missed; `join` sets it",
  ],
  [
    "QUORUMBOOK_RUNNING_FILE",
    "",
    "the file that lists the processes of `quorumbook start`, which sets it. Without it, no [competition](docs/guides/feeds.md#choose-a-competition) can be chosen on the page",
  ],
  TRIAL,
  SHARED_VARIABLES.logLevel,
];

const optional = optionalFrom(VARIABLES);

/**
 * Reads and checks the whole configuration of the server.
 *
 * @throws ConfigError naming the first variable that is missing or wrong
 */
export function readConfig(env: Environment): AuthConfig {
  const store = readStoreConfig(env);
  return {
    ...store,
    ...readWaysInConfig(env),
    runningFile: optional(env, "QUORUMBOOK_RUNNING_FILE") || undefined,
    ...(readTrial(env) && { isTrial: true, mail: undefined, runningFile: undefined }),
    awaitsBook: readSwitch("QUORUMBOOK_AWAIT_BOOK", optional(env, "QUORUMBOOK_AWAIT_BOOK")),
    host: readHost("QUORUMBOOK_HOST", optional(env, "QUORUMBOOK_HOST")),
    port: readInteger("QUORUMBOOK_AUTH_PORT", required(env, "QUORUMBOOK_AUTH_PORT"), 0, 65_535),
    admin: readAdmin(optional(env, "QUORUMBOOK_ADMIN"), store.passwordLengthMin),
    accessLifetime: readInteger(
      "QUORUMBOOK_ACCESS_TTL",
      optional(env, "QUORUMBOOK_ACCESS_TTL"),
      1,
      ACCESS_LIFETIME_MAX,
    ),
    ...(env["QUORUMBOOK_SESSION_IDLE"]
      ? { sessionIdle: readSessionSeconds(env, "QUORUMBOOK_SESSION_IDLE") }
      : { sessionIdle: 2_592_000, realMoneySessionIdle: 1_800 }),
    sessionLifetime: readSessionSeconds(env, "QUORUMBOOK_SESSION_TTL"),
    ...(readSwitch("QUORUMBOOK_LONG_SESSIONS", optional(env, "QUORUMBOOK_LONG_SESSIONS")) && {
      longSessions: true,
    }),
    issuer: optional(env, "QUORUMBOOK_ISSUER"),
    audience: optional(env, "QUORUMBOOK_AUDIENCE"),
    apiOrigins: readOrigins("QUORUMBOOK_API_ORIGINS", optional(env, "QUORUMBOOK_API_ORIGINS")),
    rateLimit: readFactor("QUORUMBOOK_RATE_LIMIT", optional(env, "QUORUMBOOK_RATE_LIMIT")),
    adminsNeedSecondFactor: readSwitch(
      "QUORUMBOOK_ADMIN_SECOND_FACTOR",
      optional(env, "QUORUMBOOK_ADMIN_SECOND_FACTOR"),
    ),
    adminsMayPromote: ["", "none"].includes(optional(env, "QUORUMBOOK_SECOND_PERSON")),
    paymentsNeedTwo: /payments|bankroll/i.test(optional(env, "QUORUMBOOK_SECOND_PERSON")),
    caddyHost: optional(env, "QUORUMBOOK_CADDY_HOST") || undefined,
    hsts: readHsts(optional(env, "QUORUMBOOK_HSTS")),
    registrations: readInteger(
      "QUORUMBOOK_REGISTRATIONS",
      optional(env, "QUORUMBOOK_REGISTRATIONS"),
      1,
      REGISTRATIONS_MAX,
    ),
    // Without the book, there is nothing to push or to post to a chat.
    news: { ...readNewsConfig(env), ...(readTrial(env) && { bookUrl: undefined }) },
    webRoot: readWebRoot(optional(env, "QUORUMBOOK_WEB_ROOT")),
    trustedProxies: readProxies("QUORUMBOOK_TRUSTED_PROXIES", optional(env, "QUORUMBOOK_TRUSTED_PROXIES")),
    backupKeys: readBackupKeys(env),
    logLevel: readLogLevel("QUORUMBOOK_LOG_LEVEL", optional(env, "QUORUMBOOK_LOG_LEVEL")),
  };
}

/**
 * The settings that the command line needs.
 *
 * @throws ConfigError as {@link readConfig}
 */
export function readStoreConfig(
  env: Environment,
): Pick<AuthConfig, "dataDir" | "databaseUrl" | "keysSecret" | "passwordLengthMin" | "pageOrigin"> {
  return {
    pageOrigin: readOrigin(optional(env, "QUORUMBOOK_ORIGIN")),
    dataDir: required(env, "QUORUMBOOK_AUTH_DATA"),
    databaseUrl: readDatabaseUrl(optional(env, "DATABASE_URL")),
    keysSecret: readKeysSecret(optional(env, "QUORUMBOOK_KEYS_SECRET")),
    passwordLengthMin: readInteger(
      "QUORUMBOOK_PASSWORD_LENGTH",
      optional(env, "QUORUMBOOK_PASSWORD_LENGTH"),
      PASSWORD_LENGTH_MIN,
      GENERATED_PASSWORD_LENGTH,
    ),
  };
}

function readKeysSecret(value: string): string | undefined {
  const secret = value.trim();
  if (secret === "") return undefined;
  if (secret.length >= KEYS_SECRET_LENGTH_MIN) return secret;
  throw new ConfigError(
    "QUORUMBOOK_KEYS_SECRET",
    `must have ${KEYS_SECRET_LENGTH_MIN} characters or more. Make one with: head -c 32 /dev/urandom | base64`,
  );
}

function readHsts(value: string): string {
  const header = HSTS.get(value);
  if (header !== undefined) return header;
  throw new ConfigError("QUORUMBOOK_HSTS", `"${value}" must be one of ${[...HSTS.keys()].join(", ")}`);
}

function readOrigin(value: string): string | undefined {
  if (value === "") return undefined;
  const url = URL.parse(value);
  if (url === null || !/^https?:$/.test(url.protocol) || url.origin !== value) {
    throw new ConfigError("QUORUMBOOK_ORIGIN", `"${value}" is not of the form https://bets.example`);
  }
  return value;
}

function readSessionSeconds(env: Environment, variable: string): number {
  return readInteger(variable, optional(env, variable), 60, SESSION_LIFETIME_MAX);
}

function readInteger(variable: string, value: string, least: number, most: number): number {
  const number = /^\d{1,9}$/.test(value) ? Number(value) : Number.NaN;
  if (!(number >= least && number <= most)) {
    throw new ConfigError(variable, `"${value}" must be a whole number from ${least} to ${most}`);
  }
  return number;
}

/** The URL holds a password, so no message repeats it. */
function readDatabaseUrl(value: string): URL | undefined {
  if (value === "") return undefined;
  const url = URL.parse(value);
  if (url === null || url.protocol !== "mysql:" || url.hostname === "" || url.pathname.length < 2) {
    throw new ConfigError(
      "DATABASE_URL",
      "is not of the form mysql://user:password@host:port/database. Percent-encode special characters in the password, such as %23 for #",
    );
  }
  if ([url.username, url.password, url.pathname].some(hasStrayPercent)) throw strayPercent("DATABASE_URL");
  return url;
}

/** Messages never repeat the value, because any part of it may be a password. */
function readAdmin(value: string, passwordLengthMin: number): AuthConfig["admin"] {
  if (value === "") return undefined;
  const at = value.indexOf(":");
  const username = value.slice(0, Math.max(at, 0));
  const password = value.slice(at + 1);
  if (at < 0) throw new ConfigError("QUORUMBOOK_ADMIN", "is not of the form name:password");
  if (!new RegExp(USERNAME_PATTERN).test(username)) {
    throw new ConfigError("QUORUMBOOK_ADMIN", "the name must be 3 to 32 of A–Z a–z 0–9 . _ -");
  }
  const weakness = passwordWeakness(password, passwordLengthMin);
  if (weakness !== undefined) throw new ConfigError("QUORUMBOOK_ADMIN", `the password ${weakness}`);
  return { username, password };
}

function readWebRoot(value: string): string | undefined {
  if (value === "") return undefined;
  if (!existsSync(join(value, "index.html"))) {
    throw new ConfigError("QUORUMBOOK_WEB_ROOT", `there is no index.html in ${value}; is the web app built?`);
  }
  return resolve(value);
}
