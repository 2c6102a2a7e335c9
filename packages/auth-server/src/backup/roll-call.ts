// Finds out whether a server still uses a database, without any of its secrets. A call is an entry in the journal, and every
// server since release 0.4.0 answers it within a minute, by sealing it into a batch. A living book answers within seconds.
import { setTimeout as pause } from "node:timers/promises";
import type { Job } from "@quorumbook/server-kit";
import { guarded, inTransaction } from "../storage/guard.ts";
import { lastBatchIn, sealBatch, TRIM_EVERY_MS } from "../storage/journal/batches.ts";
import { ANY_TABLE, UNSEALED } from "../storage/journal/entries.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import type { BookGuard } from "./book-guard.ts";

const ANSWER_MS_MAX = { "any server": TRIM_EVERY_MS + 10_000, "a living book": 10_000 };
const ANSWER_EVERY_MS = 4_000;
const LOOK_MS = 1_000;

export type Called = keyof typeof ANSWER_MS_MAX;

/** The backup seals batches too, but a book whose store is away must also answer. A server that has outlived its book does not. */
export function answeringJob(database: SqlDatabase, guard: Pick<BookGuard, "isBookAlive">): Job {
  return {
    name: "roll-call",
    purpose: "show a restore that the database is in use",
    subject: "accounts",
    everyMs: ANSWER_EVERY_MS,
    async run() {
      const calls = await guarded(database, () => unansweredCalls(database));
      if (calls.length > 0 && guard.isBookAlive) await sealBatch(database, Date.now());
    },
  };
}

/** Makes a call, unless one is still unanswered. Returns its time. */
export async function callServers(database: SqlDatabase): Promise<number> {
  const [earlier] = await unansweredCalls(database);
  if (earlier !== undefined) return earlier;
  const at = Date.now();
  const entry = { batch: UNSEALED, table_name: ANY_TABLE, row_key: String(at) };
  await inTransaction(database, (trx) => trx.insertInto("journal_entries").values(entry).execute());
  return at;
}

/** The use is unknown if no server has ever kept the journal, or the wait was stopped. */
export async function rollCall(
  database: SqlDatabase,
  called: Called,
  onWait: (seconds: number) => void,
  stop: AbortSignal,
): Promise<"used" | "unused" | "unknown"> {
  if ((await lastBatchIn(database.queries)) === undefined) return "unknown";
  const at = await callServers(database);
  let leftMs = ANSWER_MS_MAX[called] - Math.max(0, Date.now() - at);
  if (leftMs > 0) onWait(Math.ceil(leftMs / 1000));
  for (; leftMs > 0 && !stop.aborted; leftMs -= LOOK_MS) {
    await pause(LOOK_MS);
    if (!(await unansweredCalls(database)).includes(at)) return "used";
  }
  return stop.aborted ? "unknown" : "unused";
}

async function unansweredCalls({ queries }: SqlDatabase): Promise<number[]> {
  const calls = await queries
    .selectFrom("journal_entries")
    .select("row_key")
    .where("batch", "=", UNSEALED)
    .where("table_name", "=", ANY_TABLE)
    .where("row_key", "!=", "")
    .execute();
  return calls.map(({ row_key }) => Number(row_key));
}
