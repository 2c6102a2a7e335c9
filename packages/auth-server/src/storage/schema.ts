// The tables, as the queries see them. The migrations make them; both databases have the same.
import type { Item } from "@quorumbook/server-kit";
import type { CompiledQuery, Generated, Kysely } from "kysely";
import type { StoreError } from "../errors.ts";

export interface UsersTable {
  readonly id: Generated<number>;
  readonly username: string;
  readonly username_key: string;
  readonly role: string;
  /**
   * A release fails on roles that it does not know. So traders and support are bettors in `role` for release 0.1.0, and
   * cashiers are support there for 0.2.0.
   */
  readonly staff_role: string | null;
  /** Only a confirmed address is stored here. */
  readonly email: string | null;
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
  readonly renewal_hash: string | null;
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
  readonly long_credential_id: string | null;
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

interface TicketsTable {
  readonly token_hash: string;
  readonly purpose: string;
  readonly user_id: number | null;
  readonly content: string;
  readonly expires_at: number;
}

export interface InvitationsTable {
  readonly id: Generated<number>;
  readonly code_hash: string;
  readonly uses: number;
  readonly uses_left: number;
  readonly created_at: number;
  readonly expires_at: number;
}

interface IdentitiesTable {
  /** The hash of issuer and subject. */
  readonly identity_hash: string;
  readonly user_id: number;
}

interface SiteTable {
  readonly field: string;
  /** The field's value as JSON. */
  readonly content: string;
}

interface ShownNamesTable {
  readonly user_id: number;
  readonly name: string;
  /** Names that look the same have one hash. */
  readonly look_hash: string;
}

interface NotesTable {
  readonly user_id: number;
  readonly id: number;
  readonly author: number;
  readonly at: number;
  readonly content: string;
}

export interface NewsReceiversTable {
  readonly id: string;
  readonly channel: "push" | "mail" | "chat";
  readonly user_id: number | null;
  readonly secret: string;
  readonly language: string;
  /** Separated by commas. */
  readonly topics: string;
  /** When the receiver last changed their wishes. */
  readonly since: number;
  readonly problem: string | null;
}

interface NewsClaimsTable {
  /** The hash of a topic, and of a round or match. */
  readonly occasion: string;
  readonly receiver_id: string;
  readonly at: number;
  /** A claim that was given back can be taken again from then on. */
  readonly retry_at: number | null;
}

/** It has one row at most. */
interface NewsHoldTable {
  readonly id: number;
  /** The restore of the book for which an admin has lifted the hold. */
  readonly restored_as: string | null;
  readonly lifted_at: number | null;
}

interface SharedSecretsTable {
  readonly name: string;
  readonly sealed: string;
}

interface PersonMarksTable {
  readonly user_id: number;
  readonly mark: string;
  readonly kind: "address" | "identity" | "reference" | "olderAddress";
  /** The id of the book that has heard of this mark; empty for none. */
  readonly told_to: string;
  /** Only the marks of an erased user have these two. */
  readonly kept_until: number | null;
  readonly review_at: number | null;
}

/** It has one row at most. */
interface PersonKeyTable {
  readonly id: number;
  readonly secret: string;
}

interface JournalEntriesTable {
  readonly id: Generated<number>;
  readonly batch: number;
  readonly table_name: string;
  readonly row_key: string;
}

interface JournalBatchesTable {
  readonly id: number;
  /** It is unique, so of two servers that seal at once, one fails. */
  readonly previous: number;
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
  readonly shared_secrets: SharedSecretsTable;
  readonly tickets: TicketsTable;
  readonly invitations: InvitationsTable;
  readonly identities: IdentitiesTable;
  readonly site: SiteTable;
  readonly notes: NotesTable;
  readonly destinations: { readonly user_id: number; readonly content: string; readonly changed_at: number };
  readonly former_destinations: Schema["destinations"] & { readonly replaced_at: number };
  readonly mail_languages: { readonly user_id: number; readonly language: string };
  readonly shown_names: ShownNamesTable;
  readonly person_marks: PersonMarksTable;
  readonly person_key: PersonKeyTable;
  readonly news_receivers: NewsReceiversTable;
  readonly news_claims: NewsClaimsTable;
  readonly news_hold: NewsHoldTable;
  readonly journal_entries: JournalEntriesTable;
  readonly journal_batches: JournalBatchesTable;
}

/** Hides the differences between the two databases from the repositories. */
export interface SqlDatabase {
  readonly queries: Kysely<Schema>;
  readonly kind: "sqlite" | "mysql";
  /** Whether the server replicates with Galera. It is known once there is a connection. */
  readonly isGalera?: () => boolean;
  /** Only if DATABASE_URL lists several servers. */
  readonly servers?: {
    exclusively(work: () => Promise<void>): Promise<void>;
    findings(): Promise<Item[]>;
  };
  /** Does the work of `claim` in one exchange, if the database can. */
  readonly claimAtOnce?: (first: CompiledQuery, rest: readonly CompiledQuery[]) => Promise<boolean>;
  /** Removes deleted data from the write-ahead log, if we own that. While another process reads, it happens as soon as it can. */
  readonly purgeLog?: () => Promise<unknown>;
  isUniqueViolation(error: unknown): boolean;
  /** Whether a transaction was rolled back only because of another one, and may be run again at once. */
  isDeadlock(error: unknown): boolean;
  /** Translates a driver's error. Returns undefined for bugs in our own code. */
  toStoreError(error: unknown): StoreError | undefined;
  close(): Promise<void>;
}

/** The rows of `site` whose names begin so hold the chosen competitions, and a salt. They are no part of the site's answer. */
export const COMPETITION_ROWS = "feeds:";
