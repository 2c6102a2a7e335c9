// A ticket is a secret that works once, for one purpose, until it expires. Only its hash is stored. A user's tickets
// end with the user's sessions: at a new password or role, and when they are disabled.
import { hash, randomBytes } from "node:crypto";
import type { Kysely, Transaction } from "kysely";
import { guarded, inTransaction } from "../storage/guard.ts";
import type { Schema, SqlDatabase } from "../storage/schema.ts";
import { checkedId } from "../storage/user-row.ts";
import type { Clock, UnixMillis, UserId } from "../units.ts";

type Purpose = "reset" | "email" | "oidc" | "terminal" | "turn";

interface Ticket {
  readonly userId: UserId | undefined;
  readonly content: string;
}

interface NewTicket extends Partial<Ticket> {
  readonly purpose: Purpose;
  readonly token: string;
  readonly lifeMs: number;
}

/** @throws StoreError from every method */
export interface Tickets {
  /** Stores a ticket in place of the user's earlier one with that purpose. */
  issue(ticket: NewTicket): Promise<void>;
  find(purpose: Purpose, token: string): Promise<Ticket | undefined>;
  /** Returns a ticket once. */
  take(purpose: Purpose, token: string): Promise<Ticket | undefined>;
  /** Returns true at most `turns` times in any `periodMs` for one name, on all servers together. */
  takeTurn(name: string, turns: number, periodMs: number): Promise<boolean>;
}

/** 256 random bits cannot be guessed, so a fast hash is enough for storage. */
export function newToken(): string {
  return randomBytes(32).toString("base64url");
}

export function sqlTickets(database: SqlDatabase, clock: Clock): Tickets {
  const issue: Tickets["issue"] = (ticket) =>
    inTransaction(database, (trx) => insertTicket(trx, ticket, clock()));
  return {
    issue,
    find: (purpose, token) => guarded(database, () => findTicket(database.queries, purpose, token, clock())),
    take: (purpose, token) => inTransaction(database, (trx) => takeTicket(trx, purpose, token, clock())),
    async takeTurn(name, turns, periodMs) {
      // Each turn is a ticket with a known token, so the primary key gives it out once.
      for (let turn = 0; turn < turns; turn += 1) {
        try {
          await issue({ purpose: "turn", token: `${turn} ${name}`, lifeMs: periodMs });
          return true;
        } catch (error) {
          if (!database.isUniqueViolation(error)) throw error;
        }
      }
      return false;
    },
  };
}

/** Also deletes expired tickets, so no cleanup job is needed. */
export async function insertTicket(
  trx: Transaction<Schema>,
  { purpose, token, userId, content = "", lifeMs }: NewTicket,
  at: UnixMillis,
): Promise<void> {
  await trx.deleteFrom("tickets").where("expires_at", "<=", at).execute();
  if (userId !== undefined) {
    // This write locks the user's row, so two new tickets cannot both stay.
    await trx
      .updateTable("users")
      .set((eb) => ({ disabled: eb.ref("disabled") }))
      .where("id", "=", Number(userId))
      .execute();
    await endTicket(trx, purpose, userId);
  }
  const user_id = userId === undefined ? null : Number(userId);
  await trx
    .insertInto("tickets")
    .values({ token_hash: hashOf(purpose, token), purpose, user_id, content, expires_at: at + lifeMs })
    .execute();
}

export async function endTicket(trx: Transaction<Schema>, purpose: Purpose, userId: UserId): Promise<void> {
  await trx
    .deleteFrom("tickets")
    .where("user_id", "=", Number(userId))
    .where("purpose", "=", purpose)
    .execute();
}

/** The deletion decides, so only one of two concurrent uses wins. */
export async function takeTicket(
  trx: Transaction<Schema>,
  purpose: Purpose,
  token: string,
  at: UnixMillis,
): Promise<Ticket | undefined> {
  const ticket = await findTicket(trx, purpose, token, at);
  if (ticket === undefined) return undefined;
  const { numDeletedRows } = await trx
    .deleteFrom("tickets")
    .where("token_hash", "=", hashOf(purpose, token))
    .executeTakeFirstOrThrow();
  return numDeletedRows === 1n ? ticket : undefined;
}

async function findTicket(
  queries: Kysely<Schema>,
  purpose: Purpose,
  token: string,
  at: UnixMillis,
): Promise<Ticket | undefined> {
  const row = await queries
    .selectFrom("tickets")
    .select(["user_id", "content"])
    .where("token_hash", "=", hashOf(purpose, token))
    .where("expires_at", ">", at)
    .executeTakeFirst();
  return row && { userId: row.user_id === null ? undefined : checkedId(row.user_id), content: row.content };
}

function hashOf(purpose: Purpose, token: string): string {
  return hash("sha256", `${purpose} ${token}`, "base64url");
}
