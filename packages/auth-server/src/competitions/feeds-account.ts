// Which accounts are those of the server's own feeds. The mark is a row of the site's table, so a backup has it, and the
// previous release leaves it alone.
import { OWN_FEEDS_KEY } from "@quorumbook/server-kit";
import type { Kysely } from "kysely";
import { COMPETITION_ROWS, type Schema } from "../storage/schema.ts";
import type { UserId } from "../units.ts";

const MARK = `${COMPETITION_ROWS}account:`;
/** Releases up to 1.1.0 stored no mark. Only the server gave an account both such a name and the feeds' key. */
const UNMARKED_NAME = /^feeds\.[0-9a-f]{4}$/;

export async function markFeedsAccount(queries: Kysely<Schema>, id: UserId): Promise<void> {
  await queries
    .replaceInto("site")
    .values({ field: `${MARK}${id}`, content: "true" })
    .execute();
}

export async function feedsAccountIds(queries: Kysely<Schema>): Promise<number[]> {
  const marks = await queries.selectFrom("site").select("field").where("field", "like", `${MARK}%`).execute();
  const unmarked = await queries
    .selectFrom("program_keys as k")
    .innerJoin("users", "users.id", "k.user_id")
    .select(["users.id", "users.username"])
    .distinct()
    .where("users.username_key", ">", "feeds.")
    .where("users.username_key", "<", "feeds/")
    .where((eb) => eb("k.name", "=", OWN_FEEDS_KEY).and("k.scope", "=", "feed"))
    .execute();
  return [
    ...marks.map(({ field }) => Number(field.slice(MARK.length))),
    ...unmarked.filter(({ username }) => UNMARKED_NAME.test(username)).map(({ id }) => id),
  ];
}

/** The keys that the server has made for its own feeds, ended ones included, with their accounts. The newest comes first. */
export async function feedsKeys(queries: Kysely<Schema>, name: string = OWN_FEEDS_KEY) {
  const ids = await feedsAccountIds(queries);
  if (ids.length === 0) return [];
  return await queries
    .selectFrom("program_keys as k")
    .innerJoin("users", "users.id", "k.user_id")
    .select([
      "k.id",
      "k.key_hash",
      "k.ended_at",
      "k.user_id",
      "users.username",
      "users.role",
      "users.disabled",
    ])
    .where("k.user_id", "in", ids)
    .where((eb) => eb("k.name", "=", name).and("k.scope", "=", "feed"))
    .orderBy("k.id", "desc")
    .execute();
}
