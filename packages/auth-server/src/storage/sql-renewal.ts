// The statements that renew a session. Every visit of a customer begins with them.
import { type Kysely, sql } from "kysely";
import type { UnixMillis } from "../units.ts";
import { claim } from "./guard.ts";
import { prepared } from "./prepared.ts";
import type { Schema, SqlDatabase } from "./schema.ts";

interface Replacement {
  readonly usedHash: string;
  readonly nextHash: string;
  readonly renewalHash: string | null;
  readonly family: string;
  readonly expires_at: number;
  /** Until when the used token is stored, to reveal a reuse. */
  readonly usedExpiresAt: number;
  readonly at: UnixMillis;
}

export function renewalStatements(database: SqlDatabase) {
  const find = prepared(({ tokenHash, since }: { tokenHash: string; since: number }) =>
    database.queries
      .selectFrom("refresh_tokens as token")
      .innerJoin("refresh_families as family", "family.family", "token.family")
      .innerJoin("users as user", "user.id", "family.user_id")
      .selectAll("user")
      .select([
        "token.token_hash",
        "token.family",
        "token.expires_at",
        "token.used_at",
        "token.renewal_hash",
        "family.revoked_at",
        "family.started_at",
        "family.used_at as session_used_at",
        "family.ends_at",
        "family.second_factor",
        sql<number | bigint>`(select count(*) from refresh_tokens as used
          where used.family = token.family and used.used_at > ${since})`.as("renewals"),
      ])
      .where("token.token_hash", "=", tokenHash),
  );
  const useUp = prepared(({ usedHash, renewalHash, usedExpiresAt, family, at }: Replacement) =>
    database.queries
      .updateTable("refresh_tokens")
      .set({ used_at: at, renewal_hash: renewalHash, expires_at: usedExpiresAt })
      .where("token_hash", "=", usedHash)
      .where("used_at", "is", null)
      .where(
        sql<boolean>`exists (select 1 from refresh_families where family = ${family} and revoked_at is null)`,
      ),
  );
  const dropExpired = prepared(({ family, at }: Replacement) =>
    database.queries.deleteFrom("refresh_tokens").where("family", "=", family).where("expires_at", "<=", at),
  );
  const storeNext = prepared(({ nextHash, family, expires_at }: Replacement) =>
    database.queries.insertInto("refresh_tokens").values({ token_hash: nextHash, family, expires_at }),
  );
  const prolong = prepared(({ family, expires_at, at }: Replacement) =>
    database.queries
      .updateTable("refresh_families")
      .set({ expires_at, used_at: at })
      .where("family", "=", family),
  );

  return {
    /** A token that has neither expired nor been revoked, with its user and its session's renewals of the last minute. */
    findValid: async (db: Kysely<Schema>, tokenHash: string, at: UnixMillis) => {
      const [found] = (await db.executeQuery(find({ tokenHash, since: at - 60_000 }))).rows;
      // MySQL's "=" ignores trailing blanks, so compare again.
      return found?.token_hash === tokenHash && found.revoked_at === null && found.expires_at > at
        ? found
        : undefined;
    },
    /** Uses a token up and stores its successor, unless the token was used or revoked since it was read. */
    replace: (values: Replacement): Promise<boolean> =>
      claim(database, useUp(values), [dropExpired(values), storeNext(values), prolong(values)]),
  };
}
