import type { Answer, FixtureDetail } from "@quorumbook/client";
import { commands, fixtures, serverClock } from "../../page/client.ts";
import { MatchRunner } from "../../matches/match-runner.ts";
import { announceRefusal } from "../staff/requests.ts";

export const runner = new MatchRunner({ commands, now: () => serverClock.now.peek() });

/** Shows what a press did: the changed match, or why nothing changed. */
export async function show(change: Promise<Answer<FixtureDetail>>): Promise<void> {
  const answer = await change;
  if (answer.ok) fixtures.put(answer.value, answer.index);
  else announceRefusal(answer.problem);
}
