// Refresh tokens in SQL; the same queries for SQLite and MySQL.
import { sql, type Transaction } from "kysely";
import { type RefreshTokenRepository, REPEAT_MS_MAX } from "./refresh-token-repository.ts";
import { type UnixMillis, unixMillis, type UserId } from "../units.ts";
import type { Credentials } from "../contract/user.ts";
import { LONG_SESSION_MS } from "../sessions/long-sessions.ts";
import { guarded, inTransaction } from "./guard.ts";
import { insertAudit } from "./sql-audit.ts";
import { endKeysOf } from "./sql-key-repository.ts";
import { renewalStatements } from "./sql-renewal.ts";
import type { Schema, SqlDatabase } from "./schema.ts";
import { toUser } from "./user-row.ts";

/** Each login deletes up to this many expired families, so no cleanup job is needed. */
const DELETE_BATCH = 10;

export function sqlRefreshTokenRepository(database: SqlDatabase): RefreshTokenRepository {
  const { findValid, replace } = renewalStatements(database);
  const transaction = <Result>(work: (trx: Transaction<Schema>) => Promise<Result>) =>
    inTransaction(database, work);

  /** Locks the account, so a concurrent change sees the new family and ends it. SQLite has only one writer anyway. */
  async function isUnchanged(trx: Transaction<Schema>, owner: Credentials): Promise<boolean> {
    const found = trx.selectFrom("users").selectAll().where("id", "=", Number(owner.id));
    const row = await (database.kind === "mysql" ? found.forUpdate() : found).executeTakeFirst();
    return row?.password_hash === owner.passwordHash && toUser(row).role === owner.role && row.disabled === 0;
  }

  return {
    begin: ({ family, owner, device, address, endsAt, isProved }, { tokenHash, expiresAt }, at) =>
      transaction(async (trx) => {
        if (!(await isUnchanged(trx, owner))) return "outdated";
        await deleteExpired(trx, at);
        const expires_at = Math.min(expiresAt, endsAt);
        await trx
          .insertInto("refresh_families")
          .values({
            family,
            user_id: Number(owner.id),
            expires_at,
            started_at: at,
            used_at: at,
            ends_at: endsAt,
            device,
            address,
            second_factor: isProved ? 1 : 0,
          })
          .execute();
        await trx
          .insertInto("refresh_tokens")
          .values({ token_hash: tokenHash, family, expires_at })
          .execute();
        const origin = { device, address };
        await insertAudit(trx, { at, actor: owner.id, userId: owner.id, action: "logged_in", origin });
        return "begun";
      }),

    async rotate(usedHash, next, at, renewalsMax = Number.POSITIVE_INFINITY, termsIfLong) {
      const found = await guarded(database, () => findValid(database.queries, usedHash, at));
      if (found === undefined) return "unknown";
      const { family } = found;
      const renewal = { user: toUser(found), family, isProved: found.second_factor !== 0 };
      const isLong = found.ends_at - found.started_at === LONG_SESSION_MS;
      const terms = isLong ? await termsIfLong?.(renewal.user) : undefined;
      const isCut = terms?.isKept === false;
      const endsAt = isCut ? Math.min(found.ends_at, found.started_at + terms.longestMs) : found.ends_at;
      if (isCut && Math.min(endsAt, found.session_used_at + terms.idleMs) <= at) {
        await transaction((trx) => revokeFamily(trx, family, at));
        return "unknown";
      }
      if (found.used_at === null) {
        if (Number(found.renewals) >= renewalsMax) return "too_often";
        const expires_at = terms?.isKept ? endsAt : Math.min(next.expiresAt, endsAt);
        // A long session stores no more used tokens than an ordinary one.
        const usedExpiresAt = isLong ? Math.min(found.expires_at, next.expiresAt) : found.expires_at;
        const { tokenHash: nextHash, renewalHash = null } = next;
        if (await replace({ usedHash, nextHash, renewalHash, usedExpiresAt, family, expires_at, at }))
          return { ...renewal, expiresAt: unixMillis(expires_at) };
      }
      // The token was used before, or its session has ended just now.
      return await transaction(async (trx) => {
        const used = await findValid(trx, usedHash, at);
        if (used === undefined) return "unknown";
        const mayRepeat =
          used.renewal_hash === next.renewalHash || at - (used.used_at ?? at) <= REPEAT_MS_MAX;
        for (const hash of mayRepeat ? [next.tokenHash, ...(next.otherHashes ?? [])] : []) {
          const expiresAt = await expiryOfRepeat(trx, hash);
          if (expiresAt !== undefined)
            return { ...renewal, expiresAt, ...(hash !== next.tokenHash && { otherHash: hash }) };
        }
        await revokeFamily(trx, family, at);
        return "reused";
      });
    },

    revokeFamilyOf: (tokenHash, at) =>
      transaction(async (trx) => {
        const found = await trx
          .selectFrom("refresh_tokens")
          .select(["token_hash", "family"])
          .where("token_hash", "=", tokenHash)
          .executeTakeFirst();
        if (found?.token_hash === tokenHash) await revokeFamily(trx, found.family, at);
      }),

    logOutEverywhere: (userId, by) =>
      transaction(async (trx) => {
        await revokeFamilies(trx, userId, by.at);
        await insertAudit(trx, { ...by, actor: userId, userId, action: "logged_out_everywhere" });
      }),
  };
}

/** Ends all sessions, links and program keys of a user, as part of a larger transaction. */
export async function revokeFamilies(
  trx: Transaction<Schema>,
  userId: UserId,
  at: UnixMillis,
): Promise<void> {
  await trx
    .updateTable("refresh_families")
    .set({ revoked_at: at })
    .where("user_id", "=", Number(userId))
    .where("revoked_at", "is", null)
    .execute();
  await trx.deleteFrom("tickets").where("user_id", "=", Number(userId)).execute();
  await endKeysOf(trx, userId, at);
}

/** When the successor expires, if this use repeats a renewal whose answer was lost. */
async function expiryOfRepeat(
  trx: Transaction<Schema>,
  successorHash: string,
): Promise<UnixMillis | undefined> {
  const successor = await trx
    .selectFrom("refresh_tokens")
    .select("expires_at")
    .where("token_hash", "=", successorHash)
    .where("used_at", "is", null)
    .executeTakeFirst();
  return successor && unixMillis(successor.expires_at);
}

async function revokeFamily(trx: Transaction<Schema>, family: string, at: UnixMillis): Promise<void> {
  await trx
    .updateTable("refresh_families")
    .set({ revoked_at: at })
    .where("family", "=", family)
    .where("revoked_at", "is", null)
    .execute();
}

async function deleteExpired(trx: Transaction<Schema>, at: UnixMillis): Promise<void> {
  const expired = await trx
    .selectFrom("refresh_families")
    .select("family")
    .where("expires_at", "<=", at)
    .orderBy("expires_at")
    .limit(sql.lit(DELETE_BATCH))
    .execute();
  for (const { family } of expired) {
    await trx.deleteFrom("refresh_tokens").where("family", "=", family).execute();
    await trx.deleteFrom("refresh_families").where("family", "=", family).execute();
  }
}
