// After a restore nobody knows what the lost system has sent, and it may still be running. So news waits for an admin.
import type { Kysely } from "kysely";
import type { Attribution } from "../storage/audit-log.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import type { UserId } from "../units.ts";

const ONLY_ROW = 1;

/** @throws StoreError from every method */
export interface Hold {
  /**
   * Returns the time from which news is due, or undefined while it is held.
   *
   * @param restoredAs what the bulletin says
   */
  sendsFrom(restoredAs: string | null): Promise<number | undefined>;
  /** What was due before now stays unsent. */
  lift(restoredAs: string | null, by: Attribution & { readonly actor: UserId }): Promise<void>;
}

export function sqlHold(database: SqlDatabase): Hold {
  return {
    sendsFrom: (restoredAs) =>
      guarded(database, async () => {
        const row = await database.queries.selectFrom("news_hold").selectAll().executeTakeFirst();
        if (row === undefined) return restoredAs === null ? 0 : undefined;
        return row.restored_as === restoredAs ? (row.lifted_at ?? undefined) : undefined;
      }),
    lift: (restoredAs, by) =>
      inTransaction(database, async (trx) => {
        await trx
          .replaceInto("news_hold")
          .values({ id: ONLY_ROW, restored_as: restoredAs, lifted_at: by.at })
          .execute();
        await insertAudit(trx, { ...by, userId: by.actor, action: "site_changed", after: "news" });
      }),
  };
}

/** Restored accounts have lost their claims, so they hold the news even beside a book that was not restored. */
export async function holdNews(queries: Kysely<Schema>): Promise<void> {
  await queries
    .replaceInto("news_hold")
    .values({ id: ONLY_ROW, restored_as: null, lifted_at: null })
    .execute();
}
