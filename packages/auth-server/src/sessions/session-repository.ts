// Port: sessions. Every implementation passes test/contract/session-repository-contract.ts.
import type { Attribution } from "../storage/audit-log.ts";
import type { UnixMillis, UserId } from "../units.ts";
import type { User } from "../contract/user.ts";
import type { Session } from "./session.ts";

/** A session that was ended before it expired. */
export interface EndedSession {
  readonly id: string;
  readonly userId: UserId;
  readonly endedAt: UnixMillis;
}

export interface SessionOwner {
  readonly user: User;
  /** Whether the session was proved by a second factor. */
  readonly isProved: boolean;
}

/** @throws StoreError from every method */
export interface SessionRepository {
  /** The current account of a session, or undefined if the session has ended or does not exist. */
  findOwner(id: string, at: UnixMillis): Promise<SessionOwner | undefined>;
  /** A user's active sessions, most recently used first. */
  list(userId: UserId, at: UnixMillis, limit: number): Promise<readonly Session[]>;
  /** Ends one of the user's own sessions. Returns false if there is none with that id. */
  end(userId: UserId, id: string, by: Omit<Attribution, "actor">): Promise<boolean>;
  /** Sessions that were ended since `since`, in milliseconds since 1970. */
  endedSince(since: number): Promise<readonly EndedSession[]>;
}
