// Converts rows of the users table.
import type { Selectable, Kysely, SelectQueryBuilder } from "kysely";
import { parseUserId, type UserId, unixMillis } from "../units.ts";
import { ROLES, type Role, type User } from "../contract/user.ts";
import type { UsersTable, Schema } from "./schema.ts";

export function toUser(row: Selectable<UsersTable>): User {
  const stored = row.role === "bettor" || row.role === "support" ? (row.staff_role ?? row.role) : row.role;
  const role = ROLES.find((known) => known === stored);
  if (role === undefined) throw new Error(`user ${row.id} has the role "${stored}", which does not exist`);
  return {
    id: checkedId(row.id),
    username: row.username,
    role,
    disabled: row.disabled !== 0,
    createdAt: unixMillis(row.created_at),
  };
}

export function roleColumns(role: Role): Pick<UsersTable, "role" | "staff_role"> {
  if (role === "cashier") return { role: "support", staff_role: role };
  return role === "trader" || role === "support"
    ? { role: "bettor", staff_role: role }
    : { role, staff_role: null };
}

export function checkedId(value: number | bigint | undefined): UserId {
  const id = parseUserId(String(value));
  if (id === undefined) throw new Error(`the database gave "${value}" as the id of a user`);
  return id;
}

export function staffIn(db: Kysely<Schema>): SelectQueryBuilder<Schema, "users", object> {
  return db.selectFrom("users").where((is) => is("role", "!=", "bettor").or("staff_role", "is not", null));
}
