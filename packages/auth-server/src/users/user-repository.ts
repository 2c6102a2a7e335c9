// Port: accounts. Ids are never reused, even after a restore. Every implementation passes
// test/contract/user-repository-contract.ts.
import type { Attribution } from "../storage/audit-log.ts";
import type { Origin } from "../sessions/session.ts";
import type { UnixMillis, UserId } from "../units.ts";
import type { Credentials, Role, User } from "../contract/user.ts";

export interface NewUser {
  readonly username: string;
  readonly role: Role;
  readonly passwordHash: string;
  readonly createdAt: UnixMillis;
  /** Undefined for the command line. */
  readonly origin?: Origin;
}

/** What a new bettor brings. It is used up or stored together with the account, or not at all. */
export interface Admission {
  /** The code of an invitation, where one is needed. */
  readonly invitation?: string | undefined;
  /** What the audit log keeps of the accepted age and terms. */
  readonly accepted?: { readonly before: string | undefined; readonly after: string | undefined } | undefined;
  /** The hash of an identity at the OpenID provider. */
  readonly identity?: string | undefined;
  readonly shownName?: string | null;
}

/** What an admin may change in somebody's account. */
interface UserChange {
  readonly role?: Role;
  readonly disabled?: boolean;
}

export interface UserRevocation {
  readonly userId: UserId;
  readonly at: UnixMillis;
  /** True if the cause was that the user was disabled. */
  readonly isDisabled: boolean;
}

/**
 * Each method is one transaction, and durable on return. Names are unique, ignoring case.
 *
 * @throws StoreError from every method
 */
export interface UserRepository {
  create(user: NewUser): Promise<User | "username_taken">;
  admit(
    user: Omit<NewUser, "role">,
    admission: Admission,
  ): Promise<User | "username_taken" | "name_taken" | "invitation_required" | "identity_taken">;
  /** Creates the first admin, unless there is one. An existing account is never promoted: it may be a stranger's. */
  createFirstAdmin(user: Omit<NewUser, "role">): Promise<User | "admin_exists" | "username_taken">;
  findCredentials(username: string): Promise<Credentials | undefined>;
  findCredentialsById(id: UserId): Promise<Credentials | undefined>;
  /** Newest first, at most `limit`, older than `before` if given. */
  list(page: {
    readonly before?: UserId | number | undefined;
    readonly limit: number;
    /** Only users whose login name or shown name contains this text, in any case. */
    readonly namePart?: string | undefined;
    readonly onlyStaff?: boolean;
    readonly ids?: readonly UserId[] | undefined;
    /** Only users who have confirmed this address, as `addressKey` writes it. */
    readonly email?: string | undefined;
  }): Promise<readonly User[]>;
  /** Replaces the hash only if it still is `from`, so that an upgrade never undoes a change of password. */
  upgradePasswordHash(id: UserId, from: string, to: string): Promise<boolean>;
  /** As {@link upgradePasswordHash}, and revokes every refresh token of the user in the same transaction. */
  changePassword(id: UserId, from: string, to: string, by: Omit<Attribution, "actor">): Promise<boolean>;
  /**
   * Changes an account and keeps a record of it. Disabling, and any change of role, revokes the user's refresh
   * tokens: the next token must be asked for with the password.
   *
   * @param check sees the account in the same transaction, and may throw to prevent the change
   */
  update(
    id: UserId,
    change: UserChange,
    by: Attribution,
    check?: (before: User) => void,
  ): Promise<User | "not_found" | "last_admin">;
  /** Deletes a disabled user's name, credentials, logins and addresses. Afterwards `update` does not find the user. */
  erase(id: UserId, by: Attribution): Promise<"erased" | "not_found" | "not_disabled">;
  /** The first ids of disabled and erased users, in ascending order. */
  disabledIds(limit: number, among?: readonly UserId[]): Promise<readonly string[]>;
  /** The events that revoked all tokens of a user since `since`, in milliseconds since 1970. */
  revocations(since: number): Promise<readonly UserRevocation[]>;
  /** Resolves if the store can answer now. */
  ping(): Promise<void>;
  /** Resolves if the store takes a write now. It changes no row. */
  tryWrite(): Promise<void>;
}
