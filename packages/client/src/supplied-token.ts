// The token of a site's user, which a function of the site supplies.

/** Returns a fresh token from your back end, or null for a guest. The client calls it again before that token expires. */
export type TokenSupplier = () => string | null | Promise<string | null>;

/** A token is renewed after this share of its life, so that it never expires during a request. */
const RENEWED_AFTER = 0.75;
/** After it has returned nothing or has failed, the function is left alone for this long. */
const PAUSE_MS = 2_000;

/** Keeps a token from a `TokenSupplier`, and renews it in time. `QuorumbookClient` makes one from its option `token`. */
export class SuppliedToken {
  readonly #supply: TokenSupplier;
  readonly #now: () => number;
  #text: string | null = null;
  #renewAt = Number.NEGATIVE_INFINITY;
  #renewing: Promise<void> | undefined;
  /** What the function threw at its last call. */
  failure: unknown;

  constructor(supply: TokenSupplier, now: () => number = Date.now) {
    this.#supply = supply;
    this.#now = now;
  }

  /** Whose token it is; null for a guest. Only the servers verify that. */
  get userId(): string | null {
    return (this.#text === null ? undefined : claimsOf(this.#text)?.sub) ?? null;
  }

  async token(): Promise<string | null> {
    if (this.#now() >= this.#renewAt) await this.#renewOnce();
    return this.#text;
  }

  /** @returns whether there is another token than the refused one */
  async renew(refused: string): Promise<boolean> {
    if (this.#text === refused) await this.#renewOnce();
    return this.#text !== null && this.#text !== refused;
  }

  #renewOnce(): Promise<void> {
    this.#renewing ??= this.#ask().finally(() => {
      this.#renewing = undefined;
    });
    return this.#renewing;
  }

  /** If the site is down, the old token serves until it expires. Its life is measured here, because a device's clock may be wrong. */
  async #ask(): Promise<void> {
    let lifeMs = 0;
    try {
      const text = (await this.#supply()) || null;
      const claims = text === null ? { iat: 0, exp: 0 } : claimsOf(text);
      if (claims === undefined) throw new TypeError("It must return the text of accessToken, or null.");
      [this.#text, this.failure, lifeMs] = [text, undefined, (claims.exp - claims.iat) * 1000];
    } catch (error) {
      this.failure = error;
    }
    this.#renewAt = this.#now() + Math.max(PAUSE_MS, lifeMs * RENEWED_AFTER || 0);
  }
}

function claimsOf(token: string): { sub?: string; iat: number; exp: number } | undefined {
  try {
    const payload = token.split(".")[1]!.replaceAll("-", "+").replaceAll("_", "/");
    return JSON.parse(atob(payload)) as { sub: string; iat: number; exp: number };
  } catch {
    return undefined;
  }
}
