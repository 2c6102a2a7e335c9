// Accounts in SQL; the same queries for SQLite and MySQL.
import { type RawBuilder, type Selectable, sql, type Transaction } from "kysely";
import { cleanText } from "@quorumbook/server-kit";
import { feedsAccountIds } from "../competitions/feeds-account.ts";
import { StoreError } from "../errors.ts";
import { INVITED_BY, useInvitation } from "../invitations/invitations.ts";
import { admitNames, LookTaken } from "../names/shown-names.ts";
import { insertIdentity, ownerOfIdentity } from "../oidc/identities.ts";
import { type UserId, unixMillis } from "../units.ts";
import { type Credentials, type User, usernameKey } from "../contract/user.ts";
import type { NewUser, UserRepository } from "./user-repository.ts";
import { ERASED, eraseUser } from "../storage/erase-user.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import { nextUserId } from "../storage/next-user-id.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import { revokeFamilies } from "../storage/sql-refresh-token-repository.ts";
import type { Schema, SqlDatabase, UsersTable } from "../storage/schema.ts";
import { checkedId, roleColumns, staffIn, toUser } from "../storage/user-row.ts";

/** In each round one of the racing registrations wins, and MySQL's pool lets ten race on each server. */
const ID_RETRIES = 30;

export function sqlUserRepository(database: SqlDatabase, beforeSignUp?: () => Promise<void>): UserRepository {
  const { queries } = database;
  const transaction = <Result>(work: (trx: Transaction<Schema>) => Promise<Result>) =>
    inTransaction(database, work);
  // The backup does not copy this table, and an ended site still writes to it.
  const tryWrite = () =>
    guarded(database, async () => {
      await queries.deleteFrom("journal_entries").where(sql.lit(false)).execute();
    });

  /** The unique indexes decide, so two concurrent registrations get neither one name nor one id. */
  async function unlessTaken<Result>(
    username: string,
    insert: (trx: Transaction<Schema>) => Promise<Result>,
  ): Promise<Result | "username_taken"> {
    for (let retries = ID_RETRIES; ; retries -= 1) {
      try {
        return await transaction(insert);
      } catch (error) {
        if (!database.isUniqueViolation(error)) throw error;
        const named = queries
          .selectFrom("users")
          .select("id")
          .where("username_key", "=", usernameKey(username));
        if ((await guarded(database, () => named.executeTakeFirst())) !== undefined) return "username_taken";
        if (retries === 0) throw new StoreError("STORE_UNAVAILABLE", "no user id was free", { cause: error });
      }
    }
  }

  /** Locks and returns all admins. SQLite has only one writer anyway. */
  async function lockedAdmins(trx: Transaction<Schema>): Promise<readonly User[]> {
    const admins = trx.selectFrom("users").selectAll().where("role", "=", "admin");
    return (await (database.kind === "mysql" ? admins.forUpdate() : admins).execute()).map(toUser);
  }

  async function changeHash(
    trx: Transaction<Schema>,
    id: UserId,
    from: string,
    to: string,
  ): Promise<boolean> {
    const { numUpdatedRows } = await trx
      .updateTable("users")
      .set({ password_hash: to })
      .where("id", "=", Number(id))
      .where("password_hash", "=", from)
      .executeTakeFirstOrThrow();
    return numUpdatedRows === 1n;
  }

  return {
    create: (user) => unlessTaken(user.username, (trx) => insertUser(database, trx, user)),

    async admit(user, { invitation, accepted, identity, shownName = null }) {
      await beforeSignUp?.();
      return await unlessTaken(user.username, async (trx) => {
        const { createdAt: at, origin } = user;
        if (identity !== undefined && (await ownerOfIdentity(trx, identity)) !== undefined)
          return "identity_taken";
        const invitationId = invitation === undefined ? undefined : await useInvitation(trx, invitation, at);
        if (invitation !== undefined && invitationId === undefined) return "invitation_required";
        const created = await insertUser(database, trx, { ...user, role: "bettor" }, invitationId);
        await admitNames(trx, created.id, user.username, shownName);
        const by = { at, origin, actor: created.id, userId: created.id };
        if (identity !== undefined) await insertIdentity(trx, identity, by);
        if (accepted !== undefined) await insertAudit(trx, { ...by, action: "terms_accepted", ...accepted });
        return created;
      }).catch((error: unknown) => {
        if (error instanceof LookTaken) return error.code;
        throw error;
      });
    },

    createFirstAdmin: (user) =>
      unlessTaken(user.username, async (trx) => {
        const admins = await lockedAdmins(trx);
        if (admins.length > 0) return "admin_exists" as const;
        return await insertUser(database, trx, { ...user, role: "admin" });
      }),

    findCredentials: (username) =>
      guarded(database, async () => {
        const row = await queries
          .selectFrom("users")
          .selectAll()
          .where("username_key", "=", usernameKey(username))
          .executeTakeFirst();
        // MySQL's "=" ignores trailing blanks.
        return row?.username_key === usernameKey(username) ? toCredentials(row) : undefined;
      }),

    findCredentialsById: (id) =>
      guarded(database, async () => {
        const row = await queries
          .selectFrom("users")
          .selectAll()
          .where("id", "=", Number(id))
          .executeTakeFirst();
        return row && toCredentials(row);
      }),

    list: ({ before, limit, namePart, ids, email, onlyStaff }) =>
      guarded(database, async () => {
        if (ids?.length === 0) return [];
        const users = onlyStaff ? staffIn(queries) : queries.selectFrom("users");
        let page = users.selectAll().orderBy("id", "desc").limit(sql.lit(limit));
        if (before !== undefined) page = page.where("id", "<", Number(before));
        if (ids) page = page.where("id", "in", ids.map(Number));
        if (email !== undefined) page = page.where("email", "=", email);
        if (namePart) page = page.where(hasNamePart(namePart));
        return (await page.execute()).map(toUser);
      }),

    upgradePasswordHash: (id, from, to) => transaction((trx) => changeHash(trx, id, from, to)),

    changePassword: (id, from, to, by) =>
      transaction(async (trx) => {
        if (!(await changeHash(trx, id, from, to))) return false;
        await revokeFamilies(trx, id, by.at);
        await insertAudit(trx, { ...by, actor: id, userId: id, action: "password_changed" });
        return true;
      }),

    update: (id, change, by, check) =>
      transaction(async (trx) => {
        const admins = await lockedAdmins(trx);
        const row = await trx.selectFrom("users").selectAll().where("id", "=", Number(id)).executeTakeFirst();
        if (row === undefined || row.password_hash === ERASED) return "not_found";
        const user = toUser(row);
        check?.(user);
        const next: User = { ...user, ...change };
        const others = admins.filter((admin) => isActiveAdmin(admin) && admin.id !== id);
        if (isActiveAdmin(user) && !isActiveAdmin(next) && !(await hasPerson(trx, others)))
          return "last_admin";
        if (next.role !== user.role) {
          const values = { before: user.role, after: next.role };
          await insertAudit(trx, { ...by, userId: id, action: "role_changed", ...values });
        }
        if (next.disabled !== user.disabled) {
          const values = { before: String(user.disabled), after: String(next.disabled) };
          await insertAudit(trx, { ...by, userId: id, action: "disabled_changed", ...values });
        }
        await trx
          .updateTable("users")
          .set({ ...roleColumns(next.role), disabled: next.disabled ? 1 : 0 })
          .where("id", "=", Number(id))
          .execute();
        const lessTrusted = next.disabled || next.role !== user.role;
        if (lessTrusted) await revokeFamilies(trx, id, by.at);
        return next;
      }),

    async erase(id, by) {
      const result = await transaction((trx) => eraseUser(trx, id, by));
      if (result === "erased") await guarded(database, async () => await database.purgeLog?.());
      return result;
    },

    disabledIds: (limit, among) =>
      guarded(database, async () => {
        if (among?.length === 0) return [];
        const all = queries.selectFrom("users").select("id").where("disabled", "=", 1).orderBy("id");
        const rows = among === undefined ? all : all.where("id", "in", among.map(Number));
        return (await rows.limit(sql.lit(limit)).execute()).map(({ id }) => String(id));
      }),

    revocations: (since) =>
      guarded(database, async () => {
        const rows = queries
          .selectFrom("user_audit")
          .select(["user_id", "at", "action"])
          .where("at", ">=", since)
          .where((eb) =>
            eb.or([
              eb.and([eb("action", "=", "disabled_changed"), eb("after_value", "=", "true")]),
              eb("action", "in", [
                "role_changed",
                "password_changed",
                "password_reset",
                "logged_out_everywhere",
              ]),
            ]),
          );
        return (await rows.execute()).map((row) => ({
          userId: checkedId(row.user_id),
          at: unixMillis(row.at),
          isDisabled: row.action === "disabled_changed",
        }));
      }),

    tryWrite,
    // A server that has become read-only is not ready. In SQLite, a write would wait for the file's one lock.
    ping:
      database.kind === "mysql"
        ? tryWrite
        : () => guarded(database, async () => void (await sql`select 1`.execute(queries))),
  };
}

