// What the accounts of an ended site have, and those of its successor lack. The audit logs tell who decided what since the
// restore, and the rows tell what is still to do. So a second run finds nothing, and undoes no later decision.
import type { AuditAction } from "../storage/audit-log.ts";
import type { Schema } from "../storage/schema.ts";
import { ERASED } from "../storage/erase-user.ts";
import { toUser } from "../storage/user-row.ts";
import type { Role } from "../contract/user.ts";
import type { Selectable } from "kysely";

export const COMPARED = [
  "users",
  "user_audit",
  "program_keys",
  "passkeys",
  "recovery_codes",
  "identities",
  "invitations",
] as const;

export type AccountRows = {
  readonly [Table in (typeof COMPARED)[number]]: readonly Selectable<Schema[Table]>[];
};

/** These change no account, and the audit log forgets some of them. */
export const VISITS: readonly AuditAction[] = [
  "logged_in",
  "login_failed",
  "second_factor_asked",
  "refused",
  "session_ended",
  "terminal_confirmed",
];

/** Each takes a right away. None gives one, so a forged backup can let nobody in. */
export type Revocation = { readonly userId: string; readonly username: string } & (
  | { readonly kind: "erase" | "disable" | "endPassword" | "dropEmail" | "unlinkIdentity" }
  | { readonly kind: "lowerRole"; readonly from: Role; readonly to: Role }
  | {
      readonly kind: "endKey" | "removePasskey" | "endInvitation";
      readonly id: number;
      readonly name: string;
    }
  | { readonly kind: "endRecoveryCodes"; readonly hashes: readonly string[] }
);

export interface AccountChange {
  readonly at: number;
  readonly userId: string;
  readonly username: string;
  readonly action: string;
  readonly detail: string;
}

export interface AccountsDifference {
  /** The oldest comes first. */
  readonly lacking: readonly AccountChange[];
  readonly revocations: readonly Revocation[];
}

type Event = AccountRows["user_audit"][number];
type UserRow = AccountRows["users"][number];

/** @returns undefined if the two have no past in common */
export function compareAccounts(ended: AccountRows, living: AccountRows): AccountsDifference | undefined {
  const lacking = without(ended.user_audit, living.user_audit);
  if (lacking.length === ended.user_audit.length) return undefined;
  const own = without(living.user_audit, ended.user_audit);
  const [endedUsers, livingUsers] = [byId(ended.users), byId(living.users)];
  const ownOf = Map.groupBy(own, ({ user_id }) => user_id);
  const ofUsers = [...Map.groupBy(lacking, ({ user_id }) => user_id)].flatMap(([id, events]) => {
    const [there, here] = [endedUsers.get(id), livingUsers.get(id)];
    if (there === undefined || here === undefined || here.password_hash === ERASED) return [];
    return ofUser({ there, here, events, own: ownOf.get(id) ?? [], ended, living });
  });
  const who = (id: number) => ({
    userId: String(id),
    username: (livingUsers.get(id) ?? endedUsers.get(id))?.username ?? "",
  });
  const endedKeys = new Set(ended.program_keys.flatMap((key) => (key.ended_at === null ? [] : key.key_hash)));
  const keys = living.program_keys
    .filter(({ key_hash, ended_at }) => ended_at === null && endedKeys.has(key_hash))
    .map(({ id, name, user_id }): Revocation => ({ kind: "endKey", id, name, ...who(user_id) }));
  const invitations = living.invitations.flatMap(({ id, code_hash, created_at }): Revocation[] => {
    const made = ended.user_audit.find(
      ({ action, at }) => action === "invitation_created" && at === created_at,
    );
    const isEnded = made !== undefined && !ended.invitations.some((one) => one.code_hash === code_hash);
    return isEnded ? [{ kind: "endInvitation", id, name: `#${id}`, ...who(made.user_id) }] : [];
  });
  return {
    lacking: lacking
      .toSorted((one, other) => one.at - other.at || one.id - other.id)
      .map(({ at, user_id, action, before_value, after_value }) => ({
        at,
        ...who(user_id),
        action,
        detail: [before_value, after_value].filter((value) => value !== null).join(" → "),
      })),
    revocations: [...keys, ...invitations, ...ofUsers],
  };
}

