import type { Transaction } from "kysely";
import type { Attribution } from "./audit-log.ts";
import type { UserId } from "../units.ts";
import type { Schema } from "./schema.ts";
import { insertAudit } from "./sql-audit.ts";

/** The password hash of an erased user. */
export const ERASED = "";

/** Deletes everything that identifies a person. The row stays, because the book and the audit log refer to its id. */
export async function eraseUser(
  trx: Transaction<Schema>,
  userId: UserId,
  by: Attribution,
): Promise<"erased" | "not_found" | "not_disabled"> {
  const id = Number(userId);
  // Nobody can register a name with a colon.
  const name = `erased:${id}`;
  const { numUpdatedRows } = await trx
    .updateTable("users")
    .set({ username: name, username_key: name, password_hash: ERASED, email: null })
    .where((eb) => eb("id", "=", id).and("disabled", "=", 1).and("password_hash", "<>", ERASED))
    .executeTakeFirstOrThrow();
  if (numUpdatedRows === 0n) {
    const row = await trx.selectFrom("users").select("password_hash").where("id", "=", id).executeTakeFirst();
    if (row === undefined) return "not_found";
    return row.password_hash === ERASED ? "erased" : "not_disabled";
  }
  for (const table of [
    "passkeys",
    "passkey_challenges",
    "recovery_codes",
    "tickets",
    "identities",
    "notes",
    "destinations",
    "former_destinations",
    "shown_names",
    "mail_languages",
    "news_receivers",
  ] as const) {
    await trx.deleteFrom(table).where("user_id", "=", id).execute();
  }
  // Ended sessions stay until they expire: the revocation list is made from them.
  await trx
    .updateTable("refresh_families")
    .set({ device: "", address: "" })
    .where("user_id", "=", id)
    .execute();
  await trx.updateTable("program_keys").set({ name }).where("user_id", "=", id).execute();
  // The linker deletes these, unless a break runs.
  await trx.updateTable("person_marks").set({ review_at: by.at }).where("user_id", "=", id).execute();
  await eraseFromAudit(trx, id);
  await insertAudit(trx, { ...by, userId, action: "user_erased" });
  return "erased";
}

async function eraseFromAudit(trx: Transaction<Schema>, id: number): Promise<void> {
  await trx
    .deleteFrom("user_audit")
    .where("user_id", "=", id)
    .where("action", "in", ["logged_in", "login_failed", "second_factor_asked", "refused"])
    .execute();
  await trx
    .updateTable("user_audit")
    .set({ device: null, address: null })
    .where((eb) => eb("actor", "=", id).or(eb("user_id", "=", id).and("actor", "is", null)))
    .execute();
  // These values are names that people chose.
  await trx
    .updateTable("user_audit")
    .set({ before_value: null, after_value: null })
    .where("user_id", "=", id)
    .where("action", "in", ["passkey_added", "passkey_removed", "key_created", "key_ended"])
    .execute();
}
