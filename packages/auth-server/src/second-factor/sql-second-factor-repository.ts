// Passkeys, recovery codes and challenges in SQL; the same queries for SQLite and MySQL.
import { hash as digest } from "node:crypto";
import type { Transaction } from "kysely";
import type { AuditAction, Attribution } from "../storage/audit-log.ts";
import type { SecondFactorRepository } from "./second-factor-repository.ts";
import { endTicket } from "../tickets/tickets.ts";
import { type UserId, unixMillis } from "../units.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import { revokeFamilies } from "../storage/sql-refresh-token-repository.ts";

const INDEXED_LENGTH_MAX = 700;

export function sqlSecondFactorRepository(database: SqlDatabase): SecondFactorRepository {
  const { queries } = database;
  const transaction = <Result>(work: (trx: Transaction<Schema>) => Promise<Result>) =>
    inTransaction(database, work);

  return {
    passkeys: (userId) =>
      guarded(database, async () => {
        const rows = queries
          .selectFrom("passkeys")
          .selectAll()
          .where("user_id", "=", Number(userId))
          .orderBy("id");
        return (await rows.execute()).map((row) => ({
          id: row.id,
          credentialId: row.long_credential_id ?? row.credential_id,
          publicKey: row.public_key,
          counter: row.counter,
          transports: row.transports === "" ? [] : row.transports.split(","),
          name: row.name,
          createdAt: unixMillis(row.created_at),
        }));
      }),

    async addPasskey(userId, { sessionId, ...passkey }, by) {
      try {
        await transaction(async (trx) => {
          await trx
            .insertInto("passkeys")
            .values({
              user_id: Number(userId),
              ...credentialColumns(passkey.credentialId),
              public_key: passkey.publicKey,
              counter: passkey.counter,
              transports: passkey.transports.join(","),
              name: passkey.name,
              created_at: by.at,
            })
            .execute();
          await trx
            .updateTable("refresh_families")
            .set({ second_factor: 1 })
            .where("family", "=", sessionId)
            .execute();
          await trx
            .updateTable("refresh_families")
            .set({ revoked_at: by.at })
            .where("user_id", "=", Number(userId))
            .where("second_factor", "=", 0)
            .where("revoked_at", "is", null)
            .execute();
          await endTicket(trx, "terminal", userId);
          await record(trx, "passkey_added", userId, { ...by, after: passkey.name });
        });
        return "added";
      } catch (error) {
        if (database.isUniqueViolation(error)) return "taken";
        throw error;
      }
    },

    removePasskey: (userId, id, { keepsLast = false, ...by }) =>
      transaction(async (trx) => {
        const ownPasskeys = trx
          .selectFrom("passkeys")
          .select(["id", "name"])
          .where("user_id", "=", Number(userId));
        const all = await (database.kind === "mysql" ? ownPasskeys.forUpdate() : ownPasskeys).execute();
        const removed = all.find((row) => row.id === id);
        if (removed === undefined) return false;
        if (keepsLast && all.length === 1) return "last";
        await trx.deleteFrom("passkeys").where("id", "=", id).execute();
        if (all.length === 1) await deleteCodes(trx, userId);
        await record(trx, "passkey_removed", userId, { ...by, before: removed.name });
        return true;
      }),

    reset: (userId, by) =>
      transaction(async (trx) => {
        await trx.deleteFrom("passkeys").where("user_id", "=", Number(userId)).execute();
        await deleteCodes(trx, userId);
        await revokeFamilies(trx, userId, by.at);
        await insertAudit(trx, { ...by, userId, action: "second_factor_reset" });
      }),

    countUse: (passkeyId, counter) =>
      guarded(database, async () => {
        await queries.updateTable("passkeys").set({ counter }).where("id", "=", passkeyId).execute();
      }),

    recoveryCodesLeft: (userId) =>
      guarded(database, async () => {
        const { left } = await queries
          .selectFrom("recovery_codes")
          .select(({ fn }) => fn.countAll<number | bigint>().as("left"))
          .where("user_id", "=", Number(userId))
          .executeTakeFirstOrThrow();
        return Number(left);
      }),

    replaceRecoveryCodes: (userId, hashes, by) =>
      transaction(async (trx) => {
        await deleteCodes(trx, userId);
        const rows = hashes.map((code_hash) => ({ user_id: Number(userId), code_hash }));
        await trx.insertInto("recovery_codes").values(rows).execute();
        await record(trx, "recovery_codes_made", userId, by);
      }),

    useRecoveryCode: (userId, hash, by) =>
      transaction(async (trx) => {
        const { numDeletedRows } = await trx
          .deleteFrom("recovery_codes")
          .where("user_id", "=", Number(userId))
          .where("code_hash", "=", hash)
          .executeTakeFirstOrThrow();
        if (numDeletedRows !== 1n) return false;
        await record(trx, "recovery_code_used", userId, by);
        return true;
      }),

    storeChallenge: (userId, challenge, at, lifeMs) =>
      guarded(database, async () => {
        await queries.deleteFrom("passkey_challenges").where("expires_at", "<=", at).execute();
        const row = { user_id: Number(userId), challenge, expires_at: at + lifeMs };
        await queries.insertInto("passkey_challenges").values(row).execute();
      }),

    takeChallenge: (userId, challenge, at) =>
      guarded(database, async () => {
        const { numDeletedRows } = await queries
          .deleteFrom("passkey_challenges")
          .where("challenge", "=", challenge)
          .where("user_id", "=", Number(userId))
          .where("expires_at", ">", at)
          .executeTakeFirstOrThrow();
        return numDeletedRows === 1n;
      }),
  };
}

/** MySQL cannot index the longest ids, so those are unique by their hash. */
function credentialColumns(id: string) {
  if (id.length <= INDEXED_LENGTH_MAX) return { credential_id: id, long_credential_id: null };
  return { credential_id: digest("sha256", id, "base64url"), long_credential_id: id };
}

async function deleteCodes(trx: Transaction<Schema>, userId: UserId): Promise<void> {
  await trx.deleteFrom("recovery_codes").where("user_id", "=", Number(userId)).execute();
}

async function record(
  trx: Transaction<Schema>,
  action: AuditAction,
  userId: UserId,
  by: Omit<Attribution, "actor"> & { readonly before?: string; readonly after?: string },
): Promise<void> {
  await insertAudit(trx, { ...by, actor: userId, userId, action });
}
