// Marks: keyed hashes of what shows that accounts belong to one person. They stay in this database, because an erasure
// must be able to delete them, and nothing leaves the book's log.
import { createHmac, randomBytes } from "node:crypto";
import { type Kysely, sql, type Transaction } from "kysely";
import type { Attribution } from "../storage/audit-log.ts";
import { ProblemError } from "../http/problem.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import { checkedId } from "../storage/user-row.ts";
import type { UserId } from "../units.ts";
import { mailboxOf, referenceOf } from "./same-text.ts";

/** Dropping old marks would be a way out of a break, so an account that has this many takes no further one. */
export const MARKS_MAX = 50;
/** This is more than the book links to one person. */
const SHARERS_MAX = 25;

/** An `olderAddress` was confirmed without the button, perhaps by a mail scanner. It links nobody. */
export type MarkKind = Schema["person_marks"]["kind"];

export interface Sharer {
  readonly userId: UserId;
  readonly by: MarkKind;
}

/** What staff learn of a user's marks. */
export interface MarksOfUser {
  readonly hasReference: boolean;
  readonly shared: readonly Sharer[];
  /** The marks of an erased user are kept until this time. */
  readonly keptUntil: number | undefined;
}

/** @throws StoreError from every method */
export interface Marks {
  /** Returns whether the mark is new. @throws ProblemError `forbidden` if the user has too many marks */
  addIdentity(userId: UserId, identity: string): Promise<boolean>;
  /** Marks an identity and an address that the user has had since before marks were kept. Call it before the user loses them. */
  keepPresent(userId: UserId): Promise<void>;
  /** Replaces the user's reference. Null removes it. */
  setReference(reference: string | null, by: Attribution & { readonly userId: UserId }): Promise<void>;
  /** Gives the user a reference in addition to those that they have. @throws ProblemError `forbidden` if they have too many marks */
  addReference(reference: string, by: Attribution & { readonly userId: UserId }): Promise<void>;
  /** It knows erased users too. Returns undefined if there never was such a user. */
  of(userId: UserId): Promise<MarksOfUser | undefined>;
}

export function sqlMarks(database: SqlDatabase): Marks {
  const { queries } = database;
  return {
    addIdentity: (userId, identity) =>
      inTransaction(database, (trx) => insertMark(database, trx, userId, "identity", identity)),

    keepPresent: (userId) =>
      inTransaction(database, async (trx) => {
        const identities = trx
          .selectFrom("identities")
          .select("identity_hash")
          .where("user_id", "=", Number(userId));
        for (const { identity_hash: identity } of await identities.execute())
          await insertMark(database, trx, userId, "identity", identity, Number.POSITIVE_INFINITY);
        const address = (await addressOf(trx, userId)) ?? null;
        if (address !== null)
          await insertMark(database, trx, userId, "olderAddress", address, Number.POSITIVE_INFINITY);
      }),

    setReference: (reference, by) =>
      inTransaction(database, async (trx) => {
        const own = trx.deleteFrom("person_marks").where("user_id", "=", Number(by.userId));
        await own.where("kind", "=", "reference").execute();
        if (reference !== null)
          await insertMark(database, trx, by.userId, "reference", reference, Number.POSITIVE_INFINITY);
        await insertAudit(trx, {
          ...by,
          action: "reference_changed",
          after: reference === null ? "removed" : "set",
        });
      }),

    addReference: (reference, by) =>
      inTransaction(database, async (trx) => {
        await insertMark(database, trx, by.userId, "reference", reference);
        await insertAudit(trx, { ...by, action: "reference_changed", after: "added" });
      }),

    of: (userId) =>
      guarded(database, async () => {
        const own = await queries
          .selectFrom("person_marks")
          .selectAll()
          .where("user_id", "=", Number(userId))
          .execute();
        const address = await addressOf(queries, userId);
        if (address === undefined) return undefined;
        const found: Sharer[] = [];
        for (const { mark, kind } of own) found.push(...(await sharersOf(queries, userId, mark, kind)));
        if (address !== null) found.push(...(await withOlderAddress(queries, userId, address)));
        // What links is listed before what only suggests.
        const sorted = found.toSorted((one, other) => Number(isOlder(one)) - Number(isOlder(other)));
        return {
          hasReference: own.some(({ kind }) => kind === "reference"),
          shared: sorted.filter(
            (each, at) => sorted.findIndex(({ userId: id }) => id === each.userId) === at,
          ),
          keptUntil: own[0]?.kept_until ?? undefined,
        };
      }),
  };
}