/** Searches the login name and the shown name. */
function hasNamePart(part: string): RawBuilder<boolean> {
  const typed = cleanText(part) || part;
  // SQLite knows the case of ASCII only, so "émile" needs its other usual spellings to find "Émile".
  const capitalised = typed.toLowerCase().replaceAll(/(?<!\p{L})\p{L}/gu, (letter) => letter.toUpperCase());
  const spellings = [typed, typed.toLowerCase(), typed.toUpperCase(), capitalised];
  const inShown = sql.join(
    spellings.map((each) => sql`instr(lower(name), lower(${each})) > 0`),
    sql` or `,
  );
  // Login names are ASCII, and MySQL would compare other text by its collation.
  const inLogin = /[^!-~]/.test(part) ? sql.lit(false) : sql`instr(username_key, ${usernameKey(part)}) > 0`;
  return sql`(${inLogin} or id in (select user_id from shown_names where ${inShown}))`;
}

async function insertUser(
  database: SqlDatabase,
  trx: Transaction<Schema>,
  user: NewUser,
  invitationId?: number,
): Promise<User> {
  const number = await nextUserId(database, trx, user.createdAt);
  await trx
    .insertInto("users")
    .values({
      id: number,
      username: user.username,
      username_key: usernameKey(user.username),
      ...roleColumns(user.role),
      disabled: 0,
      password_hash: user.passwordHash,
      created_at: user.createdAt,
    })
    .executeTakeFirstOrThrow();
  const id = checkedId(number);
  const made = {
    at: user.createdAt,
    actor: undefined,
    userId: id,
    action: "user_created",
    before: invitationId === undefined ? undefined : `${INVITED_BY}${invitationId}`,
    after: user.role,
    origin: user.origin,
  } as const;
  await insertAudit(trx, made);
  return { id, username: user.username, role: user.role, disabled: false, createdAt: user.createdAt };
}

function isActiveAdmin(user: User): boolean {
  return user.role === "admin" && !user.disabled;
}

function toCredentials(row: Selectable<UsersTable>): Credentials | undefined {
  return row.password_hash === ERASED ? undefined : { ...toUser(row), passwordHash: row.password_hash };
}

/** Nobody can log in as the account of the server's own feeds. */
async function hasPerson(trx: Transaction<Schema>, admins: readonly User[]): Promise<boolean> {
  const ofFeeds = await feedsAccountIds(trx);
  return admins.some(({ id }) => !ofFeeds.includes(Number(id)));
}
