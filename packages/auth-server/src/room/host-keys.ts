// The keys that sign a room's host in. A proxy without forwarding headers looks like this machine, so a room with a public
// address never prints its secret. Its link has a one-time key, which lives only in memory: no restart revives a used one.
import { hash, randomBytes, timingSafeEqual } from "node:crypto";

const LASTS_MS = 10 * 60_000;

export class HostKeys {
  readonly #secret: string;
  #unused: { readonly key: string; readonly expiresAt: number } | undefined;

  /** @param secret of this start; without one, no key works */
  constructor(secret: string) {
    this.#secret = secret;
  }

  /** Replaces any unused key. @returns undefined for a wrong secret */
  issue(secret: string, now: number): string | undefined {
    if (!matches(secret, this.#secret)) return undefined;
    this.#unused = { key: randomBytes(16).toString("hex"), expiresAt: now + LASTS_MS };
    return this.#unused.key;
  }

  /** Accepts the secret, or uses up the one-time key. */
  redeem(key: string, now: number): boolean {
    const unused = this.#unused;
    if (unused === undefined || !matches(key, unused.key)) return matches(key, this.#secret);
    this.#unused = undefined;
    return now < unused.expiresAt;
  }
}

function matches(given: string, key: string): boolean {
  return key !== "" && timingSafeEqual(hash("sha256", given, "buffer"), hash("sha256", key, "buffer"));
}