/** Returns whether the mark is new. @throws ProblemError `forbidden` if the user has `most` other marks */
export async function insertMark(
  database: SqlDatabase,
  trx: Transaction<Schema>,
  userId: UserId,
  kind: MarkKind,
  text: string,
  most = MARKS_MAX,
): Promise<boolean> {
  const mark = markOf((await keyIn(trx)) ?? (await createKey(database, trx)), kind, text);
  const own = await trx
    .selectFrom("person_marks")
    .select(["mark", "kind"])
    .where("user_id", "=", Number(userId))
    .execute();
  const known = own.find((row) => row.mark === mark);
  // A reference that staff enter again is told again, because it joins parted accounts.
  if (known !== undefined && kind !== "reference" && (known.kind === kind || kind === "olderAddress"))
    return false;
  if (known === undefined && own.length >= most) {
    const detail = `This account has used ${MARKS_MAX} addresses, outside logins and references, and can take no further one.`;
    throw new ProblemError({ code: "forbidden", detail });
  }
  const row = { user_id: Number(userId), mark, kind, told_to: "", kept_until: null, review_at: null };
  const insert = trx.insertInto("person_marks").values(row);
  const again = { kind, told_to: "" };
  await (database.kind === "mysql"
    ? insert.onDuplicateKeyUpdate(again)
    : insert.onConflict((conflict) => conflict.doUpdateSet(again))
  ).execute();
  return true;
}

/** The other users who have the mark. @param kind that of the user's own */
export async function sharersOf(
  queries: Kysely<Schema>,
  userId: UserId,
  mark: string,
  kind: MarkKind,
): Promise<Sharer[]> {
  const rows = await queries
    .selectFrom("person_marks")
    .select(["user_id", "kind"])
    .where("mark", "=", mark)
    .where("user_id", "<>", Number(userId))
    .orderBy("kind")
    .orderBy("user_id")
    .limit(sql.lit(SHARERS_MAX))
    .execute();
  return rows.map((row) => ({
    userId: checkedId(row.user_id),
    by: kind === "olderAddress" ? kind : row.kind,
  }));
}

export function isOlder({ by }: Sharer): boolean {
  return by === "olderAddress";
}

/** Those who have or had the user's present address, whether or not anybody pressed the button. */
async function withOlderAddress(queries: Kysely<Schema>, userId: UserId, address: string): Promise<Sharer[]> {
  const key = await keyIn(queries);
  const users = queries
    .selectFrom("users")
    .select("id")
    .where("email", "=", address)
    .where("id", "<>", Number(userId));
  const present = await users.orderBy("id").limit(sql.lit(SHARERS_MAX)).execute();
  return [
    ...present.map(({ id }): Sharer => ({ userId: checkedId(id), by: "olderAddress" })),
    ...(key === undefined
      ? []
      : await sharersOf(queries, userId, markOf(key, "address", address), "olderAddress")),
  ];
}

async function addressOf(queries: Kysely<Schema>, userId: UserId): Promise<string | null | undefined> {
  const user = queries.selectFrom("users").select("email").where("id", "=", Number(userId));
  return (await user.executeTakeFirst())?.email;
}

function markOf(key: string, kind: MarkKind, text: string): string {
  const same =
    kind === "identity"
      ? `identity ${text}`
      : kind === "reference"
        ? `reference ${referenceOf(text)}`
        : `address ${mailboxOf(text)}`;
  return createHmac("sha256", key).update(same).digest("base64url");
}

/** The key is never replaced, not even after a leak, because no mark could be made again. */
async function keyIn(queries: Kysely<Schema>): Promise<string | undefined> {
  return (await queries.selectFrom("person_key").select("secret").executeTakeFirst())?.secret;
}

/** If two servers race, both get the winner's key. */
async function createKey({ kind }: SqlDatabase, trx: Transaction<Schema>): Promise<string> {
  const insert = trx
    .insertInto("person_key")
    .values({ id: 1, secret: randomBytes(32).toString("base64url") });
  await (kind === "mysql" ? insert.onDuplicateKeyUpdate({ id: 1 }) : insert).execute();
  const stored = trx.selectFrom("person_key").select("secret");
  return (await (kind === "mysql" ? stored.forUpdate() : stored).executeTakeFirstOrThrow()).secret;
}
