// The settings for news.
import { ConfigError, type Environment, optionalFrom, type Variables } from "@quorumbook/server-kit";

export interface NewsConfig {
  /** The entry point. Without it, no news goes out. */
  readonly bookUrl: string | undefined;
  /** The origins that get posts in addition to those of the known services. */
  readonly origins: readonly string[];
  readonly everyMs: number;
}

export const NEWS_VARIABLES: Variables = [
  [
    "QUORUMBOOK_BOOK_URL",
    "",
    "the gateway, `http://10.0.0.10:8080`; `quorumbook start` sets it. Without it, no [news](docs/guides/news.md) and no mail about the [check](docs/operate/monitoring.md#check) go out",
  ],
  [
    "QUORUMBOOK_NEWS_HOSTS",
    "",
    "[further hosts](docs/guides/news.md#hosts) of push services and chats: `https://push.example,https://chat.example:8443`",
  ],
  [
    "QUORUMBOOK_NEWS_SECONDS",
    "15",
    "seconds between two readings of the book, for the news and for the check, 1 to 999",
  ],
];

const optional = optionalFrom(NEWS_VARIABLES);

/** @throws ConfigError naming the first variable that is wrong */
export function readNewsConfig(env: Environment): NewsConfig {
  const bookUrl = optional(env, "QUORUMBOOK_BOOK_URL");
  const seconds = optional(env, "QUORUMBOOK_NEWS_SECONDS");
  if (!/^[1-9]\d{0,2}$/.test(seconds))
    throw new ConfigError("QUORUMBOOK_NEWS_SECONDS", `"${seconds}" must be a whole number from 1 to 999`);
  return {
    bookUrl: bookUrl === "" ? undefined : readOrigin("QUORUMBOOK_BOOK_URL", bookUrl),
    origins: optional(env, "QUORUMBOOK_NEWS_HOSTS")
      .split(/[\s,]+/)
      .filter(Boolean)
      .map((text) => readOrigin("QUORUMBOOK_NEWS_HOSTS", text)),
    everyMs: Number(seconds) * 1000,
  };
}

/** The text may be a whole webhook, so no message repeats it. */
function readOrigin(variable: string, text: string): string {
  const url = URL.parse(text);
  if (url !== null && /^https?:$/.test(url.protocol) && url.href === `${url.origin}/`) return url.origin;
  throw new ConfigError(
    variable,
    "must name a scheme and a host without a path, such as https://host.example:8443",
  );
}
