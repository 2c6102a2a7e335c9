// The chosen competitions, their keys and their outlines. They are rows of the site's table, so a backup has them, and
// a release that does not know them leaves them alone.
import { hash } from "node:crypto";
import type { FeedsOrders, StoredChoice } from "@quorumbook/server-kit";
import type { Kysely } from "kysely";
import type { Static } from "typebox";
import type { Attribution } from "../storage/audit-log.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import { COMPETITION_ROWS, type Schema, type SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import type { UserId } from "../units.ts";
import type { Outline as OutlineSchema } from "./contract.ts";
import { feedsAccountIds, feedsKeys } from "./feeds-account.ts";

type Outline = Static<typeof OutlineSchema>;

export interface FeedAccount {
  readonly id: string;
  readonly username: string;
  readonly isBlocked: boolean;
  /** The feeds' newest key acted for it, and has been revoked. */
  readonly isRevoked: boolean;
}

type KeyEnd = FeedsOrders["keyEnd"];

/** @throws StoreError from every method */
export interface Competitions {
  choice(): Promise<StoredChoice>;
  choose(
    change: (before: StoredChoice) => StoredChoice,
    by: Attribution & { readonly actor: UserId },
  ): Promise<void>;
  outlines(): Promise<Outline[]>;
  putOutline(outline: Outline): Promise<void>;
  /** The one with the newest key comes first. */
  accounts(): Promise<FeedAccount[]>;
  /** The keys that the server has made for its own feeds. */
  keyIds(): Promise<number[]>;
  /** Null if the feeds have no such key, or it has not been ended. */
  endOfKey(keyHash: string): Promise<KeyEnd>;
  /** A person has revoked the feeds' newest key, and nobody has blocked their account since. They then get no other. */
  areStopped(): Promise<boolean>;
}

const CHOICE = `${COMPETITION_ROWS}choice`;
const OUTLINE = `${COMPETITION_ROWS}outline:`;
const OUTLINES_MAX = 20;
const ACCOUNTS_MAX = 50;

export function sqlCompetitions(database: SqlDatabase): Competitions {
  const { queries } = database;
  return {
    choice: () => guarded(database, () => choiceIn(queries)),

    choose: (change, by) =>
      inTransaction(database, async (trx) => {
        const content = JSON.stringify(change(await choiceIn(trx)));
        await trx.replaceInto("site").values({ field: CHOICE, content }).execute();
        await insertAudit(trx, { ...by, userId: by.actor, action: "site_changed", after: "competitions" });
      }),

    outlines: () => guarded(database, () => outlinesIn(queries)),

    putOutline: (outline) =>
      inTransaction(database, async (trx) => {
        const row = { field: fieldOf(outline), content: JSON.stringify(outline) };
        await trx.replaceInto("site").values(row).execute();
        for (const old of (await outlinesIn(trx)).slice(OUTLINES_MAX))
          await trx.deleteFrom("site").where("field", "=", fieldOf(old)).execute();
      }),

    // Blocking an account ends its keys, so ended keys count too. A new account gets its first key seconds later.
    accounts: () =>
      guarded(database, async () => {
        const keyed = (await feedsKeys(queries)).map((key) => key.user_id);
        const ids = [...new Set([...keyed, ...(await feedsAccountIds(queries))])].slice(0, ACCOUNTS_MAX);
        if (ids.length === 0) return [];
        const users = await queries
          .selectFrom("users")
          .select(["id", "username", "role", "disabled"])
          .where("id", "in", ids)
          .execute();
        const rows = ids.flatMap((id) => users.filter((user) => user.id === id));
        const isRevoked = (await endOfNewestKey(queries)) === "revoked";
        return rows.map(({ id, username, role, disabled }, place) => ({
          id: String(id),
          username,
          isBlocked: role !== "admin" || disabled !== 0,
          isRevoked: place === 0 && isRevoked,
        }));
      }),

    keyIds: () => guarded(database, async () => (await feedsKeys(queries)).map(({ id }) => id)),

    endOfKey: (keyHash) => guarded(database, () => endOfNewestKey(queries, keyHash)),

    areStopped: () =>
      guarded(database, async () => {
        const key = await newestKey(queries);
        if (key === undefined || (await endOfNewestKey(queries)) !== "revoked") return false;
        // A restore and a new leader end the key too, but as nobody.
        const byPerson = await queries
          .selectFrom("user_audit")
          .select("id")
          .where("user_id", "=", key.user_id)
          .where("action", "=", "key_ended")
          .where("at", "=", key.ended_at!)
          .where("actor", "is not", null)
          .executeTakeFirst();
        return byPerson !== undefined;
      }),
  };
}

async function newestKey(queries: Kysely<Schema>, keyHash?: string) {
  return (await feedsKeys(queries)).find((key) => keyHash === undefined || key.key_hash === keyHash);
}

async function endOfNewestKey(queries: Kysely<Schema>, keyHash?: string): Promise<KeyEnd> {
  const key = await newestKey(queries, keyHash);
  if (key === undefined || key.ended_at === null) return null;
  const block = await queries
    .selectFrom("user_audit")
    .select("id")
    .where("user_id", "=", key.user_id)
    .where("action", "in", ["disabled_changed", "role_changed"])
    .where("at", ">=", key.ended_at)
    .executeTakeFirst();
  return block === undefined ? "revoked" : "blocked";
}

async function choiceIn(queries: Kysely<Schema>): Promise<StoredChoice> {
  const row = await queries.selectFrom("site").selectAll().where("field", "=", CHOICE).executeTakeFirst();
  return row ? (JSON.parse(row.content) as StoredChoice) : { chosen: [], stopped: [], keys: {} };
}

/** The one that ends last comes first. */
async function outlinesIn(queries: Kysely<Schema>): Promise<Outline[]> {
  const rows = await queries.selectFrom("site").selectAll().where("field", "like", `${OUTLINE}%`).execute();
  return rows
    .map(({ content }) => JSON.parse(content) as Outline)
    .sort((one, other) => Date.parse(other.endsAt) - Date.parse(one.endsAt));
}

/** The name of a row has at most 32 characters. */
function fieldOf({ competition }: Outline): string {
  return OUTLINE + hash("sha256", competition).slice(0, 16);
}
