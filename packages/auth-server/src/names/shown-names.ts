// The name that other members see. A user without one shows their login name, so a shown name must differ in its look
// from all other shown names and all other login names.
import { hash } from "node:crypto";
import { sql, type Transaction } from "kysely";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { checkedId } from "../storage/user-row.ts";
import type { UserId } from "../units.ts";
import { formerLookOf, lookOf } from "./look-of.ts";

export interface Names {
  readonly username: string;
  readonly shownName?: string;
}

/** @throws StoreError from every method */
export interface ShownNames {
  /** Erased and unknown users are left out. */
  of(userIds: readonly UserId[]): Promise<ReadonlyMap<UserId, Names>>;
  /** Null removes the name. A refusal keeps the earlier one. */
  set(userId: UserId, name: string | null): Promise<"set" | "name_taken">;
  /** Lets others take the name with this look if its user is disabled. Staff still see that user under it. @returns whether it did */
  freeIfDisabled(name: string): Promise<boolean>;
}

/** It rolls the transaction back. */
export class LookTaken extends Error {
  readonly code: "name_taken" | "username_taken";

  constructor(code: LookTaken["code"]) {
    super("another user has a name with this look");
    this.code = code;
  }
}

/** `lookOf` for login names, which are ASCII. */
const LOOK_OF_LOGIN = sql<string>`replace(replace(replace(replace(username_key, '0', 'o'), '1', 'l'), 'i', 'l'), 'm', 'rn')`;

/** The characters of a login name that have each of these looks. */
const SPELLINGS: Readonly<Record<string, readonly string[]>> = {
  o: ["o", "0"],
  l: ["l", "i", "1"],
  rn: ["rn", "m"],
};
/** Each is one range of the index of login names. */
const BEGINNINGS_MAX = 100;

export function sqlShownNames(database: SqlDatabase): ShownNames {
  return {
    of: (userIds) =>
      guarded(database, async () => {
        if (userIds.length === 0) return new Map();
        const rows = await database.queries
          .selectFrom("users")
          .leftJoin("shown_names", "user_id", "id")
          .select(["id", "username", "name"])
          .where("id", "in", userIds.map(Number))
          .execute();
        // An erased user has a colon in place of a name.
        return new Map(
          rows
            .filter(({ username }) => !username.includes(":"))
            .map(({ id, username, name }) => [
              checkedId(id),
              { username, ...(name !== null && { shownName: name }) },
            ]),
        );
      }),

    freeIfDisabled: (name) =>
      inTransaction(database, async (trx) => {
        const holder = await trx
          .selectFrom("shown_names")
          .select("user_id")
          .where("look_hash", "=", hashOf(lookOf(name)))
          .where("user_id", "in", trx.selectFrom("users").select("id").where("disabled", "=", 1))
          .executeTakeFirst();
        if (holder === undefined) return false;
        await trx
          .updateTable("shown_names")
          .set({ look_hash: freedHashOf(holder.user_id) })
          .where("user_id", "=", holder.user_id)
          .execute();
        return true;
      }),

    async set(userId, name) {
      try {
        // Its owner keeps a name, also if a later table of Unicode gives it the look of another one.
        if (name !== (await guarded(database, () => heldNameOf(database, userId))))
          await inTransaction(database, (trx) => storeShownName(trx, userId, name));
        return "set";
      } catch (error) {
        if (error instanceof LookTaken || database.isUniqueViolation(error)) return "name_taken";
        throw error;
      }
    },
  };
}

/**
 * Checks the names of a user who is being registered, and stores their shown name.
 *
 * @throws LookTaken, or the database's unique violation if another transaction has just taken the look
 */
export async function admitNames(
  trx: Transaction<Schema>,
  userId: UserId,
  username: string,
  shownName: string | null,
): Promise<void> {
  if (await isShown(trx, username)) throw new LookTaken("username_taken");
  // The row's key stays locked after the row is gone. So whoever asks for this look waits, and then finds the new user.
  await insert(trx, userId, username);
  await storeShownName(trx, userId, shownName);
}

async function heldNameOf({ queries }: SqlDatabase, userId: UserId): Promise<string | undefined> {
  const own = queries
    .selectFrom("shown_names")
    .select("name")
    .where("user_id", "=", Number(userId))
    .where("look_hash", "<>", freedHashOf(Number(userId)));
  return (await own.executeTakeFirst())?.name;
}

async function storeShownName(trx: Transaction<Schema>, userId: UserId, name: string | null): Promise<void> {
  await trx.deleteFrom("shown_names").where("user_id", "=", Number(userId)).execute();
  if (name === null) return;
  if (await isShown(trx, name)) throw new LookTaken("name_taken");
  await insert(trx, userId, name);
  const look = lookOf(name);
  // MySQL would compare other text with the ASCII of login names by its collation.
  if (/[^!-~]/.test(look)) return;
  const twins = trx
    .selectFrom("users")
    .select("id")
    .where((eb) => eb.or(beginningsOf(look).map((one) => eb.between("username_key", one, `${one}~`))))
    .where(LOOK_OF_LOGIN, "=", look)
    .where("id", "<>", Number(userId));
  if ((await twins.limit(sql.lit(1)).execute()).length > 0) throw new LookTaken("name_taken");
}

/** Every login name with this look begins with one of these, so the index finds it without a scan of all users. */
function beginningsOf(look: string): string[] {
  let beginnings = [""];
  for (const [part] of look.matchAll(/rn|./g)) {
    const longer = beginnings.flatMap((one) => (SPELLINGS[part] ?? [part]).map((next) => one + next));
    if (longer.length > BEGINNINGS_MAX) break;
    beginnings = longer;
  }
  return beginnings;
}

async function isShown(trx: Transaction<Schema>, name: string): Promise<boolean> {
  const hashes = [lookOf(name), formerLookOf(name)].map(hashOf);
  const found = trx.selectFrom("shown_names").select("user_id").where("look_hash", "in", hashes);
  return (await found.executeTakeFirst()) !== undefined;
}

async function insert(trx: Transaction<Schema>, userId: UserId, name: string): Promise<void> {
  await trx
    .insertInto("shown_names")
    .values({ user_id: Number(userId), name, look_hash: hashOf(lookOf(name)) })
    .execute();
}

function hashOf(look: string): string {
  return hash("sha256", look, "base64url");
}

/** No name has this look, because none has a line end. */
function freedHashOf(userId: number): string {
  return hashOf(`freed\n${userId}`);
}
