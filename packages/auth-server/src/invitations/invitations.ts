// Invitations: codes that open a limited number of accounts. Only their hashes are stored.
import { type Selectable, sql, type Transaction } from "kysely";
import type { Attribution } from "../storage/audit-log.ts";
import { hashOfCode } from "../second-factor/recovery-codes.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { InvitationsTable, Schema, SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import type { UnixMillis, UserId } from "../units.ts";

export interface Invitation {
  readonly id: number;
  readonly uses: number;
  readonly usesLeft: number;
  readonly createdAt: number;
  readonly expiresAt: number;
}

type ByAdmin = Attribution & { readonly actor: UserId };

/** The audit log's entry for a new account names its invitation so, followed by the id. */
export const INVITED_BY = "invitation #";
const USED_MAX = 50;

/** @throws StoreError from every method */
export interface Invitations {
  create(code: string, limits: Pick<Invitation, "uses" | "expiresAt">, by: ByAdmin): Promise<Invitation>;
  /** Newest first. Used and expired invitations stay until an admin ends them. */
  list(page: { readonly limit: number; readonly before: number | undefined }): Promise<readonly Invitation[]>;
  /**
   * Those that still admit somebody, and with which this user has joined. If the account does not record one, as up to
   * release 1.1.0, these are all that they can have used.
   */
  usedBy(userId: UserId, at: UnixMillis): Promise<readonly Invitation[]>;
  isGood(code: string, at: UnixMillis): Promise<boolean>;
  /** Returns false if there is none with that id. */
  end(id: number, by: ByAdmin): Promise<boolean>;
}

export function sqlInvitations(database: SqlDatabase): Invitations {
  const all = database.queries.selectFrom("invitations").selectAll();
  return {
    create: (code, { uses, expiresAt }, by) =>
      inTransaction(database, async (trx) => {
        const row = {
          code_hash: hashOfCode(code),
          uses,
          uses_left: uses,
          created_at: by.at,
          expires_at: expiresAt,
        };
        const { insertId } = await trx.insertInto("invitations").values(row).executeTakeFirstOrThrow();
        const id = Number(insertId);
        await insertAudit(trx, {
          ...by,
          userId: by.actor,
          action: "invitation_created",
          after: `#${id} for ${uses}`,
        });
        return toInvitation({ ...row, id });
      }),

    list: ({ limit, before }) =>
      guarded(database, async () => {
        const older = before === undefined ? all : all.where("id", "<", before);
        return (await older.orderBy("id", "desc").limit(sql.lit(limit)).execute()).map(toInvitation);
      }),

    usedBy: (userId, at) =>
      guarded(database, async () => {
        const joined = await database.queries
          .selectFrom("user_audit")
          .select(["at", "before_value"])
          .where((eb) => eb.and({ user_id: Number(userId), action: "user_created", after_value: "bettor" }))
          .executeTakeFirst();
        if (joined === undefined) return [];
        const good = all
          .where("uses_left", ">", 0)
          .where("expires_at", ">", at)
          .where("created_at", "<=", joined.at);
        const used =
          joined.before_value === null
            ? good.whereRef("uses_left", "<", "uses")
            : good.where("id", "=", Number(joined.before_value.slice(INVITED_BY.length)));
        return (await used.orderBy("id", "desc").limit(sql.lit(USED_MAX)).execute()).map(toInvitation);
      }),

    isGood: (code, at) =>
      guarded(database, async () => {
        const row = await all.where("code_hash", "=", hashOfCode(code)).executeTakeFirst();
        return row !== undefined && row.uses_left > 0 && row.expires_at > at;
      }),

    end: (id, by) =>
      inTransaction(database, async (trx) => {
        const { numDeletedRows } = await trx
          .deleteFrom("invitations")
          .where("id", "=", id)
          .executeTakeFirstOrThrow();
        if (numDeletedRows === 0n) return false;
        await insertAudit(trx, { ...by, userId: by.actor, action: "invitation_ended", before: `#${id}` });
        return true;
      }),
  };
}

/** Takes one use, in the transaction that creates the account. Returns the invitation's id, or undefined if no use is left. */
export async function useInvitation(
  trx: Transaction<Schema>,
  code: string,
  at: UnixMillis,
): Promise<number | undefined> {
  const { numUpdatedRows } = await trx
    .updateTable("invitations")
    .set((eb) => ({ uses_left: eb("uses_left", "-", 1) }))
    .where("code_hash", "=", hashOfCode(code))
    .where("uses_left", ">", 0)
    .where("expires_at", ">", at)
    .executeTakeFirstOrThrow();
  if (numUpdatedRows !== 1n) return undefined;
  const used = trx.selectFrom("invitations").select("id").where("code_hash", "=", hashOfCode(code));
  return (await used.executeTakeFirstOrThrow()).id;
}

function toInvitation(row: Selectable<InvitationsTable>): Invitation {
  return {
    id: row.id,
    uses: row.uses,
    usesLeft: row.uses_left,
    createdAt: row.created_at,
    expiresAt: row.expires_at,
  };
}
