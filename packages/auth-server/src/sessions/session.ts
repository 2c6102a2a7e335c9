// A session: one login, and all tokens that descend from it. They end together.
import type { UnixMillis } from "../units.ts";

/** The device and address that started a session. */
export interface Origin {
  /** "Firefox on Windows". */
  readonly device: string;
  /** As `limitKeyOf` returns it. */
  readonly address: string;
}

export interface Session extends Origin {
  /** The `sid` of its tokens. It is not a secret. */
  readonly id: string;
  readonly startedAt: UnixMillis;
  /** When it last got a new token. */
  readonly usedAt: UnixMillis;
  /** When it ends unless it is used before. */
  readonly expiresAt: UnixMillis;
}
