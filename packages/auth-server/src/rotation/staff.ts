// Who can act for the house. After a theft, the operator reviews them all.
import type { AuthConfig } from "../config.ts";
import { guarded } from "../storage/guard.ts";
import { connectTo } from "../storage/open-database.ts";
import { staffIn, toUser } from "../storage/user-row.ts";
import { wallClock } from "../units.ts";

interface Access {
  readonly staff: readonly { username: string; role: string; createdAt: number }[];
  readonly keys: readonly { id: number; name: string; scope: string; username: string; createdAt: number }[];
}

/** Lists the staff accounts and the program keys that work, the oldest first. @throws StoreError */
export async function listAccess(store: Pick<AuthConfig, "dataDir" | "databaseUrl">): Promise<Access> {
  const database = await connectTo(store);
  try {
    return await guarded(database, async () => {
      const users = await staffIn(database.queries)
        .where("disabled", "=", 0)
        .selectAll()
        .orderBy("id")
        .execute();
      const keys = await database.queries
        .selectFrom("program_keys as k")
        .innerJoin("users as u", "u.id", "k.user_id")
        .select(["k.id", "k.name", "k.scope", "u.username", "k.created_at as createdAt"])
        .where("k.ended_at", "is", null)
        .where("k.expires_at", ">", wallClock())
        .orderBy("k.id")
        .execute();
      const staff = users.map((row) => ({
        username: row.username,
        role: toUser(row).role,
        createdAt: row.created_at,
      }));
      return { staff, keys };
    });
  } finally {
    await database.close();
  }
}
