// A room's guests, and their way back after a removal.
//
// A guest's login name is two random halves. Whoever joins again on the phone of a removed guest keeps the first half,
// so the accounts of one phone are known without a further record. At most one of them is in the room.
import { hash } from "node:crypto";
import { GUEST_PREFIX, SIMULATED_PREFIX } from "@quorumbook/server-kit";
import type { User } from "../contract/user.ts";
import type { Services } from "../services.ts";
import type { Attribution } from "../storage/audit-log.ts";

/** The screens show the newest accounts of a room, up to ten codes' worth. */
export const ACCOUNTS_MAX = 5_000;
const HALF = 13;
/** This leaves room for a number within the 32 characters of a nickname. */
const STEM_MAX = 27;

type Stores = Pick<Services, "accounts" | "shownNames">;

export interface Guest extends User {
  readonly name: string;
}

/** @param earlier the login name of a removed guest on the same phone */
export function guestLoginName(secret: string, earlier?: string): string {
  const own = GUEST_PREFIX + hash("sha256", secret).slice(0, 2 * HALF);
  return phoneOf(earlier ?? own) + own.slice(-HALF);
}

/** The accounts of one phone have the same result. */
export function phoneOf(username: string): string {
  return username.startsWith(GUEST_PREFIX) ? username.slice(0, GUEST_PREFIX.length + HALF) : username;
}

/** Newest first, with those who were removed. Staff, simulated customers and erased users are left out. */
export async function listGuests({ accounts, shownNames }: Stores, namePart?: string): Promise<Guest[]> {
  const users = (await accounts.users.list({ limit: ACCOUNTS_MAX, namePart })).filter(
    ({ role, username }) => role === "bettor" && !username.startsWith(SIMULATED_PREFIX),
  );
  const names = await shownNames.of(users.map(({ id }) => id));
  return users.flatMap((user) => {
    const found = names.get(user.id);
    const fallback = user.username.startsWith(GUEST_PREFIX) ? `Guest ${user.id}` : user.username;
    return found === undefined ? [] : { ...user, name: found.shownName ?? fallback };
  });
}

export async function guestsOfPhone(stores: Stores, username: string): Promise<Guest[]> {
  const phone = phoneOf(username);
  return (await listGuests(stores, phone)).filter((guest) => phoneOf(guest.username) === phone);
}

/**
 * Removes the phone's other account, and gives the guest their nickname again, with a number if somebody else has it.
 * It comes before the guest is enabled, so a retry after any failure does the rest.
 *
 * @returns the accounts that it has removed
 */
export async function prepareReturn(
  stores: Stores,
  { id, username }: User,
  by: Attribution,
): Promise<User[]> {
  if (!username.startsWith(GUEST_PREFIX)) return [];
  const ofPhone = await guestsOfPhone(stores, username);
  const returning = ofPhone.find((guest) => guest.id === id && guest.disabled);
  if (returning === undefined) return [];
  const others = ofPhone.filter(({ disabled }) => !disabled);
  for (const other of others) await stores.accounts.users.update(other.id, { disabled: true }, by);
  await stores.shownNames.freeIfDisabled(returning.name);
  const stem = Array.from(returning.name).slice(0, STEM_MAX).join("").trimEnd();
  let name = returning.name;
  for (let number = 2; (await stores.shownNames.set(id, name)) === "name_taken"; number++)
    name = `${stem} ${number}`;
  return others;
}
