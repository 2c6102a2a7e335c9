import type { Answer, Fixture } from "@quorumbook/client";
import type { Edit } from "../../input/edit.ts";
import { commands } from "../../page/client.ts";
import { problemText } from "../../strings/staff.ts";

export type MatchFields = Pick<Fixture, "startsAt" | "inPlay" | "delayMs"> & {
  provisional: boolean;
  round: string;
};

/** Changes the start, the round or the in-play terms of a match. @returns a text if the book refuses that */
export async function changeMatch(
  { ref, competition, participants, startsAt }: Fixture,
  { ifUnchanged, ...change }: Edit<MatchFields>,
): Promise<Answer<unknown> | string> {
  // An import needs these fields, but the node keeps its own values of those that `ifUnchanged` does not name.
  const fixtures = [{ ref, competition, participants, startsAt, ...change }];
  const answer = await commands.call("POST /api/fixtures", { query: {}, body: { fixtures, ifUnchanged } });
  const item = answer.ok ? answer.value.items[0] : undefined;
  return item?.result === "refused" ? problemText({ ...item, status: 400, facts: item }) : answer;
}
