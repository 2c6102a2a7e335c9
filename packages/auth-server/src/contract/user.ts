// Users and roles.
import type { UnixMillis, UserId } from "../units.ts";

export const ROLES = ["bettor", "support", "cashier", "trader", "operator", "admin"] as const;
export type Role = (typeof ROLES)[number];

export interface User {
  readonly id: UserId;
  /** As its owner wrote it; another spelling in upper or lower case is the same name. */
  readonly username: string;
  readonly role: Role;
  /** A disabled user cannot log in, and has no valid sessions. */
  readonly disabled: boolean;
  readonly createdAt: UnixMillis;
}

/** A user with the password hash. Never leaves the server. */
export interface Credentials extends User {
  /** Argon2id in PHC form. */
  readonly passwordHash: string;
}

/** The hash of an account that signs in elsewhere. It has the form and cost of a real one, and fits no password. */
export const NO_PASSWORD = `$argon2id$v=19$m=19456,t=2,p=1$${"A".repeat(22)}$${"A".repeat(43)}`;

/** 3–32 of these characters. They are ASCII, so lower case is the same everywhere. */
export const USERNAME_PATTERN = "^[A-Za-z0-9._-]{3,32}$";

/** The form of a name that is unique. */
export function usernameKey(username: string): string {
  return username.toLowerCase();
}
