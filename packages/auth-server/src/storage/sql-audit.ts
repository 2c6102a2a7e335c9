// Who did what, in SQL; the same queries for SQLite and MySQL.
import { sql, type Transaction } from "kysely";
import { type AuditAction, type AuditEvent, type AuditLog, ACCESS_EVENTS_KEPT_MS } from "./audit-log.ts";
import { unixMillis } from "../units.ts";
import { guarded, inTransaction } from "./guard.ts";
import type { Schema, SqlDatabase } from "./schema.ts";
import { checkedId } from "./user-row.ts";

/** Each new entry deletes up to this many expired ones of its kind, so no cleanup job is needed. */
const DELETE_BATCH = 10;
const VALUE_LENGTH_MAX = 64;
const ACCESS_EVENTS: ReadonlySet<AuditAction> = new Set([
  "logged_in",
  "login_failed",
  "second_factor_asked",
  "refused",
]);

export function sqlAuditLog(database: SqlDatabase): AuditLog {
  return {
    record: (event, quietMs = 0) =>
      inTransaction(database, async (trx) => {
        if (quietMs === 0 || !(await hasHappenedSince(trx, event, event.at - quietMs))) {
          await insertAudit(trx, event);
        }
      }),

    list: ({ limit, before, userId }) =>
      guarded(database, async () => {
        const all = database.queries
          .selectFrom("user_audit as entry")
          .innerJoin("users as user", "user.id", "entry.user_id")
          .leftJoin("users as actor", "actor.id", "entry.actor")
          .selectAll("entry")
          .select(["user.username", "actor.username as actor_name"])
          .orderBy("entry.id", "desc")
          .limit(sql.lit(limit));
        const older = before === undefined ? all : all.where("entry.id", "<", before);
        const found = userId === undefined ? older : older.where("entry.user_id", "=", Number(userId));
        return (await found.execute()).map((row) => ({
          id: row.id,
          at: unixMillis(row.at),
          action: row.action as AuditAction,
          userId: checkedId(row.user_id),
          username: row.username,
          actor: row.actor === null ? undefined : checkedId(row.actor),
          actorName: row.actor_name ?? undefined,
          before: row.before_value ?? undefined,
          after: row.after_value ?? undefined,
          origin:
            row.device === null || row.address === null
              ? undefined
              : { device: row.device, address: row.address },
        }));
      }),
  };
}

/** Stores an entry in the transaction of the change that it describes. */
export async function insertAudit(trx: Transaction<Schema>, event: AuditEvent): Promise<void> {
  if (ACCESS_EVENTS.has(event.action)) await deleteOld(trx, event);
  await trx
    .insertInto("user_audit")
    .values({
      at: event.at,
      actor: event.actor === undefined ? null : Number(event.actor),
      user_id: Number(event.userId),
      action: event.action,
      before_value: truncated(event.before),
      after_value: truncated(event.after),
      device: event.origin?.device ?? null,
      address: event.origin?.address ?? null,
    })
    .execute();
}

/** MySQL refuses a value that is longer than its column. */
function truncated(value: string | undefined): string | null {
  return value === undefined ? null : Array.from(value).slice(0, VALUE_LENGTH_MAX).join("");
}

async function hasHappenedSince(
  trx: Transaction<Schema>,
  { action, userId }: AuditEvent,
  since: number,
): Promise<boolean> {
  const found = await trx
    .selectFrom("user_audit")
    .select("id")
    .where("action", "=", action)
    .where("at", ">", since)
    .where("user_id", "=", Number(userId))
    .limit(sql.lit(1))
    .executeTakeFirst();
  return found !== undefined;
}

async function deleteOld(trx: Transaction<Schema>, { action, at }: AuditEvent): Promise<void> {
  const old = await trx
    .selectFrom("user_audit")
    .select("id")
    .where("action", "=", action)
    .where("at", "<", at - ACCESS_EVENTS_KEPT_MS)
    .limit(sql.lit(DELETE_BATCH))
    .execute();
  if (old.length === 0) return;
  const ids = old.map(({ id }) => id);
  await trx.deleteFrom("user_audit").where("id", "in", ids).execute();
}
