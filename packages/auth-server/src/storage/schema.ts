// The tables, as the queries see them. The migrations make them; both databases have the same.
import type { Generated, Kysely } from "kysely";
import type { StoreError } from "../errors.ts";

export interface UsersTable {
  readonly id: Generated<number>;
  readonly username: string;
  readonly username_key: string;
  readonly role: string;
  readonly disabled: number;
  readonly password_hash: string;
  /** Milliseconds since 1970, as all times here. */
  readonly created_at: number;
}

interface RefreshFamiliesTable {
  readonly family: string;
  readonly user_id: number;
  readonly revoked_at: number | null;
  /** When the family's newest token expires. */
  readonly expires_at: number;
  readonly started_at: number;
  /** When the family last got a new token. */
  readonly used_at: number;
  /** No token of the family expires later than this. */
  readonly ends_at: number;
  readonly device: string;
  readonly address: string;
  /** Whether it was proved by a second factor. */
  readonly second_factor: Generated<number>;
}

interface RefreshTokensTable {
  readonly token_hash: string;
  readonly family: string;
  readonly expires_at: number;
  readonly used_at: number | null;
}

interface UserAuditTable {
  readonly id: Generated<number>;
  readonly at: number;
  readonly actor: number | null;
  readonly user_id: number;
  readonly action: string;
  readonly before_value: string | null;
  readonly after_value: string | null;
  readonly device: string | null;
  readonly address: string | null;
}

interface PasskeysTable {
  readonly id: Generated<number>;
  readonly user_id: number;
  readonly credential_id: string;
  readonly public_key: string;
  readonly counter: number;
  /** Separated by commas. */
  readonly transports: string;
  readonly name: string;
  readonly created_at: number;
}

interface RecoveryCodesTable {
  readonly user_id: number;
  readonly code_hash: string;
}

interface PasskeyChallengesTable {
  readonly challenge: string;
  readonly user_id: number;
  readonly expires_at: number;
}

interface ProgramKeysTable {
  readonly id: Generated<number>;
  readonly key_hash: string;
  readonly name: string;
  readonly scope: string;
  readonly user_id: number;
  readonly created_by: number;
  readonly created_at: number;
  readonly expires_at: number;
  readonly ended_at: number | null;
  readonly uses: Generated<number>;
  readonly used_at: number | null;
}

export interface Schema {
  readonly users: UsersTable;
  readonly refresh_families: RefreshFamiliesTable;
  readonly refresh_tokens: RefreshTokensTable;
  readonly user_audit: UserAuditTable;
  readonly passkeys: PasskeysTable;
  readonly recovery_codes: RecoveryCodesTable;
  readonly passkey_challenges: PasskeyChallengesTable;
  readonly program_keys: ProgramKeysTable;
}

/** Hides the differences between the two databases from the repositories. */
export interface SqlDatabase {
  readonly queries: Kysely<Schema>;
  readonly kind: "sqlite" | "mysql";
  isUniqueViolation(error: unknown): boolean;
  /** Whether a transaction was rolled back only because of another one, and may be run again at once. */
  isDeadlock(error: unknown): boolean;
  /** Translates a driver's error. Returns undefined for bugs in our own code. */
  toStoreError(error: unknown): StoreError | undefined;
  close(): Promise<void>;
}
