import type { Answer, Page, UserRow } from "@quorumbook/client";
import { commands } from "../../client.ts";
import type { Member } from "../../club/member-names.ts";

/** A page of the club's users, with their shown names if the site has such. */
export async function readMembers(cursor: string | null): Promise<Answer<Page<UserRow & Member>>> {
  const users = await commands.call("GET /api/auth/users", {
    query: { limit: 50, ...(cursor && { cursor }) },
  });
  if (!users.ok || users.value.items.length === 0) return users;
  const names = await commands.doors.names(users.value.items.map(({ id }) => id));
  if (!names.ok) return names.problem.code === "not_found" ? users : names;
  const items = users.value.items.map((user) =>
    Object.assign(
      user,
      names.value.items.find(({ id }) => id === user.id),
    ),
  );
  return { ...users, value: { ...users.value, items } };
}
