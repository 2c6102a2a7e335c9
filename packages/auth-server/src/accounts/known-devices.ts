// Recognises browsers that have logged in before by a signed cookie (OWASP's "device cookies"). Nothing is stored, so
// it works after restarts and on every server with the same secret.
import { createHmac, randomBytes, timingSafeEqual } from "node:crypto";
import type { CookieSecrets } from "../rotation/cookie-secrets.ts";
import type { Clock } from "../units.ts";

/** Seconds that a device stays known without a login: half a year. */
export const DEVICE_LIFETIME = 180 * 24 * 3600;

const ID_BYTES = 12;
const FORM = /^(?<id>[A-Za-z0-9_-]{16})\.(?<issuedAt>[1-9][0-9]{0,15})\.(?<mac>[A-Za-z0-9_-]{43})$/;

/** The account that a cookie is bound to. A new password invalidates all its device cookies. */
interface Account {
  /** Normalised by `usernameKey`. */
  readonly name: string;
  readonly passwordHash: string;
}

export interface KnownDevices {
  /** The cookie of a device that has just logged in to the account. */
  issue(account: Account): string;
  /** Which device this is, if the cookie was issued for this account; it says nothing about any other account. */
  recognise(cookie: string, account: Account): string | undefined;
}

export function knownDevices(secrets: CookieSecrets, clock: Clock): KnownDevices {
  const macOf = (secret: Buffer, id: string, issuedAt: number, { name, passwordHash }: Account): Buffer =>
    createHmac("sha256", secret)
      .update(JSON.stringify(["device", id, issuedAt, name, passwordHash]))
      .digest();
  return {
    issue(account) {
      const id = randomBytes(ID_BYTES).toString("base64url");
      const issuedAt = clock();
      return `${id}.${issuedAt}.${macOf(secrets()[0], id, issuedAt, account).toString("base64url")}`;
    },
    recognise(cookie, account) {
      const { id, issuedAt, mac } = FORM.exec(cookie)?.groups ?? {};
      if (id === undefined || issuedAt === undefined || mac === undefined) return undefined;
      const at = Number(issuedAt);
      if (at > clock() || at <= clock() - DEVICE_LIFETIME * 1000) return undefined;
      const given = Buffer.from(mac, "base64url");
      return secrets().some((secret) => timingSafeEqual(given, macOf(secret, id, at, account)))
        ? id
        : undefined;
    },
  };
}
