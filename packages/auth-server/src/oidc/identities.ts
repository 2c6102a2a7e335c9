// Which account belongs to an identity at the OpenID provider. An identity is the hash of issuer and subject: a name
// or a mail address never joins two accounts.
import type { Kysely, Transaction } from "kysely";
import type { Attribution } from "../storage/audit-log.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import { checkedId } from "../storage/user-row.ts";
import type { UserId } from "../units.ts";

type ByUser = Attribution & { readonly userId: UserId };

/** @throws StoreError from every method */
export interface Identities {
  ownerOf(identity: string): Promise<UserId | undefined>;
  isLinked(userId: UserId): Promise<boolean>;
  /** Replaces the user's earlier identity. Returns false if another account has this one. */
  link(identity: string, by: ByUser): Promise<boolean>;
  unlink(by: ByUser): Promise<void>;
}

export function sqlIdentities(database: SqlDatabase): Identities {
  const { queries } = database;
  const remove = (trx: Transaction<Schema>, userId: UserId) =>
    trx.deleteFrom("identities").where("user_id", "=", Number(userId)).executeTakeFirstOrThrow();
  return {
    ownerOf: (identity) => guarded(database, () => ownerOfIdentity(queries, identity)),

    isLinked: (userId) =>
      guarded(database, async () => {
        const own = queries.selectFrom("identities").select("user_id").where("user_id", "=", Number(userId));
        return (await own.executeTakeFirst()) !== undefined;
      }),

    async link(identity, by) {
      try {
        await inTransaction(database, async (trx) => {
          await remove(trx, by.userId);
          await insertIdentity(trx, identity, by);
        });
        return true;
      } catch (error) {
        if (database.isUniqueViolation(error)) return false;
        throw error;
      }
    },

    unlink: (by) =>
      inTransaction(database, async (trx) => {
        const { numDeletedRows } = await remove(trx, by.userId);
        if (numDeletedRows > 0n) await insertAudit(trx, { ...by, action: "identity_unlinked" });
      }),
  };
}

export async function ownerOfIdentity(
  queries: Kysely<Schema>,
  identity: string,
): Promise<UserId | undefined> {
  const row = await queries
    .selectFrom("identities")
    .select("user_id")
    .where("identity_hash", "=", identity)
    .executeTakeFirst();
  return row && checkedId(row.user_id);
}

export async function insertIdentity(trx: Transaction<Schema>, identity: string, by: ByUser): Promise<void> {
  await trx
    .insertInto("identities")
    .values({ identity_hash: identity, user_id: Number(by.userId) })
    .execute();
  await insertAudit(trx, { ...by, action: "identity_linked" });
}
