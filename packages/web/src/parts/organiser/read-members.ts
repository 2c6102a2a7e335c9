import type { Answer, Page, UserRow } from "@quorumbook/client";
import { commands } from "../../client.ts";
import type { Member } from "../../club/member-names.ts";

/** A page of the club's users, with their shown names. */
export function readMembers(cursor: string | null): Promise<Answer<Page<UserRow & Member>>> {
  return commands.call("GET /api/auth/users", { query: { limit: 50, ...(cursor && { cursor }) } });
}
