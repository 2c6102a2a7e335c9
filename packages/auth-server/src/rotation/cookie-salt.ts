// A backup has the first cookie secret, but none that a rotation has made. So a rotation also stores a salt with the
// accounts. A restored book mixes it in, and does not return to a secret that may have leaked.
import { createHmac, randomBytes } from "node:crypto";
import { guarded } from "../storage/guard.ts";
import { COMPETITION_ROWS, type SqlDatabase } from "../storage/schema.ts";

/** No release serves the rows of `site` that have this prefix. */
const SALT = `${COMPETITION_ROWS}cookieSalt`;

export async function replaceCookieSalt(database: SqlDatabase): Promise<void> {
  const row = { field: SALT, content: JSON.stringify(randomBytes(32).toString("base64url")) };
  await guarded(database, () => database.queries.replaceInto("site").values(row).execute());
}

export async function readCookieSalt(database: SqlDatabase): Promise<string | undefined> {
  const row = await guarded(database, () =>
    database.queries.selectFrom("site").select("content").where("field", "=", SALT).executeTakeFirst(),
  );
  return row?.content;
}

/** Returns the secret that signs cookies until this book's first rotation. */
export function firstCookieSecret(deviceSecret: Buffer, salt: string | undefined): Buffer {
  return salt === undefined ? deviceSecret : createHmac("sha256", deviceSecret).update(salt).digest();
}
