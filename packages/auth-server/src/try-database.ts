// Tries a new database before any server uses it. Nothing in it is changed.
import type { AuthConfig } from "./config.ts";
import { connectTo } from "./storage/open-database.ts";
import type { SqlDatabase } from "./storage/schema.ts";
import { SharedKeys } from "./tokens/shared-keys.ts";

/** @throws Error unless the next database takes writes, and has the accounts of the present one */
export async function tryDatabase(present: AuthConfig, next: AuthConfig): Promise<void> {
  // The present password may have been revoked already.
  const newest = await using(present, newestUser).catch(() => undefined);
  await using(next, async (database) => {
    await (await import("./storage/mysql-database.ts")).checkMysqlSettings(database);
    const tables = await database.queries.introspection.getTables();
    const found = tables.some(({ name }) => name === "users")
      ? await newestUser(database, newest?.id)
      : undefined;
    if (found === undefined || (newest !== undefined && found.created_at !== newest.created_at))
      throw new Error("it lacks accounts of this book. Copy them there first");
    if (next.keysSecret !== undefined) await new SharedKeys(database, next.keysSecret, next.dataDir).read();
    await database.queries.updateTable("users").set({ disabled: 0 }).where("id", "=", 0).execute();
  });
}

function newestUser({ queries }: SqlDatabase, idMax = Number.MAX_SAFE_INTEGER) {
  const users = queries.selectFrom("users").select(["id", "created_at"]);
  return users.where("id", "<=", idMax).orderBy("id", "desc").limit(1).executeTakeFirst();
}

async function using<Result>(
  config: AuthConfig,
  work: (database: SqlDatabase) => Promise<Result>,
): Promise<Result> {
  const database = await connectTo(config);
  try {
    return await work(database);
  } finally {
    await database.close();
  }
}
