// The caller behind an access token or the key of a program.
import type { UserId } from "@quorumbook/betting-core";
import { ProblemError } from "../contract/problem-codes.ts";
import type { Scope } from "../contract/route.ts";
import type { Role } from "./roles.ts";

export type { Role };

/** A verified caller. */
export interface Identity {
  readonly userId: UserId;
  readonly role: Role;
  /** The token's session, if it names one. */
  readonly sessionId?: string;
  /** Set only for the key of a program. */
  readonly scope?: Scope;
  /** The key that signed the token, or the hash of a program's key. */
  readonly keyId: string;
  /** When the token was given out, in seconds since 1970. */
  readonly issuedAt: number;
  /** When the token ends, in milliseconds since 1970. */
  readonly expiresAt: number;
}

/** The same refusal for missing, malformed, forged and expired tokens, so it reveals nothing. */
export function unauthenticated(cause?: unknown): ProblemError {
  return new ProblemError(
    { code: "unauthenticated", detail: "Send a valid access token: Authorization: Bearer …" },
    { cause },
  );
}
