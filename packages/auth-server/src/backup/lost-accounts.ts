// Accounts that began after their book have lost its customers: the folder was deleted, or DATABASE_URL is mistyped.
// Ids are times of creation, and no user's row is ever deleted. So whole accounts have a user at least as old as any customer.
import type { Kysely } from "kysely";
import { LOSS_ACCEPTED } from "../storage/accepted-loss.ts";
import type { Schema } from "../storage/schema.ts";

export interface Beginning {
  /** This is the lowest id, or infinity without users. */
  readonly firstUserId: number;
  readonly isLossAccepted: boolean;
}

export function haveLost({ firstUserId, isLossAccepted }: Beginning, customer: string | undefined): boolean {
  return !isLossAccepted && Number(customer) < firstUserId;
}

export async function beginningOf(db: Kysely<Schema>): Promise<Beginning> {
  const first = await db.selectFrom("users").select("id").orderBy("id").limit(1).executeTakeFirst();
  const accepted = await db.selectFrom("site").select("field").where("field", "=", LOSS_ACCEPTED).execute();
  return { firstUserId: first?.id ?? Number.POSITIVE_INFINITY, isLossAccepted: accepted.length > 0 };
}
