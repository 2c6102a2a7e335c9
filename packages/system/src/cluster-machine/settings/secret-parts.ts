// Which part of a setting is secret, and what listings, messages and the log get in its place.
import { createHmac } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { unescape as decode } from "node:querystring";
import { type Environment, KNOWN_SETTINGS, type MemberReport } from "@quorumbook/server-kit";
import { HOLDABLE, MUST_AGREE, PASSWORDS, URLS_WITH_PASSWORDS } from "./holdable.ts";

const HIDDEN = "***";
const SECRET_NAME = /SECRET|(?:PASSWORD|TOKEN|_ADMIN)$/;
const PLAIN_PARAMETER = /^(?:tls|tls-ca|server-key|endpoint|region|credentials|ignoreTLS|requireTLS)$/;
const MESSAGE_LENGTH_MAX = 800;

/** A misspelt name may hold a secret too. */
export function shownValue(name: string, value: string): string {
  const isKnown = KNOWN_SETTINGS.includes(name) || HOLDABLE.includes(name) || name.startsWith("AWS_");
  if (!isKnown || isSecret(name) || (URLS_WITH_PASSWORDS.includes(name) && !URL.parse(value)?.host))
    return HIDDEN;
  return value
    .replace(/(:\/\/(?:[^:@/]*:)?).*@/s, `$1${HIDDEN}@`)
    .replaceAll(/([?&])([^=&]+)=[^&]*/g, (all, sign: string, key: string) =>
      PLAIN_PARAMETER.test(key) ? all : `${sign}${key}=${HIDDEN}`,
    );
}

/** Another server's refusal may quote what it was sent. */
export function withoutSecrets(message: string, env: Environment): string {
  const secrets = Object.entries(env).flatMap(([name, value = ""]) => {
    if (isSecret(name)) return [value];
    return URLS_WITH_PASSWORDS.includes(name) ? [value, URL.parse(value)?.password, passwordIn(value)] : [];
  });
  let text = message;
  for (const secret of secrets) if (secret) text = text.replaceAll(secret, HIDDEN);
  return text.slice(0, MESSAGE_LENGTH_MAX);
}

export function digestsOf(env: Environment, salt: string): Pick<MemberReport, "settings" | "passwords"> {
  const digests = (names: readonly string[], partOf: (name: string) => string | undefined) =>
    Object.fromEntries(
      names.flatMap((name) => {
        const part = partOf(name);
        return part
          ? [[name, createHmac("sha256", salt).update(`${name}=${part}`).digest("base64url").slice(0, 16)]]
          : [];
      }),
    );
  const file = env["AWS_ACCESS_KEY_ID"] ? undefined : env["AWS_SHARED_CREDENTIALS_FILE"];
  return {
    settings: digests(MUST_AGREE, (name) =>
      URLS_WITH_PASSWORDS.includes(name) ? serverIn(env[name]) : env[name],
    ),
    passwords: {
      ...digests(PASSWORDS, (name) => env[name]),
      ...digests(URLS_WITH_PASSWORDS, (name) => passwordIn(env[name])),
      ...digests(["AWS_SECRET_ACCESS_KEY"], () =>
        file && existsSync(file) ? readFileSync(file, "latin1") : undefined,
      ),
    },
  };
}

function isSecret(name: string): boolean {
  return SECRET_NAME.test(name) || PASSWORDS.includes(name);
}

function passwordIn(url = ""): string {
  return decode(URL.parse(url)?.password ?? "");
}

/** Each machine may have a login of its own, and its own path to a certificate. */
function serverIn(text = ""): string {
  const url = URL.parse(text);
  return url === null ? text : `${url.host}${url.pathname}`;
}
