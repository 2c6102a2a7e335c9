import type { Answer } from "@quorumbook/client";
import { readPages } from "../../api/read-pages.ts";
import { commands } from "../../page/client.ts";
import { competitions as words } from "../../strings/competitions.ts";

/** One request takes so many results. */
const CALLED_OFF_AT_ONCE = 500;

/** Calls off the matches of a stopped feed that have no result. */
export async function callOffFeed(feed: string): Promise<Answer<true>> {
  const open = await readPages((cursor) => commands.fixtures({ feed, ...(cursor && { cursor }) }), Infinity);
  if (!open.ok) return open;
  const results = open.value.items.map(({ id }) => ({
    fixtureId: id,
    facts: { state: "abandoned" as const },
  }));
  for (let at = 0; at < results.length; at += CALLED_OFF_AT_ONCE) {
    const body = { results: results.slice(at, at + CALLED_OFF_AT_ONCE), reason: words.takeBackReason };
    const answer = await commands.call("POST /api/facts", { body });
    if (!answer.ok) return answer;
  }
  return { ...open, value: true };
}
