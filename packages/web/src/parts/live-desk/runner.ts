import type { Answer, FixtureDetail } from "@quorumbook/client";
import { commands, fixtures, notices, serverClock } from "../../client.ts";
import { MatchRunner } from "../../stores/match-runner.ts";
import { problemText } from "../../strings/staff.ts";

export const runner = new MatchRunner({ commands, now: () => serverClock.now.peek() });

/** Shows what a press did: the changed match, or why nothing changed. */
export async function show(change: Promise<Answer<FixtureDetail>>): Promise<void> {
  const answer = await change;
  if (answer.ok) fixtures.put(answer.value, answer.index);
  else notices.show("bad", problemText(answer.problem));
}
