// Room for the longest ids that WebAuthn allows a passkey.
import type { Kysely } from "kysely";
import type { Migration } from "kysely/migration";
import { addColumns } from "./add-if-missing.ts";

export function longPasskeys(): Migration {
  return { up: (db: Kysely<unknown>) => addColumns(db, "passkeys", { long_credential_id: "text" }) };
}
