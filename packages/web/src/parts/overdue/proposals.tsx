import type { Facts, Fixture, RouteAnswer } from "@quorumbook/client";
import { commands } from "../../client.ts";
import { formatList } from "../../text/list.ts";
import { overdueWords } from "../../strings/overdue.ts";
import { memberName } from "../club/member-name.ts";
import { useClubChanges } from "../club/use-club-changes.ts";
import { useAnswer } from "../controls/use-answer.ts";

export type Overdue = RouteAnswer<"GET /api/overdue-results">["items"][number];
export type Proposal = Overdue["proposals"][number];

const NAMES_MAX = 3;

/** The matches that lack their result, with what members propose. */
export function useOverdue(): { readonly items: readonly Overdue[]; readonly reload: () => void } {
  const { value, reload } = useAnswer(
    () => commands.call("GET /api/overdue-results", { query: {} }),
    [useClubChanges()],
  );
  return { items: value?.items ?? [], reload };
}

export function ProposalText({
  match,
  proposal: { facts, userIds },
}: {
  match: Fixture;
  proposal: Proposal;
}) {
  const more = userIds.length > NAMES_MAX ? ` +${userIds.length - NAMES_MAX}` : "";
  return (
    <span>
      <b>{resultText(match, facts)}</b>{" "}
      <span class="quiet">
        {overdueWords.proposedBy(formatList(userIds.slice(0, NAMES_MAX).map(memberName)) + more)}
      </span>
    </span>
  );
}

/** Such as "1–1 (1–0) → Ashby". It shows every field, because the organiser confirms them all with one tap. */
export function resultText({ participants }: Fixture, facts: Facts): string {
  const { sets, score, halfTime, scoreAfterOvertime, winner, order } = facts;
  const first = winner === undefined ? order?.[0] : [winner];
  return [
    sets?.join("–"),
    score?.join("–"),
    halfTime && `(${halfTime.join("–")})`,
    scoreAfterOvertime && `→ ${scoreAfterOvertime.join("–")}`,
    first && `→ ${first.map((side) => participants[side - 1]).join(" = ")}`,
  ]
    .filter(Boolean)
    .join(" ");
}
