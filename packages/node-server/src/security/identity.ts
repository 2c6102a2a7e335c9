// The caller behind an access token or the key of a program.
import type { UserId } from "@quorumbook/betting-core";
import { ProblemError } from "../contract/problem-codes.ts";
import type { Scope } from "../contract/route.ts";
import type { Role } from "./roles.ts";

export type { Role };

export interface Identity {
  readonly userId: UserId;
  readonly role: Role;
  /** This is absent if the token names no session. */
  readonly sessionId?: string;
  /** Only the key of a program has a scope. */
  readonly scope?: Scope;
  /** Set for staff who act with the role of a bettor: by a `bets` key, or without the required second factor. */
  readonly isStaffAsBettor?: true;
  /** Set for staff who have their role by a password alone. */
  readonly isUnproved?: true;
  /** Set for a user of a site's book, whose token the site's key has made. */
  readonly isSiteUser?: true;
  /** The key of a program, as its owner sees it. */
  readonly programKey?: { readonly id: number; readonly name: string };
  /** Set for the key of the server's own feeds, whose account auth-server has marked. */
  readonly isOwnFeed?: true;
  /** The key that signed the token, or the hash of a program's key. */
  readonly keyId: string;
  /** The token was issued at this time, in seconds since 1970. */
  readonly issuedAt: number;
  /** The token ends at this time, in milliseconds since 1970. */
  readonly expiresAt: number;
}

export function isStaff({ role, isStaffAsBettor }: Identity): boolean {
  return role !== "bettor" || isStaffAsBettor === true;
}

/** Only for a token that is valid in every other way. */
export function expiredToken({ isSiteUser }: Identity): ProblemError {
  return new ProblemError({
    code: "unauthenticated",
    detail: `The access token has expired. Get a new one ${isSiteUser ? "from the site's back end" : "with POST /api/auth/refresh, or log in again"}.`,
  });
}

/** Missing, malformed, forged and revoked tokens all get this refusal, so it reveals nothing. */
export function unauthenticated(cause?: unknown): ProblemError {
  return new ProblemError(
    { code: "unauthenticated", detail: "Send a valid access token: Authorization: Bearer …" },
    { cause },
  );
}
