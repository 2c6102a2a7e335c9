// Port: who did what to accounts, and from where. Every implementation passes test/contract/audit-log-contract.ts.
import type { Origin } from "../sessions/session.ts";
import type { UnixMillis, UserId } from "../units.ts";

/** What somebody did, in the past tense. */
export type AuditAction =
  | "user_created"
  | "role_changed"
  | "disabled_changed"
  | "password_changed"
  | "logged_in"
  | "login_failed"
  | "logged_out_everywhere"
  | "session_ended"
  | "refused"
  | "passkey_added"
  | "passkey_removed"
  | "recovery_codes_made"
  | "recovery_code_used"
  | "second_factor_reset"
  | "key_created"
  | "key_ended"
  | "backup_downloaded"
  | "book_exported"
  | "approved";

/** Who did it and when. */
export interface By {
  /** A user, or undefined for a stranger and for somebody at the machine itself. */
  readonly actor: UserId | undefined;
  readonly at: UnixMillis;
  /** Undefined for somebody at the machine itself. */
  readonly origin?: Origin | undefined;
}

export interface AuditEvent extends By {
  /** Whose account it was done to. */
  readonly userId: UserId;
  readonly action: AuditAction;
  readonly before?: string | undefined;
  readonly after?: string | undefined;
}

/** An event as it is read again. */
export interface AuditEntry extends AuditEvent {
  /** Grows from entry to entry. */
  readonly id: number;
  readonly username: string;
  readonly actorName: string | undefined;
}

/** How long it is known who came and who was turned away. Changes to accounts are kept for good. */
export const VISITS_KEPT_MS = 90 * 24 * 3_600_000;

/**
 * Changes to accounts are recorded by the repositories that make them, in the same transaction.
 *
 * @throws StoreError from every method
 */
export interface AuditLog {
  /**
   * Keeps what changed no account. With `quietMs` only where the same was not done to the same account within that time
   * before: what anybody can repeat must not fill the store.
   */
  record(event: AuditEvent, quietMs?: number): Promise<void>;
  /** Newest first, at most `limit`: older than the entry `before`, of one account, where given. */
  list(page: {
    readonly limit: number;
    readonly before?: number | undefined;
    readonly userId?: UserId | undefined;
  }): Promise<readonly AuditEntry[]>;
}
