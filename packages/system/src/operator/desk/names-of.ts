import type { Page, UserRow } from "@quorumbook/client";
import { GUEST_PREFIX } from "@quorumbook/server-kit";
import type { Desk } from "./desk.ts";

const IDS_PER_REQUEST = 50;
const WAIT_MS = 3_000;

/**
 * Looks up the customers of a table. If auth-server is down, or shows this caller no users, the table still appears, with
 * ids in the form that commands accept. A room's guest has such an id next to their nickname.
 */
export async function namesOf(
  { http, printsJson }: Pick<Desk, "http" | "printsJson">,
  rows: readonly { readonly userId?: string }[],
): Promise<(userId: string) => string> {
  const ids = printsJson ? [] : [...new Set(rows.flatMap(({ userId }) => userId ?? []))];
  const names = new Map<string, string>();
  for (let at = 0; at < ids.length; at += IDS_PER_REQUEST) {
    const query = new URLSearchParams({ ids: ids.slice(at, at + IDS_PER_REQUEST).join(",") }).toString();
    const users = await http
      .get<Page<UserRow>>(`/api/auth/users?${query}`, { retries: 0, signal: AbortSignal.timeout(WAIT_MS) })
      // Renewing a login can throw, and the command may have moved money already.
      .catch(() => undefined);
    if (!users?.ok) break;
    for (const { id, username, shownName } of users.value.items)
      names.set(id, shownName && username.startsWith(GUEST_PREFIX) ? `${shownName} (id:${id})` : username);
  }
  return (userId) => names.get(userId) ?? `id:${userId}`;
}
