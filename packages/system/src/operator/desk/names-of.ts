import { GUEST_PREFIX } from "@quorumbook/server-kit";
import type { Desk } from "./desk.ts";

const IDS_PER_REQUEST = 50;

/**
 * Looks up the customers of a table. If auth-server is down, or shows this caller no users, the table still appears, with
 * ids in the form that commands accept. A room's guest has such an id next to their nickname.
 */
export async function namesOf(
  desk: Desk,
  rows: readonly { readonly userId?: string }[],
): Promise<(userId: string) => string> {
  const ids = [...new Set(rows.flatMap(({ userId }) => userId ?? []))];
  const names = new Map<string, string>();
  for (let at = 0; at < ids.length; at += IDS_PER_REQUEST) {
    const users = await desk.commands.usersById(ids.slice(at, at + IDS_PER_REQUEST));
    if (!users.ok) break;
    for (const { id, username, shownName } of users.value.items)
      names.set(id, shownName && username.startsWith(GUEST_PREFIX) ? `${shownName} (id:${id})` : username);
  }
  return (userId) => names.get(userId) ?? `id:${userId}`;
}
