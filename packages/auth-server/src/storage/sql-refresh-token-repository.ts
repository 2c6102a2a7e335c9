// Refresh tokens in SQL; the same queries for SQLite and MySQL.
import { sql, type Transaction } from "kysely";
import { type RefreshTokenRepository, REPEAT_MS_MAX } from "./refresh-token-repository.ts";
import { type UnixMillis, unixMillis, type UserId } from "../units.ts";
import type { Credentials } from "../contract/user.ts";
import { inTransaction } from "./guard.ts";
import { insertAudit } from "./sql-audit.ts";
import { endKeysOf } from "./sql-key-repository.ts";
import type { Schema, SqlDatabase } from "./schema.ts";
import { toUser } from "./user-row.ts";

/** Each login deletes up to this many expired families, so no cleanup job is needed. */
const DELETE_BATCH = 10;

export function sqlRefreshTokenRepository(database: SqlDatabase): RefreshTokenRepository {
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

    rotate: (usedHash, next, at, renewalsMax = Number.POSITIVE_INFINITY) =>
      transaction(async (trx) => {
        const found = await trx
          .selectFrom("refresh_tokens as token")
          .innerJoin("refresh_families as family", "family.family", "token.family")
          .innerJoin("users as user", "user.id", "family.user_id")
          .selectAll("user")
          .select([
            "token.token_hash",
            "token.family",
            "token.expires_at",
            "token.used_at",
            "family.revoked_at",
            "family.ends_at",
            "family.second_factor",
          ])
          .where("token.token_hash", "=", usedHash)
          .executeTakeFirst();
        // MySQL's "=" ignores trailing blanks, so compare again.
        if (found?.token_hash !== usedHash || found.revoked_at !== null || found.expires_at <= at)
          return "unknown";
        const { family } = found;
        if (found.used_at === null && (await renewalsSince(trx, family, at - 60_000)) >= renewalsMax)
          return "too_often";
        const { numUpdatedRows } = await trx
          .updateTable("refresh_tokens")
          .set({ used_at: at })
          .where("token_hash", "=", usedHash)
          .where("used_at", "is", null)
          .executeTakeFirstOrThrow();
        // The update's condition decides, because another transaction may have changed the row since it was read.
        const renewal = { user: toUser(found), family, isProved: found.second_factor !== 0 };
        if (numUpdatedRows !== 1n) {
          for (const hash of [next.tokenHash, ...(next.otherHashes ?? [])]) {
            const expiresAt = await expiryOfRepeat(trx, hash, found.used_at ?? at, at);
            if (expiresAt !== undefined)
              return { ...renewal, expiresAt, ...(hash !== next.tokenHash && { otherHash: hash }) };
          }
          await revokeFamily(trx, family, at);
          return "reused";
        }
        await trx
          .deleteFrom("refresh_tokens")
          .where("family", "=", family)
          .where("expires_at", "<=", at)
          .execute();
        const { tokenHash } = next;
        const expires_at = Math.min(next.expiresAt, found.ends_at);
        await trx
          .insertInto("refresh_tokens")
          .values({ token_hash: tokenHash, family, expires_at })
          .execute();
        await trx
          .updateTable("refresh_families")
          .set({ expires_at, used_at: at })
          .where("family", "=", family)
          .execute();
        return { ...renewal, expiresAt: unixMillis(expires_at) };
      }),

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
  usedAt: number,
  at: UnixMillis,
): Promise<UnixMillis | undefined> {
  if (at - usedAt > REPEAT_MS_MAX) return undefined;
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

async function renewalsSince(trx: Transaction<Schema>, family: string, since: number): Promise<number> {
  const { renewals } = await trx
    .selectFrom("refresh_tokens")
    .select(({ fn }) => fn.countAll<number | bigint>().as("renewals"))
    .where("family", "=", family)
    .where("used_at", ">", since)
    .executeTakeFirstOrThrow();
  return Number(renewals);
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
