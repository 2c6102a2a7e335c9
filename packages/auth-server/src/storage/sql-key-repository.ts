// Keys for programs in SQL; the same queries for SQLite and MySQL.
import { type InferResult, type Kysely, sql, type Transaction } from "kysely";
import type { Attribution } from "./audit-log.ts";
import type { KeyRepository, ProgramKey, Scope } from "../tokens/program-key.ts";
import { type UnixMillis, unixMillis, type UserId } from "../units.ts";
import { guarded, inTransaction } from "./guard.ts";
import type { Schema, SqlDatabase } from "./schema.ts";
import { insertAudit } from "./sql-audit.ts";
import { toUser } from "./user-row.ts";

export function sqlKeyRepository(database: SqlDatabase): KeyRepository {
  const { queries } = database;
  return {
    create: (key, by) =>
      inTransaction(database, async (trx) => {
        const { insertId } = await trx
          .insertInto("program_keys")
          .values({
            key_hash: key.keyHash,
            name: key.name,
            scope: key.scope,
            user_id: Number(key.user.id),
            created_by: Number(by.actor ?? key.user.id),
            created_at: by.at,
            expires_at: key.expiresAt,
          })
          .executeTakeFirstOrThrow();
        const created = { ...key, id: Number(insertId), createdAt: by.at, uses: 0, lastUsedAt: undefined };
        await insertAudit(trx, {
          ...by,
          userId: key.user.id,
          action: "key_created",
          after: labelOf(created),
        });
        return created;
      }),

    list: ({ limit, before, owner }) =>
      guarded(database, async () => {
        const all = selectKeys(queries, owner).orderBy("k.id", "desc").limit(sql.lit(limit));
        return (await (before === undefined ? all : all.where("k.id", "<", before)).execute()).map(toKey);
      }),

    findValid: (keyHashes, at) =>
      guarded(database, async () => {
        const valid = selectKeys(queries).where("k.expires_at", ">", at).where("users.disabled", "=", 0);
        return (await valid.where("k.key_hash", "in", keyHashes).execute()).map(toKey);
      }),

    findEnded: (keyHashes, at) =>
      guarded(database, async () => {
        const rows = await queries
          .selectFrom("program_keys")
          .select(["key_hash", "expires_at", "ended_at"])
          .where("key_hash", "in", keyHashes)
          .where((eb) => eb("expires_at", "<=", at).or("ended_at", "is not", null))
          .execute();
        return rows.map((row) => ({
          keyHash: row.key_hash,
          endedAt: Math.min(row.expires_at, row.ended_at ?? Infinity),
        }));
      }),

    endedSince: (scope, at) =>
      guarded(database, async () => {
        const rows = await queries
          .selectFrom("program_keys")
          .select(["id", "user_id", "ended_at"])
          .where("scope", "=", scope)
          .where("ended_at", ">=", at)
          .execute();
        return rows.map((row) => ({
          id: row.id,
          userId: String(row.user_id) as UserId,
          endedAt: row.ended_at!,
        }));
      }),

    listUsedByStaff: (limit) =>
      guarded(database, async () => {
        const used = selectKeys(queries).where("users.role", "!=", "bettor").where("k.uses", ">", 0);
        return (await used.orderBy("k.expires_at").limit(sql.lit(limit)).execute()).map(toKey);
      }),

    addUses: (keyHash, uses, at) =>
      inTransaction(database, async (trx) => {
        await trx
          .updateTable("program_keys")
          .set((eb) => ({ uses: eb("uses", "+", uses), used_at: at }))
          .where("key_hash", "=", keyHash)
          .execute();
      }),

    end: (id, by, owner) =>
      inTransaction(database, async (trx) => {
        const row = await selectKeys(trx, owner).where("k.id", "=", id).executeTakeFirst();
        return row && (await endKey(trx, toKey(row), by));
      }),
  };
}

/** Ends the keys that act for the user, and those that the user created. */
export async function endKeysOf(trx: Transaction<Schema>, userId: UserId, at: UnixMillis): Promise<void> {
  const id = Number(userId);
  const rows = await selectKeys(trx)
    .where((eb) => eb("k.user_id", "=", id).or("k.created_by", "=", id))
    .execute();
  for (const row of rows) await endKey(trx, toKey(row), { actor: undefined, at });
}

async function endKey(trx: Transaction<Schema>, key: ProgramKey, by: Attribution): Promise<ProgramKey> {
  await trx.updateTable("program_keys").set({ ended_at: by.at }).where("id", "=", key.id).execute();
  await insertAudit(trx, { ...by, userId: key.user.id, action: "key_ended", before: labelOf(key) });
  return key;
}

function selectKeys(queries: Kysely<Schema>, owner?: UserId) {
  return queries
    .selectFrom("program_keys as k")
    .innerJoin("users", "users.id", "k.user_id")
    .selectAll("users")
    .select(["k.id as key_id", "k.created_at as key_created_at"])
    .select(["k.key_hash", "k.name", "k.scope", "k.expires_at", "k.uses", "k.used_at"])
    .where("k.ended_at", "is", null)
    .$if(owner !== undefined, (keys) => keys.where("k.user_id", "=", Number(owner)));
}

function toKey(row: InferResult<ReturnType<typeof selectKeys>>[number]): ProgramKey {
  return {
    id: row.key_id,
    keyHash: row.key_hash,
    name: row.name,
    scope: row.scope as Scope,
    user: toUser(row),
    createdAt: unixMillis(row.key_created_at),
    expiresAt: unixMillis(row.expires_at),
    uses: row.uses,
    lastUsedAt: row.used_at === null ? undefined : unixMillis(row.used_at),
  };
}

function labelOf({ id, scope, name }: ProgramKey): string {
  return `#${id} ${scope}: ${name}`;
}
