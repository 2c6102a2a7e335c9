import type { Desk } from "./desk.ts";

const IDS_PER_REQUEST = 50;

/**
 * Looks up the customers of a table. If auth-server is down, or shows this caller no users, the table still appears, with
 * ids in the form that commands accept.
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
    for (const { id, username } of users.value.items) names.set(id, username);
  }
  return (userId) => names.get(userId) ?? `id:${userId}`;
}
