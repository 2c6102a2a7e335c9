import type { Answer } from "@quorumbook/client";
import { commands } from "../../page/client.ts";
import { problemText } from "../../strings/staff.ts";

/** Gives a match another start or round. @returns a text if the book refuses that */
export async function changeMatch(
  id: number,
  change: { readonly startsAt: string } | { readonly round: string },
): Promise<Answer<unknown> | string> {
  // The page may show the match under other names than the book has stored for it.
  const stored = await commands.fixture(id);
  if (!stored.ok) return stored;
  const { ref, name, competition, participants, startsAt } = stored.value;
  const answer = await commands.importFixtures([
    { ref, name, competition, participants, startsAt, ...change },
  ]);
  const item = answer.ok ? answer.value.items[0] : undefined;
  return item?.result === "refused" ? problemText({ ...item, status: 400, facts: item }) : answer;
}
