// Which secret signs cookies around a rotation, and which others still count.
import type { AccountsSecrets } from "@quorumbook/server-kit";

/** Returns the secret that signs, and then those that are only accepted. */
export type CookieSecrets = () => readonly [Buffer, ...Buffer[]];

/** All servers have a new secret before it signs. */
const LEAD_MS = 30_000;
/** A sign-in at another provider may take ten minutes. */
const OVERLAP_MS = LEAD_MS + 600_000;

/** @param first the book had this secret before any rotation */
export function cookieSecretsAt(
  first: Buffer,
  rotated: AccountsSecrets | undefined,
  now: number,
): ReturnType<CookieSecrets> {
  if (rotated === undefined) return [first];
  const { at, cookieSecret, formerCookieSecret, ended, generation } = rotated;
  const next = Buffer.from(cookieSecret, "base64url");
  if (ended.staff === generation || now >= at + OVERLAP_MS) return [next];
  const former = formerCookieSecret === undefined ? first : Buffer.from(formerCookieSecret, "base64url");
  return now < at + LEAD_MS ? [former, next] : [next, former];
}
