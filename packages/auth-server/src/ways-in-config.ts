// The settings for registration, mail, the OpenID provider and the site.
import {
  ConfigError,
  cleanText,
  type Environment,
  optionalFrom,
  readRoom,
  readSwitch,
  ROOM,
  type Variables,
} from "@quorumbook/server-kit";
import type { MailSettings } from "./mail/outbox.ts";
import type { ProviderSettings } from "./oidc/provider.ts";
import { PRODUCT_NAME } from "./product-name.ts";
import type { SiteDefaults } from "./site/site.ts";
import { hasStrayPercent, strayPercent } from "./stray-percent.ts";

export const REGISTRATION_MODES = ["open", "invited", "closed"] as const;

export interface WaysInConfig {
  readonly registration: (typeof REGISTRATION_MODES)[number];
  readonly mail: MailSettings | undefined;
  readonly provider: ProviderSettings | undefined;
  readonly site: SiteDefaults;
  /** Set only in a room. An empty key signs nobody in. */
  readonly room?: { readonly hostKey: string };
}

export const WAYS_IN_VARIABLES: Variables = [
  ["QUORUMBOOK_REGISTRATION", "open", `who may open an account: ${REGISTRATION_MODES.join(", ")}`],
  [
    "QUORUMBOOK_SMTP_URL",
    "",
    "the server that sends [mail](docs/security/accounts.md#mail): `smtp://user:password@host:port` or `smtps://…`; mail also needs `QUORUMBOOK_ORIGIN`",
  ],
  ["QUORUMBOOK_MAIL_FROM", "", "the sender of mail, `book@bets.example`"],
  [
    "QUORUMBOOK_OIDC_ISSUER",
    "",
    "the [OpenID provider](docs/security/accounts.md#single-sign-on), `https://login.example`",
  ],
  ["QUORUMBOOK_OIDC_CLIENT_ID", "", "this book's id at the provider"],
  ["QUORUMBOOK_OIDC_CLIENT_SECRET", "", "this book's secret at the provider; a public client has none"],
  ["QUORUMBOOK_OIDC_LABEL", "", "the provider's name on the page; if unset, its host"],
  [
    "QUORUMBOOK_SITE_NAME",
    PRODUCT_NAME,
    "the `name` of the [site](docs/security/accounts.md#registration), until an admin sets one",
  ],
  [
    "QUORUMBOOK_SHOW_NAMES",
    "0",
    "`1`: users see each other's names on the leaderboard, until an admin sets the site's `showNames`",
  ],
  ROOM,
  [
    "QUORUMBOOK_ROOM_KEY",
    "",
    "the secret behind the host's sign-in link; `start --room` generates it at each start",
  ],
];

const optional = optionalFrom(WAYS_IN_VARIABLES);

/** @throws ConfigError naming the first variable that is missing or wrong */
export function readWaysInConfig(env: Environment): WaysInConfig {
  const mode = optional(env, "QUORUMBOOK_REGISTRATION");
  const registration = REGISTRATION_MODES.find((known) => known === mode);
  if (registration === undefined) {
    throw new ConfigError(
      "QUORUMBOOK_REGISTRATION",
      `"${mode}" must be one of ${REGISTRATION_MODES.join(", ")}`,
    );
  }
  return {
    registration,
    mail: readMail(env),
    provider: readProvider(env),
    ...(readRoom(env) && { room: { hostKey: optional(env, "QUORUMBOOK_ROOM_KEY") } }),
    site: {
      name: readLabel("QUORUMBOOK_SITE_NAME", optional(env, "QUORUMBOOK_SITE_NAME")),
      showNames: readSwitch("QUORUMBOOK_SHOW_NAMES", optional(env, "QUORUMBOOK_SHOW_NAMES")),
    },
  };
}

/** The URL holds a password, so no message repeats it. */
function readMail(env: Environment): MailSettings | undefined {
  const text = optional(env, "QUORUMBOOK_SMTP_URL");
  if (text === "") return undefined;
  const url = URL.parse(text);
  if (url === null || !/^smtps?:$/.test(url.protocol) || url.hostname === "") {
    throw new ConfigError(
      "QUORUMBOOK_SMTP_URL",
      "is not of the form smtp://user:password@host:port. Percent-encode special characters in the password, such as %23 for #",
    );
  }
  // The mailer sends a part that it cannot decode as it stands. That is what was typed, unless the parser has encoded a sign.
  if ([url.username, url.password].some((part) => hasStrayPercent(part) && !text.includes(part)))
    throw strayPercent("QUORUMBOOK_SMTP_URL");
  const from = optional(env, "QUORUMBOOK_MAIL_FROM").trim();
  if (!/^(?:[^\s<>@]+@[^\s<>@]+|[^<>\p{Cc}]*<[^\s<>@]+@[^\s<>@]+>)$/u.test(from)) {
    throw new ConfigError(
      "QUORUMBOOK_MAIL_FROM",
      `"${from}" must be the sender's address, such as book@bets.example`,
    );
  }
  return { url, from };
}

function readProvider(env: Environment): ProviderSettings | undefined {
  const text = optional(env, "QUORUMBOOK_OIDC_ISSUER");
  const clientId = optional(env, "QUORUMBOOK_OIDC_CLIENT_ID");
  if (text === "" && clientId === "") return undefined;
  const issuer = URL.parse(text);
  const isLocal =
    issuer?.protocol === "http:" && /^(?:localhost|127(?:\.\d+){3}|\[::1\])$/.test(issuer.hostname);
  if (issuer === null || (issuer.protocol !== "https:" && !isLocal)) {
    throw new ConfigError("QUORUMBOOK_OIDC_ISSUER", `"${text}" is not of the form https://login.example`);
  }
  if (clientId === "")
    throw new ConfigError("QUORUMBOOK_OIDC_CLIENT_ID", "is required with QUORUMBOOK_OIDC_ISSUER");
  return {
    issuer,
    clientId,
    clientSecret: optional(env, "QUORUMBOOK_OIDC_CLIENT_SECRET") || undefined,
    label: readLabel(
      "QUORUMBOOK_OIDC_LABEL",
      optional(env, "QUORUMBOOK_OIDC_LABEL") || issuer.hostname.slice(0, 64),
    ),
  };
}

function readLabel(variable: string, value: string): string {
  const label = cleanText(value);
  if (/^[^\p{Cc}]{1,64}$/u.test(label)) return label;
  throw new ConfigError(variable, "must have 1 to 64 printable characters");
}
