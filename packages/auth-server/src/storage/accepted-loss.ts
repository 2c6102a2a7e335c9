import type { Kysely } from "kysely";
import { wallClock } from "../units.ts";
import type { Schema } from "./schema.ts";

/** This row of the table `site` says that the book goes on with these accounts, whatever it had before. It holds for this database only. */
export const LOSS_ACCEPTED = "lossAccepted";

export async function acceptLoss(db: Kysely<Schema>): Promise<void> {
  const row = { field: LOSS_ACCEPTED, content: JSON.stringify(wallClock()) };
  await db.replaceInto("site").values(row).execute();
}
