import type { Schema } from "../schema.ts";

/**
 * The tables that a backup has, each with the column that its primary key begins with. The compiler asks for each new table.
 *
 * Logins, challenges and reset links are left out, so that a restore ends them all. So are tables of other programs, which
 * no restore could create.
 */
const KEYS: Readonly<Record<string, string | false>> = {
  users: "id",
  user_audit: "id",
  passkeys: "id",
  recovery_codes: "user_id",
  program_keys: "id",
  invitations: "id",
  identities: "identity_hash",
  site: "field",
  notes: "user_id",
  destinations: "user_id",
  former_destinations: "user_id",
  shown_names: "user_id",
  mail_languages: "user_id",
  person_marks: "user_id",
  person_key: "id",
  news_receivers: "id",
  news_claims: false,
  news_hold: false,
  refresh_families: false,
  refresh_tokens: false,
  passkey_challenges: false,
  // Its keys are copied as the files of a key folder.
  shared_secrets: false,
  tickets: false,
  journal_entries: false,
  journal_batches: false,
} satisfies { [Table in keyof Schema]: keyof Schema[Table] | false };

export const OWN_TABLES: readonly string[] = Object.keys(KEYS);

/** A cashier or a feed changes these every two seconds. They reach the backup with the next other change of their row. */
export const COUNTERS: Readonly<Record<string, readonly string[]>> = { program_keys: ["uses", "used_at"] };

/** Undefined if the table is not copied. */
export function keyColumnOf(table: string): string | undefined {
  return (Object.hasOwn(KEYS, table) && KEYS[table]) || undefined;
}
