// Transactions do not commit in the order of their entries' ids, so no reader can follow those. Instead, committed entries are
// sealed into batches, one after the other. A batch's id is its time, so that a database that was put back repeats none.
//
// The leader fetches a consistent view of the rows changed since its last batch, and a restore applies these on top of
// a full copy. The journal keeps ten minutes, so a new leader needs no handover.
import { type Kysely, sql } from "kysely";
import { guarded, inTransaction } from "../guard.ts";
import type { Schema, SqlDatabase } from "../schema.ts";
import { ANY_TABLE, UNSEALED } from "./entries.ts";

/** A backup that falls further behind needs a whole copy. Without a backup, this bounds the journal. */
export const JOURNAL_KEPT_MS = 600_000;
export const TRIM_EVERY_MS = 60_000;
const ROWS_AT_ONCE = 1_000;

export async function lastBatchIn(db: Kysely<Schema>): Promise<number | undefined> {
  const last = db.selectFrom("journal_batches").select("id").orderBy("id", "desc").limit(sql.lit(1));
  return (await last.executeTakeFirst())?.id;
}

/**
 * Puts the committed entries into a new batch. Only the first batch may be empty.
 *
 * @returns the last batch
 */
export async function sealBatch(database: SqlDatabase, now: number): Promise<number> {
  try {
    return await inTransaction(database, async (trx) => {
      const previous = await lastBatchIn(trx);
      const entries = await trx
        .selectFrom("journal_entries")
        .select("id")
        .where("batch", "=", UNSEALED)
        .execute();
      if (entries.length === 0 && previous !== undefined) return previous;
      const batch = Math.max(now, (previous ?? 0) + 1);
      await trx
        .insertInto("journal_batches")
        .values({ id: batch, previous: previous ?? 0 })
        .execute();
      // A condition on the batch would wait for the entries of open transactions.
      for (const ids of idsOf(entries))
        await trx
          .updateTable("journal_entries")
          .set({ batch: sql.lit(batch) })
          .where("id", "in", ids)
          .execute();
      return batch;
    });
  } catch (error) {
    // Another server has sealed a batch meanwhile.
    if (database.isUniqueViolation(error)) return await sealBatch(database, now);
    throw error;
  }
}

/** Forgets old entries. The oldest batch that stays has none, and only marks where the journal begins. */
export async function trimJournal(database: SqlDatabase, now: number): Promise<void> {
  await sealBatch(database, now);
  await inTransaction(database, async (trx) => {
    const old = trx
      .selectFrom("journal_batches")
      .select("id")
      .where("id", "<", now - JOURNAL_KEPT_MS);
    const [first, ...earlier] = await old.orderBy("id", "desc").execute();
    if (first === undefined) return;
    const entries = await trx
      .selectFrom("journal_entries")
      .select("id")
      .where("batch", "<=", first.id)
      .execute();
    for (const ids of idsOf(earlier))
      await trx.deleteFrom("journal_batches").where("id", "in", ids).execute();
    for (const ids of idsOf(entries))
      await trx.deleteFrom("journal_entries").where("id", "in", ids).execute();
  });
}

/** While this server was down, an older release or a person may have written without the journal. */
export async function openJournal(database: SqlDatabase, now: number): Promise<void> {
  const entry = { batch: UNSEALED, table_name: ANY_TABLE, row_key: "" };
  await guarded(database, () => database.queries.insertInto("journal_entries").values(entry).execute());
  await sealBatch(database, now);
}

/** The ids are literals, because each length of a list would be another prepared statement. */
function* idsOf(rows: readonly { readonly id: number }[]) {
  for (let at = 0; at < rows.length; at += ROWS_AT_ONCE)
    yield rows.slice(at, at + ROWS_AT_ONCE).map(({ id }) => sql.lit(id));
}
