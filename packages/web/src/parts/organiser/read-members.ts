import type { Answer, Page, UserRow } from "@quorumbook/client";
import { readPages } from "../../api/read-pages.ts";
import { commands, session } from "../../page/client.ts";
import type { Member } from "../../club/member-names.ts";
import { useClubChanges } from "../club/use-club-changes.ts";
import { useAnswer } from "../controls/use-answer.ts";

export type Player = UserRow & Member;

const PLAYERS_MAX = 1_000;

/** Everybody who can play, except the organiser who is looking. It is undefined until they have been read. */
export function usePlayers(): readonly Player[] | undefined {
  const { value, problem } = useAnswer(() => readPages(readMembers, PLAYERS_MAX), [useClubChanges()]);
  return (value?.items ?? (problem ? [] : undefined))?.filter(
    ({ id, role, disabled }) =>
      ["bettor", "admin"].includes(role) && !disabled && id !== session.user.value?.id,
  );
}

/** A page of the club's users, with their shown names. The feeds' account is no member. */
export async function readMembers(cursor: string | null): Promise<Answer<Page<Player>>> {
  const [users, ofFeeds] = await Promise.all([
    commands.call("GET /api/auth/users", { query: { limit: 50, ...(cursor && { cursor }) } }),
    commands.call("GET /api/auth/feed-accounts", {}),
  ]);
  if (!users.ok) return users;
  if (!ofFeeds.ok) return ofFeeds;
  const items = users.value.items.filter(({ id }) => !ofFeeds.value.items.some((one) => one.id === id));
  return { ...users, value: { ...users.value, items } };
}
