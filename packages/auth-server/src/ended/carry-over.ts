// The accounts' part of `quorumbook carry-over`. The server may run meanwhile.
import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import type { Attribution } from "../storage/audit-log.ts";
import { readRows } from "../backup/restore-accounts.ts";
import type { AuthConfig } from "../config.ts";
import { CommandError } from "../errors.ts";
import { sqlInvitations } from "../invitations/invitations.ts";
import { sqlIdentities } from "../oidc/identities.ts";
import { createPasswordHasher } from "../passwords/password-hasher.ts";
import { ERASED } from "../storage/erase-user.ts";
import { inTransaction } from "../storage/guard.ts";
import { openDatabase, sqliteFileOf } from "../storage/open-database.ts";
import type { SqlDatabase } from "../storage/schema.ts";
import { insertAudit } from "../storage/sql-audit.ts";
import { sqlKeyRepository } from "../storage/sql-key-repository.ts";
import { revokeFamilies } from "../storage/sql-refresh-token-repository.ts";
import { sqlSecondFactorRepository } from "../second-factor/sql-second-factor-repository.ts";
import { sqlUserRepository } from "../users/sql-user-repository.ts";
import { endTicket } from "../tickets/tickets.ts";
import { type UserId, wallClock } from "../units.ts";
import {
  type AccountRows,
  type AccountsDifference,
  COMPARED,
  compareAccounts,
  type Revocation,
  VISITS,
} from "./compare-accounts.ts";
import { hasEnded } from "../storage/ended/ended-file.ts";
import { SiteEndedError } from "../storage/ended/site-ended-error.ts";

type Store = Pick<AuthConfig, "dataDir" | "databaseUrl">;

const NOTE = "carried over from an ended site";
/** Columns that a copy of an older release lacks. */
const ADDED = { staff_role: null, email: null };

/**
 * Compares the accounts of this site with a copy of those of the site that it has replaced. It changes nothing.
 *
 * @throws CommandError if this site has no accounts, or the copy is of another book
 */
export async function lackingAccounts(
  store: Store,
  copy: AsyncIterable<Uint8Array>,
): Promise<AccountsDifference> {
  const ended = await rowsOfCopy(copy);
  const difference = compareAccounts(ended, await withDatabase(store, rowsOf));
  if (difference === undefined)
    throw new CommandError(
      "the accounts of this site have nothing in common with those of the fenced one. Check QUORUMBOOK_AUTH_DATA and DATABASE_URL",
    );
  return difference;
}

/** Each takes effect by itself, with its row in the audit log. @returns for each, why it was refused */
export function revoke(store: Store, revocations: readonly Revocation[]): Promise<(string | undefined)[]> {
  return withDatabase(store, async (database) => {
    const refusals: (string | undefined)[] = [];
    for (const revocation of revocations) {
      const outcome = await apply(database, revocation, { actor: undefined, at: wallClock() });
      refusals.push(
        outcome === "last_admin" ? "this is the last admin: create another one first" : undefined,
      );
    }
    return refusals;
  });
}

async function apply(database: SqlDatabase, revocation: Revocation, by: Attribution): Promise<unknown> {
  const userId = revocation.userId as UserId;
  const id = Number(userId);
  const users = sqlUserRepository(database);
  switch (revocation.kind) {
    case "disable":
      return await users.update(userId, { disabled: true }, by);
    case "erase": {
      const disabled = await users.update(userId, { disabled: true }, by);
      return disabled === "last_admin" ? disabled : await users.erase(userId, by);
    }
    case "lowerRole":
      return await users.update(userId, { role: revocation.to }, by);
    case "endKey":
      return await sqlKeyRepository(database).end(revocation.id, by);
    case "removePasskey":
      return await sqlSecondFactorRepository(database).removePasskey(userId, revocation.id, by);
    case "unlinkIdentity":
      return await sqlIdentities(database).unlink({ ...by, userId });
    case "endInvitation":
      return await sqlInvitations(database).end(revocation.id, { ...by, actor: userId });
    case "endPassword": {
      const password_hash = await (await createPasswordHasher()).hash(randomBytes(32).toString("base64url"));
      return await inTransaction(database, async (trx) => {
        await trx
          .updateTable("users")
          .set({ password_hash })
          .where("id", "=", id)
          .where("password_hash", "<>", ERASED)
          .execute();
        await revokeFamilies(trx, userId, by.at);
        await insertAudit(trx, { ...by, userId, action: "password_reset", after: NOTE });
      });
    }
    case "dropEmail":
      return await inTransaction(database, async (trx) => {
        await trx.updateTable("users").set({ email: null }).where("id", "=", id).execute();
        await endTicket(trx, "reset", userId);
        await insertAudit(trx, { ...by, userId, action: "email_changed", after: NOTE });
      });
    case "endRecoveryCodes":
      return await inTransaction(database, async (trx) => {
        await trx
          .deleteFrom("recovery_codes")
          .where("user_id", "=", id)
          .where("code_hash", "in", revocation.hashes)
          .execute();
        await insertAudit(trx, { ...by, userId, action: "recovery_code_used", after: NOTE });
      });
    default:
      return revocation satisfies never;
  }
}

async function withDatabase<Result>(
  store: Store,
  work: (database: SqlDatabase) => Promise<Result>,
): Promise<Result> {
  if (store.databaseUrl === undefined && !existsSync(sqliteFileOf(store.dataDir)))
    throw new CommandError(
      `${resolve(store.dataDir)} has no accounts. Check QUORUMBOOK_AUTH_DATA and DATABASE_URL`,
    );
  if (hasEnded(store.dataDir)) throw new SiteEndedError();
  const database = await openDatabase(store);
  try {
    return await work(database);
  } finally {
    await database.close();
  }
}

function rowsOf({ queries }: SqlDatabase): Promise<AccountRows> {
  return tablesFrom(async (table) =>
    table === "user_audit"
      ? await queries.selectFrom(table).selectAll().where("action", "not in", VISITS).execute()
      : await queries.selectFrom(table).selectAll().execute(),
  );
}

async function rowsOfCopy(copy: AsyncIterable<Uint8Array>): Promise<AccountRows> {
  const tables = new Map<string, object[]>(COMPARED.map((table) => [table, []]));
  await readRows(copy, (table, columns, rows) => {
    for (const values of rows) {
      const row = Object.fromEntries(columns.map((column, place) => [column, values[place]]));
      if (!VISITS.some((action) => action === row["action"]))
        tables.get(table)?.push(table === "users" ? { ...ADDED, ...row } : row);
    }
  });
  return await tablesFrom((table) => Promise.resolve(tables.get(table) ?? []));
}

async function tablesFrom(
  read: (table: keyof AccountRows) => Promise<readonly object[]>,
): Promise<AccountRows> {
  const tables: Record<string, readonly object[]> = {};
  for (const table of COMPARED) tables[table] = await read(table);
  return tables as AccountRows;
}