interface OneUser {
  /** The user's rows at the ended site, and at the living one. */
  readonly there: UserRow;
  readonly here: UserRow;
  /** What only the ended site has of this user, and what only the living one has. */
  readonly events: readonly Event[];
  readonly own: readonly Event[];
  readonly ended: AccountRows;
  readonly living: AccountRows;
}

function ofUser({ there, here, events, own, ended, living }: OneUser): Revocation[] {
  const who = { userId: String(here.id), username: here.username };
  if (there.password_hash === ERASED) return [{ kind: "erase", ...who }];
  const lastOf = (all: readonly Event[], actions: readonly AuditAction[]): number =>
    Math.max(0, ...all.flatMap(({ action, at }) => (actions.some((one) => one === action) ? at : [])));
  const decidedLast = (...actions: AuditAction[]): boolean => lastOf(events, actions) > lastOf(own, actions);
  /** A secret that was replaced at the living site is not the one that the ended site has given up. */
  const decidedAlone = (...actions: AuditAction[]): boolean =>
    decidedLast(...actions) && lastOf(own, actions) === 0;
  const hisIn = <Row extends { readonly user_id: number }>(rows: readonly Row[]): Row[] =>
    rows.filter(({ user_id }) => user_id === here.id);
  const found: Revocation[] = [];

  if (decidedLast("disabled_changed") && there.disabled === 1 && here.disabled === 0)
    found.push({ kind: "disable", ...who });
  const [from, wanted] = [toUser(here).role, toUser(there).role];
  // One role of the staff is not part of another. So a change between them only takes the old one away.
  if (decidedLast("role_changed") && from !== wanted && from !== "bettor" && wanted !== "admin")
    found.push({ kind: "lowerRole", from, to: from === "admin" ? wanted : "bettor", ...who });
  if (decidedAlone("password_changed", "password_reset")) found.push({ kind: "endPassword", ...who });
  if (decidedAlone("email_changed") && here.email !== null && here.email !== there.email)
    found.push({ kind: "dropEmail", ...who });
  if (decidedAlone("identity_linked", "identity_unlinked")) {
    const [identity] = hisIn(living.identities);
    if (identity !== undefined && identity.identity_hash !== hisIn(ended.identities)[0]?.identity_hash)
      found.push({ kind: "unlinkIdentity", ...who });
  }
  if (lastOf(events, ["passkey_removed", "second_factor_reset"]) > 0) {
    const kept = new Set(hisIn(ended.passkeys).map(({ credential_id }) => credential_id));
    for (const { id, name, credential_id, created_at } of hisIn(living.passkeys)) {
      const isNew = own.some(({ action, at }) => action === "passkey_added" && at === created_at);
      if (!isNew && !kept.has(credential_id)) found.push({ kind: "removePasskey", id, name, ...who });
    }
  }
  const usesCodes = lastOf(events, ["recovery_code_used", "recovery_codes_made", "second_factor_reset"]) > 0;
  if (usesCodes && lastOf(own, ["recovery_codes_made", "passkey_added"]) === 0) {
    const kept = new Set(hisIn(ended.recovery_codes).map(({ code_hash }) => code_hash));
    const hashes = hisIn(living.recovery_codes).flatMap(({ code_hash }) =>
      kept.has(code_hash) ? [] : code_hash,
    );
    if (hashes.length > 0) found.push({ kind: "endRecoveryCodes", hashes, ...who });
  }
  return found;
}

/** Both sites go on counting from the same id, and an erasure removes values. So these three fields tell an event. */
function without(events: readonly Event[], others: readonly Event[]): Event[] {
  const keyOf = ({ at, user_id, action }: Event): string => `${at} ${user_id} ${action}`;
  const known = new Set(others.map(keyOf));
  return events.filter((event) => !known.has(keyOf(event)));
}

function byId(users: readonly UserRow[]): Map<number, UserRow> {
  return new Map(users.map((user) => [user.id, user]));
}
