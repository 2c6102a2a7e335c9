// A forgotten password: reset links, and the confirmed address that they may be mailed to.
import { knownLanguage, type Language } from "@quorumbook/server-kit";
import { sql, type Transaction } from "kysely";
import type { Attribution } from "../storage/audit-log.ts";
import { insertMark } from "../persons/marks.ts";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import { revokeFamilies } from "../storage/sql-refresh-token-repository.ts";
import { toUser } from "../storage/user-row.ts";
import { endTicket, insertTicket, newToken, takeTicket } from "../tickets/tickets.ts";
import type { UserId } from "../units.ts";
import type { User } from "../contract/user.ts";

const RESET_LIFE_MS = 3_600_000;
/** One mail has a link for each account with the address, up to this many. */
const ACCOUNTS_OF_ADDRESS_MAX = 10;
const ADMINS_MAILED_MAX = 50;

export interface ResetLink {
  readonly url: string;
  readonly token: string;
  readonly expiresAt: string;
}

type ByOwner = Omit<Attribution, "actor">;

/** @throws StoreError from every method */
export interface Recovery {
  /** Ends the user's earlier link. Returns undefined if the account is disabled, or has another role than `user`. */
  makeLink(user: User, by: Attribution, lifeMs?: number): Promise<ResetLink | undefined>;
  /** Uses the link up, sets the password and ends all sessions. Returns undefined if the link does not work. */
  reset(token: string, passwordHash: string, by: ByOwner): Promise<UserId | undefined>;
  addressOf(userId: UserId): Promise<string | null>;
  /** The language of the user's mails. */
  languageOf(userId: UserId): Promise<Language>;
  hasCustomerAddress(): Promise<boolean>;
  addressesOfAdmins(): Promise<readonly string[]>;
  /** The accounts that have confirmed the address and are not disabled. */
  ownersOf(address: string): Promise<readonly User[]>;
  /** Uses the link up and stores its address, with a mark. Returns undefined if the link does not work. */
  confirmAddress(token: string, by: ByOwner, language?: Language): Promise<UserId | undefined>;
  removeAddress(userId: UserId, by: ByOwner): Promise<void>;
}

/** @param pageOrigin links start with it, and never with a request's `Host`, which a stranger may choose */
export function sqlRecovery(database: SqlDatabase, pageOrigin = ""): Recovery {
  const users = database.queries.selectFrom("users").selectAll();
  return {
    makeLink: ({ id: userId, role }, by, lifeMs = RESET_LIFE_MS) =>
      inTransaction(database, async (trx) => {
        // The lock keeps a promotion from passing between the caller's check of the role and the new link.
        const found = trx.selectFrom("users").selectAll().where("id", "=", Number(userId));
        const row = await (database.kind === "mysql" ? found.forUpdate() : found).executeTakeFirst();
        if (row?.disabled !== 0 || toUser(row).role !== role) return undefined;
        const token = newToken();
        await insertTicket(trx, { purpose: "reset", token, userId, lifeMs }, by.at);
        await insertAudit(trx, { ...by, userId, action: "reset_link_made" });
        // A browser sends no fragment, so the token reaches no access log.
        const url = `${pageOrigin}/reset#token=${token}`;
        return { url, token, expiresAt: new Date(by.at + lifeMs).toISOString() };
      }),

    reset: (token, passwordHash, by) =>
      inTransaction(database, async (trx) => {
        const userId = (await takeTicket(trx, "reset", token, by.at))?.userId;
        if (userId === undefined) return undefined;
        await trx
          .updateTable("users")
          .set({ password_hash: passwordHash })
          .where("id", "=", Number(userId))
          .execute();
        await revokeFamilies(trx, userId, by.at);
        await insertAudit(trx, { ...by, actor: userId, userId, action: "password_reset" });
        return userId;
      }),

    addressOf: (userId) =>
      guarded(
        database,
        async () => (await users.where("id", "=", Number(userId)).executeTakeFirst())?.email ?? null,
      ),

    languageOf: (userId) =>
      guarded(database, async () => {
        const own = database.queries.selectFrom("mail_languages").where("user_id", "=", Number(userId));
        return knownLanguage((await own.select("language").executeTakeFirst())?.language) ?? "en";
      }),

    hasCustomerAddress: () =>
      guarded(database, async () => {
        const customers = users.where("email", "is not", null).where("role", "=", "bettor");
        return (await customers.limit(sql.lit(1)).execute()).length > 0;
      }),

    addressesOfAdmins: () =>
      guarded(database, async () => {
        const admins = database.queries
          .selectFrom("users")
          .where("role", "=", "admin")
          .where("disabled", "=", 0);
        const rows = await admins
          .select("email")
          .distinct()
          .where("email", "is not", null)
          .limit(sql.lit(ADMINS_MAILED_MAX))
          .execute();
        return rows.flatMap(({ email }) => email ?? []);
      }),

    ownersOf: (address) =>
      guarded(database, async () => {
        const owners = users.where("email", "=", address).where("disabled", "=", 0);
        return (await owners.orderBy("id").limit(sql.lit(ACCOUNTS_OF_ADDRESS_MAX)).execute()).map(toUser);
      }),

    confirmAddress: (token, by, language = "en") =>
      inTransaction(database, async (trx) => {
        const ticket = await takeTicket(trx, "email", token, by.at);
        if (ticket?.userId === undefined) return undefined;
        await setAddress(trx, ticket.userId, ticket.content, by);
        await insertMark(database, trx, ticket.userId, "address", ticket.content);
        const user_id = Number(ticket.userId);
        if (language === "en")
          await trx.deleteFrom("mail_languages").where("user_id", "=", user_id).execute();
        else await trx.replaceInto("mail_languages").values({ user_id, language }).execute();
        return ticket.userId;
      }),

    removeAddress: (userId, by) => inTransaction(database, (trx) => setAddress(trx, userId, null, by)),
  };
}

/** Links that went to the earlier address end. The audit log stays free of addresses. */
async function setAddress(
  trx: Transaction<Schema>,
  userId: UserId,
  email: string | null,
  by: ByOwner,
): Promise<void> {
  await trx.updateTable("users").set({ email }).where("id", "=", Number(userId)).execute();
  await endTicket(trx, "reset", userId);
  await endTicket(trx, "email", userId);
  await insertAudit(trx, {
    ...by,
    actor: userId,
    userId,
    action: "email_changed",
    after: email === null ? "removed" : "confirmed",
  });
}

/** People type an address in any case, and paste it with blanks. */
export function addressKey(address: string): string {
  return address.trim().normalize("NFC").toLowerCase();
}
