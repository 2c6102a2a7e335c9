// Where a customer's withdrawals go. That is personal data, so it is stored with the accounts, where an erasure reaches it.
// A change keeps the former one, so the time of a withdrawal's claim always leads to the account that it was paid to.
import type { Attribution } from "../storage/audit-log.ts";
import { ERASED } from "../storage/erase-user.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import type { UserId } from "../units.ts";

/** Every destination is kept, so a customer can replace only so many in so many days. */
export const CHANGES = { max: 20, days: 30 } as const;
const DAY_MS = 86_400_000;

interface Destination {
  readonly text: string;
  readonly changedAt: number;
  readonly replacedAt?: number;
}

/** @throws StoreError from every method */
export interface Destinations {
  /** The destination that held at that time, or else the present one. */
  of(userId: UserId, at?: number): Promise<Destination | undefined>;
  set(userId: UserId, text: string, by: Attribution): Promise<"changed" | "same" | "too_often">;
}

type Queries = SqlDatabase["queries"];

export function sqlDestinations(database: SqlDatabase): Destinations {
  return {
    of: (userId, at = Infinity) =>
      guarded(database, async () => {
        const present = await presentOf(database.queries, userId);
        if (present === undefined || present.changedAt <= at) return present;
        return await replacedAfter(database.queries, userId, at)
          .where("changed_at", "<=", at)
          .executeTakeFirst();
      }),

    set: (userId, text, by) =>
      inTransaction(database, async (trx) => {
        const id = Number(userId);
        // The lock on the user's row puts this in order with an erasure, and with another change.
        const user = trx.selectFrom("users").select("password_hash").where("id", "=", id);
        const found = await (database.kind === "mysql" ? user.forUpdate() : user).executeTakeFirst();
        const before = await presentOf(trx, userId);
        if (found === undefined || found.password_hash === ERASED || before?.text === text) return "same";
        const recent = await replacedAfter(trx, userId, by.at - CHANGES.days * DAY_MS).execute();
        if (recent.length >= CHANGES.max) return "too_often";
        // Two destinations never hold at the same time, whatever the clock does.
        const at = Math.max(by.at, (before?.changedAt ?? 0) + 1);
        if (before !== undefined)
          await trx
            .insertInto("former_destinations")
            .values({ user_id: id, content: before.text, changed_at: before.changedAt, replaced_at: at })
            .execute();
        await trx
          .replaceInto("destinations")
          .values({ user_id: id, content: text, changed_at: at })
          .execute();
        await insertAudit(trx, { ...by, userId, action: "destination_changed" });
        return "changed";
      }),
  };
}

function presentOf(queries: Queries, userId: UserId): Promise<Destination | undefined> {
  return queries
    .selectFrom("destinations")
    .select(["content as text", "changed_at as changedAt"])
    .where("user_id", "=", Number(userId))
    .executeTakeFirst();
}

function replacedAfter(queries: Queries, userId: UserId, at: number) {
  return queries
    .selectFrom("former_destinations")
    .select(["content as text", "changed_at as changedAt", "replaced_at as replacedAt"])
    .where("user_id", "=", Number(userId))
    .where("replaced_at", ">", at);
}
